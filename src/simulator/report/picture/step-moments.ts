import { isCommit } from '../../../common/model/names.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { brokerId, databaseId } from '../../picture/nodes.ts';
import type { PictureChange, Moment as PictureMoment } from '../../picture/picture.ts';
import type { ClockAdvanced, ProcessChanged, TraceEvent } from '../../trace/event.ts';
import type { SessionHistory, TransactionChange } from '../../trace/session-history.ts';
import type { WorldState } from '../../trace/world-state.ts';
import { processMoment, rollbackMoment, timeMoment } from '../narration/events.ts';
import { findBrokerState, headingMoment, needsHeading } from '../narration/heading.ts';
import { withElectionsFirst } from '../narration/kafka-events.ts';
import type { Moment, Request } from '../narration/moment.ts';
import type { NarratedStep } from '../narration/narrator.ts';
import { lagTexts } from '../run-report/stores.ts';
import { applyEvent, transactionChange } from './changes.ts';
import type { EvictionTracker } from './evictions.ts';
import { localText, sentences } from './local-text.ts';
import { buildMessage, returnedRows } from './message.ts';
import type { OpenTransactions } from './open-transactions.ts';

/** The state carried from step to step. */
export interface RunState {
  readonly world: WorldState;
  readonly sessions: SessionHistory;
  readonly transactions: OpenTransactions;
  readonly evictions: EvictionTracker;
}

interface Draft extends Pick<PictureMoment, 'actor' | 'label' | 'message' | 'outcome'> {
  /** The event that began the moment. */
  readonly event: TraceEvent;
  /** The moment's sentence, then its notes. */
  readonly texts: LocalText[];
  readonly changes: PictureChange[];
}

/** Attaches state changes to a step's moments, and merges moments that belong in the same frame of the picture. */
export class StepMoments {
  readonly step: NarratedStep;
  readonly heading: LocalText;
  readonly state: RunState;
  readonly #drafts: Draft[] = [];
  /** Changes buffered until their operation's moment, because they precede the operation in the trace. */
  #pendingChanges: PictureChange[] = [];
  /** The virtual time before the most recent clock advance. */
  #clockBefore = 0;
  #hasGroupChanged = false;

  constructor(step: NarratedStep, heading: LocalText, state: RunState) {
    this.step = step;
    this.heading = heading;
    this.state = state;
  }

