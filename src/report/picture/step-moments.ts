import type { LocalText } from '../../model/text.js';
import type { Change, Moment } from '../../picture/picture.js';
import type { OperationDone, ProcessChanged, TraceEvent } from '../../trace/event.js';
import type { SessionHistory, TransactionChange } from '../../trace/session-history.js';
import { fetchObstacleOf, isEmptyPoll, transientGroupStates } from '../../trace/step-facts.js';
import { eventsOf, type StepEvents } from '../../trace/steps.js';
import type { WorldState } from '../../trace/world-state.js';
import { awaitedGap } from '../narration/awaited-gap.js';
import { lagTexts } from '../story/stores.js';
import { brokerId, databaseId } from './cast.js';
import { applyEvent, transactionChange } from './changes.js';
import { durationText } from './duration.js';
import {
  backgroundMoment,
  failureNotes,
  headingTexts,
  isAboutGroup,
  type MomentTexts,
  outcomeMoment,
} from './event-texts.js';
import type { Evictions } from './evictions.js';
import { localText, sentence, sentences } from './local-text.js';
import type { OpenTransactions } from './open-transactions.js';
import { operationMoment } from './operation.js';

/** The state that lasts from step to step. */
export interface RunState {
  readonly world: WorldState;
  readonly sessions: SessionHistory;
  readonly transactions: OpenTransactions;
  readonly evictions: Evictions;
}

interface Draft {
  texts: MomentTexts;
  /** The event that began the moment. */
  readonly event: TraceEvent;
  readonly notes: LocalText[];
  readonly changes: Change[];
}

const brokerSteps = ['broker', 'rebalance', 'add-partitions', 'delete-records'];
/** No event describes these steps, so their heading is their first moment. */
const headingSteps = [...brokerSteps, 'freeze', 'thaw', 'recreate-slot', 'enqueue'];

/** Turns the events of one step into moments, and applies them to the run's state. */
export class StepMoments {
  readonly #drafts: Draft[] = [];
  /** The trace reports changes before the operation that made them. They wait here for its moment. */
  #pending: Change[] = [];
  /** The step's operations, by process and unit of work. */
  readonly #units = new Map<string, OperationDone[]>();
  /** The clock before the latest moment in which time passes. */
  #clockBefore = 0;
  #hasGroupChanged = false;
  readonly #transient: ReadonlySet<TraceEvent>;

  constructor(
    readonly step: StepEvents,
    readonly heading: LocalText,
    readonly state: RunState,
  ) {
    this.#transient = transientGroupStates(step.events);
    for (const operation of eventsOf(step.events, 'operation'))
      if (operation.unit > 0) this.#unit(operation.actor, operation.unit).push(operation);
  }