  /** Applies the step's events to the run's state, and returns each moment with the event that began it. */
  build(): { readonly moment: PictureMoment; readonly event: TraceEvent }[] {
    const { began, events, moments } = this.step;
    const byEvent = new Map(moments.map((moment) => [moment.event, moment]));
    this.#addEvent(began);
    if (needsHeading(began)) this.#addHeading();
    for (const event of withElectionsFirst(events)) this.#addEvent(event, byEvent.get(event));
    const lastDraft = this.#drafts.at(-1) ?? this.#addHeading();
    const showsLag = began.action === 'check' || events.some(({ kind }) => kind === 'rows-committed');
    this.#appendNotesAndChanges(lastDraft, [
      ...(showsLag ? sentences((format) => lagTexts(this.state.world, format)) : []),
      ...moments.filter(({ kind }) => kind === 'failure').flatMap(localizeMoment),
    ]);
    const isStopped = events.some(({ kind }) => kind === 'run-stopped');
    return this.#drafts.map((draft) => {
      const { event, actor, label, texts, changes, ...messageAndOutcome } = draft;
      const [text = this.heading, ...notes] = texts;
      const isRemark = event === began && began.action === 'say';
      return {
        event,
        moment: {
          step: began.step,
          actor,
          label,
          text: isRemark ? this.heading : text,
          ...messageAndOutcome,
          ...(notes.length > 0 && { notes }),
          ...(isStopped && draft === lastDraft && { stopped: true }),
          changes,
        },
      };
    });
  }

  #addHeading(): Draft {
    const { action, actor } = this.step.began;
    const freezesOrThaws = action === 'freeze' || action === 'thaw';
    const isSkipped = this.step.events[0]?.kind === 'step-skipped';
    if (actor !== null && freezesOrThaws && !isSkipped)
      this.#pendingChanges.push({
        kind: 'participant',
        name: actor,
        state: action === 'freeze' ? 'frozen' : 'running',
      });
    const moment = headingMoment(this.step, this.heading);
    // The word `broker` alone does not say which one stops or starts.
    const isLabelAmbiguous = action === 'broker' && findBrokerState(this.step.events) === null;
    return this.#add(isLabelAmbiguous ? { ...moment, label: ({ language }) => this.heading[language] } : moment);
  }

  #addEvent(event: TraceEvent, moment?: Moment): void {
    const { world, sessions } = this.state;
    const { clock } = world;
    const transactions = sessions.transactions.get(event) ?? [];
    let actor: string | null = null;
    if (event.kind === 'process') actor = event.name;
    else if ('actor' in event) actor = event.actor;
    // An operation that resumes after a wait is not what ended its actor's session.
    const isResumed = 'resumed' in event;
    const lostTransactions = isResumed
      ? []
      : transactions.filter(({ sessionEnded, owner }) => sessionEnded && owner === actor);
    for (const change of transactions) this.#addTransaction(change, event, lostTransactions.includes(change));
    this.#pendingChanges.push(...this.state.evictions.track(event, world));
    for (const change of applyEvent(event, world)) this.#pendingChanges.push(change);
    if (event.kind === 'operation') {
      if (moment?.request) this.#addOperation(moment, moment.request, lostTransactions);
      return;
    }
    if (moment && event.kind === 'process') this.#addProcess(moment, event);
    else if (moment && event.kind === 'clock-advanced') this.#addTime(moment, event, clock);
    else if (moment && event.kind === 'concluded') this.#add(moment, { outcome: event.outcome });
    else this.#addBackground(event, moment);
    const lastDraft = this.#drafts.at(-1);
    if (lastDraft) for (const change of lostTransactions) this.#noteRollback(lastDraft, change);
  }

  /** Records a transaction state change. `isExplained` is true if the event itself explains why the session ended. */
  #addTransaction(change: TransactionChange, event: TraceEvent, isExplained: boolean): void {
    this.state.transactions.add(change);
    const pictureChange = transactionChange(change);
    const lastDraft = this.#drafts.at(-1);
    if (change.sessionEnded && !isExplained) {
      const isCrash =
        lastDraft?.actor === change.owner &&
        (lastDraft.event.kind === 'process' || lastDraft.message?.client === 'crashed');
      this.#pendingChanges.push(pictureChange);
      if (isCrash) this.#noteRollback(lastDraft, change);
      else this.#add(rollbackMoment(event, change));
      return;
    }
    // Rows that are read only at the end of the step belong to the session's last statement.
    const writer =
      event.kind === 'step-ended'
        ? this.#drafts.findLast(
            ({ actor, message }) => actor === change.owner && message?.to === databaseId(change.database),
          )
        : undefined;
    if (writer) writer.changes.push(pictureChange);
    else this.#pendingChanges.push(pictureChange);
  }

  #noteRollback(draft: Draft, change: TransactionChange): void {
    const { message } = draft;
    this.#appendNotesAndChanges(draft, localizeMoment(rollbackMoment(draft.event, change)));
    if (message?.to !== databaseId(change.database)) return;
    const isCommitted = isCommit(message.operation) && message.server === 'done';
    if (isCommitted) return;
    Object.assign(message, { serverHas: localText(({ wording }) => wording.moments.server.rolledBack) });
  }

  #addOperation(moment: Moment, request: Request, lostTransactions: readonly TransactionChange[]): void {
    const { world, sessions, transactions } = this.state;
    const { operation } = request;
    const { id, actor, name } = operation;
    const target = sessions.targets.get(id);
    const database = target?.database ?? world.processes.get(actor)?.database;
    const isSessionLost = lostTransactions.length > 0 && target !== undefined;
    const transaction = transactions.after(operation, target?.session ?? '', isSessionLost);
    // In the trace, the group change precedes the request that causes it.
    const isMembership = name === 'join' || name === 'leave';
    const groupChange = isMembership && this.#drafts.at(-1)?.actor === brokerId ? this.#drafts.pop() : undefined;
    if (groupChange) this.#pendingChanges = [...groupChange.changes, ...this.#pendingChanges];
    const { texts } = this.#add(moment, { message: buildMessage({ ...request, transaction }, database ?? '') });
    texts.push(...returnedRows(operation), ...(groupChange?.texts ?? []));
    if (transaction === 'lost')
      texts.push(...lostTransactions.flatMap((change) => localizeMoment(rollbackMoment(operation, change))));
  }

  /** Merges a crash into the operation that it interrupts, and a start into the preceding stop. */
  #addProcess(moment: Moment, event: ProcessChanged): void {
    const lastDraft = this.#drafts.at(-1);
    const isSameProcess = lastDraft?.actor === event.name;
    if (isSameProcess && event.state === 'crashed' && lastDraft.message?.client === 'crashed') {
      this.#flushPendingChanges(lastDraft);
    } else if (isSameProcess && event.state === 'started' && lastDraft.event.kind === 'process') {
      this.#drafts.pop();
      this.#pendingChanges = [...lastDraft.changes, ...this.#pendingChanges];
      const [, ...notes] = lastDraft.texts;
      this.#add(processMoment(event, 'restarted')).texts.push(...notes);
    } else {
      this.#add(moment);
    }
  }

  #addTime(moment: Moment, event: ClockAdvanced, previousClock: number): void {
    const lastDraft = this.#drafts.at(-1);
    if (lastDraft?.event.kind === 'clock-advanced' && lastDraft.actor === null) {
      this.#drafts.pop();
      this.#pendingChanges = [...lastDraft.changes.filter(({ kind }) => kind !== 'clock'), ...this.#pendingChanges];
      this.#add(timeMoment(event, event.clock - this.#clockBefore));
    } else {
      this.#clockBefore = previousClock;
      this.#add(moment);
    }
  }

  /** Merges consecutive related events, such as those of one rebalance, into one moment. */
  #addBackground(event: TraceEvent, moment?: Moment): void {
    // The sentence about the group's settled state already lists the assignments.
    const isAssigned = event.kind === 'assignment-changed' && event.cause === 'assigned' && this.#hasGroupChanged;
    this.#hasGroupChanged ||= event.kind === 'group-changed';
    const lastDraft = this.#drafts.at(-1);
    const isAlreadyDescribed = isAssigned || event.kind === 'broker-changed' || event.kind === 'partitions-added';
    if (lastDraft && isAlreadyDescribed) this.#flushPendingChanges(lastDraft);
    const texts = moment?.kind === 'background' && !isAssigned ? localizeMoment(moment) : [];
    if (!moment || texts.length === 0) return;
    if (lastDraft && continuesDraft(lastDraft, event, moment.actor)) this.#appendNotesAndChanges(lastDraft, texts);
    else this.#add(moment, { texts });
  }

  #add(moment: Moment, overrides: Partial<Draft> = {}): Draft {
    const { event, actor } = moment;
    const { texts = localizeMoment(moment) } = overrides;
    const draft = {
      ...overrides,
      event,
      actor,
      label: localText(moment.label),
      texts,
      changes: this.#pendingChanges.splice(0),
    };
    this.#drafts.push(draft);
    return draft;
  }

  #appendNotesAndChanges(draft: Draft, notes: readonly LocalText[]): void {
    draft.texts.push(...notes);
    this.#flushPendingChanges(draft);
  }

  #flushPendingChanges(draft: Draft): void {
    for (const change of this.#pendingChanges.splice(0)) draft.changes.push(change);
  }
}

/** Whether a background event of `actor` belongs in the same frame as the preceding draft. */
function continuesDraft(draft: Draft, event: TraceEvent, actor: string | null): boolean {
  if (draft.actor !== actor || draft.message || event.kind === 'rows-committed') return false;
  const { kind } = draft.event;
  if (kind === event.kind || kind === 'step-began' || kind === 'process') return true;
  return isAboutGroup(draft.event) && isAboutGroup(event);
}

function localizeMoment(moment: Moment): LocalText[] {
  return sentences((format) => [
    ...moment.sentences(format),
    ...(moment.notes?.(format) ?? []).map(({ text }) => text),
  ]);
}

function isAboutGroup({ kind }: TraceEvent): boolean {
  return ['group-changed', 'member-removed', 'membership-lost', 'assignment-changed'].includes(kind);
}