  build(): Moment[] {
    const { began, events } = this.step;
    const { world } = this.state;
    this.#addEvent(began);
    if (headingSteps.includes(began.action)) this.#addHeading();
    for (const event of events) this.#addEvent(event);
    const last = this.#drafts.at(-1) ?? this.#addHeading();
    const showsLag = began.action === 'check' || events.some(({ kind }) => kind === 'rows-committed');
    this.#extend(last, [
      ...(showsLag ? sentences((_, format) => lagTexts(world, format)) : []),
      ...events.flatMap(failureNotes),
    ]);
    const isStopped = eventsOf(events, 'run-stopped').length > 0;
    return this.#drafts.map(({ texts, notes, changes }) => ({
      step: began.step,
      ...texts,
      ...(notes.length > 0 && { notes }),
      ...(isStopped && texts === last.texts && { stopped: true }),
      changes,
    }));
  }

  #addHeading(): Draft {
    const { began, events } = this.step;
    const { action, actor } = began;
    if (actor !== null && (action === 'freeze' || action === 'thaw') && events[0]?.kind !== 'step-skipped')
      this.#pending.push({ kind: 'participant', name: actor, state: action === 'freeze' ? 'frozen' : 'running' });
    const { emptyEach = null } = began.subject;
    return this.#add(began, {
      actor: brokerSteps.includes(action) ? brokerId : actor,
      ...headingTexts(this.step, this.heading),
      notes: sentences((_, { words }) => [emptyEach && words.emptyEach(emptyEach)]),
    });
  }

  #addEvent(event: TraceEvent): void {
    const { world, sessions } = this.state;
    const { clock } = world;
    const transactions = sessions.transactions.get(event) ?? [];
    const actor = event.kind === 'process' ? event.name : 'actor' in event ? event.actor : null;
    const lost = transactions.filter(
      ({ sessionEnded, owner }) => sessionEnded && owner === actor && !('resumed' in event),
    );
    for (const change of transactions) this.#addTransaction(change, event, lost.includes(change));
    this.#pending.push(...this.state.evictions.changesOf(event, world));
    for (const change of applyEvent(event, world)) this.#pending.push(change);
    if (event.kind === 'operation') {
      this.#addOperation(event, lost);
      return;
    }
    if (event.kind === 'process') this.#addProcess(event);
    else if (event.kind === 'clock-advanced') this.#addTime(event, clock);
    else if (event.kind === 'concluded') {
      const isPaused = this.step.began.subject.until === 'commit-offset';
      this.#add(event, outcomeMoment(event, this.#unit(event.process, event.unit), isPaused, world));
    } else this.#addBackground(event);
    const last = this.#drafts.at(-1);
    if (last) for (const change of lost) this.#noteRollback(last, change);
  }

  /** `isExplained` means that the event itself is the reason why the session has ended. */
  #addTransaction(change: TransactionChange, event: TraceEvent, isExplained: boolean): void {
    this.state.transactions.add(change);
    const shown = transactionChange(change);
    const last = this.#drafts.at(-1);
    if (change.sessionEnded && !isExplained) {
      const isCrash =
        last?.texts.actor === change.owner &&
        (last.event.kind === 'process' || last.texts.message?.client === 'crashed');
      this.#pending.push(shown);
      if (isCrash) this.#noteRollback(last, change);
      else
        this.#add(event, {
          actor: databaseId(change.database),
          label: localText(() => 'rollback'),
          text: rollbackText(change),
        });
      return;
    }
    // Rows that are read only at the end of the step belong to the session's last statement.
    const writer =
      event.kind === 'step-ended'
        ? this.#drafts.findLast(
            ({ texts }) => texts.actor === change.owner && texts.message?.to === databaseId(change.database),
          )
        : undefined;
    (writer?.changes ?? this.#pending).push(shown);
  }

  #noteRollback(draft: Draft, change: TransactionChange): void {
    const { message } = draft.texts;
    this.#extend(draft, [rollbackText(change)]);
    if (message?.to !== databaseId(change.database) || (message.operation === 'commit' && message.server === 'done'))
      return;
    draft.texts = { ...draft.texts, message: { ...message, serverHas: localText(({ server }) => server.rolledBack) } };
  }

  #addOperation(operation: OperationDone, lost: readonly TransactionChange[]): void {
    const { world, sessions, transactions } = this.state;
    const { began } = this.step;
    const { id, actor, name, fault } = operation;
    const isRoutine = began.action === 'drain' || (began.subject.until === 'idle' && this.#units.size > 1);
    if (isRoutine && isEmptyPoll(operation) && !fault && !fetchObstacleOf(operation)) return;
    const target = sessions.targets.get(id);
    const { session, database } = target ?? { session: actor, database: world.processes.get(actor)?.database ?? '' };
    const wasExecuted = transactions.wasExecuted(id);
    const transaction = transactions.after(operation, target?.session ?? '', lost.length > 0 && target !== undefined);
    // The trace has the group's reaction before the request that causes it.
    const isMembership = name === 'join' || name === 'leave';
    const reaction = isMembership && this.#drafts.at(-1)?.texts.actor === brokerId ? this.#drafts.pop() : undefined;
    if (reaction) this.#pending = [...reaction.changes, ...this.#pending];
    const hasAppended = this.#pending.some(({ kind }) => kind === 'record');
    const draft = this.#add(
      operation,
      operationMoment({ operation, world, session, database, transaction, wasExecuted, hasAppended }),
    );
    if (reaction) draft.notes.push(reaction.texts.text, ...reaction.notes);
    if (transaction === 'lost') draft.notes.push(...lost.map(rollbackText));
    const events = this.#unit(actor, operation.unit);
    const gap = events.at(-1) === operation ? awaitedGap(operation, { began, events }) : null;
    if (gap !== null) draft.notes.push(sentence((_, { words }) => words.awaitsGap(actor, gap)));
  }

  #addProcess(event: ProcessChanged): void {
    const { name, state } = event;
    const last = this.#drafts.at(-1);
    const isSame = last?.texts.actor === name;
    if (isSame && state === 'crashed' && last.texts.message?.client === 'crashed') this.#extend(last, []);
    else if (isSame && state === 'started' && last.event.kind === 'process') {
      last.texts = {
        actor: name,
        label: localText(({ labels }) => labels.restart),
        text: sentence(({ process }) => process.restarted(name)),
      };
      this.#extend(last, []);
    } else {
      const label = localText(({ labels }) => labels[state === 'started' ? 'running' : state]);
      this.#add(event, { actor: name, label, text: sentence(({ process }) => process[state](name)) });
    }
  }

  #addTime(event: TraceEvent & { kind: 'clock-advanced' }, before: number): void {
    if (event.clock === before) return;
    const last = this.#drafts.at(-1);
    if (last?.event.kind === 'clock-advanced' && last.texts.actor === null) {
      this.#drafts.pop();
      this.#pending = [...last.changes.filter(({ kind }) => kind !== 'clock'), ...this.#pending];
    } else this.#clockBefore = before;
    const duration = localText((_, { language }) => durationText(event.clock - this.#clockBefore, language));
    this.#add(event, {
      actor: null,
      label: localText((_, { language }) => `+${duration[language]}`),
      text: sentence(({ world }, { language }) => world.timePasses(duration[language])),
    });
  }

  /** Related events in a row, such as those of one rebalance, share a moment. */
  #addBackground(event: TraceEvent): void {
    // The sentence about the group's settled state already lists the assignments.
    const isAssigned = event.kind === 'assignment-changed' && event.cause === 'assigned' && this.#hasGroupChanged;
    this.#hasGroupChanged ||= event.kind === 'group-changed';
    const texts = isAssigned || this.#transient.has(event) ? null : backgroundMoment(event, this.state.world);
    const last = this.#drafts.at(-1);
    if (last && (isAssigned || event.kind === 'broker-changed' || event.kind === 'partitions-added'))
      this.#extend(last, []);
    if (!texts) return;
    const isSameKind = last && (last.event.kind === event.kind || (isAboutGroup(last.event) && isAboutGroup(event)));
    const isRelated =
      last?.texts.actor === texts.actor &&
      !last.texts.message &&
      (isSameKind || last.event.kind === 'step-began' || last.event.kind === 'process');
    if (isRelated && event.kind !== 'rows-committed') this.#extend(last, [texts.text]);
    else this.#add(event, texts);
  }

  #add(event: TraceEvent, { notes = [], ...texts }: MomentTexts): Draft {
    const draft = { texts, event, notes: [...notes], changes: this.#pending.splice(0) };
    this.#drafts.push(draft);
    return draft;
  }

  #extend(draft: Draft, notes: readonly LocalText[]): void {
    draft.notes.push(...notes);
    for (const change of this.#pending.splice(0)) draft.changes.push(change);
  }

  #unit(process: string, unit: number): OperationDone[] {
    const operations = this.#units.get(`${process} ${unit}`) ?? [];
    this.#units.set(`${process} ${unit}`, operations);
    return operations;
  }
}

function rollbackText({ session }: TransactionChange): LocalText {
  return sentence(({ world }) => world.rollsBack(session));
}
