// Converts a schedule's timeline into the moments of a picture.

import type { Language, LocalText } from '../../common/model/text.ts';
import { brokerId, databaseId } from '../../simulator/picture/nodes.ts';
import type { Message, Moment, PictureChange } from '../../simulator/picture/picture.ts';
import type { ScheduleResult } from '../model/result.ts';
import type { SideEffect } from '../model/schedule.ts';
import { isInput, isSameSideEffect, toSideEffect } from '../model/side-effect.ts';
import { statementVerb } from '../model/statement.ts';
import type { TimelineEvent } from '../model/timeline.ts';
import type { Service } from '../service-file/service.ts';
import { presentationOf } from './kinds.ts';
import { sideEffectText, statementText } from './phrases.ts';
import { databaseOfStatement } from './pictured-databases.ts';
import { pictureLimits, type SideEffectEvent, sceneChanges, targetServerId } from './scene-changes.ts';
import { TimelineNarrator } from './timeline.ts';
import { ellipsize, type ReportView } from './view.ts';

export type Localize = <Text>(render: (view: ReportView) => Text) => Record<Language, Text>;

export const actors = { client: 'client', first: 'service', second: 'service-2' } as const;

type ClientSide = Exclude<Message['client'], 'not-sent'>;
type ServerSide = Exclude<Message['server'], 'blocked'>;
type MomentDraft = Pick<Moment, 'actor' | 'label'> & Partial<Pick<Moment, 'message' | 'changes' | 'notes'>>;
type EventOfKind<Kind> = Extract<TimelineEvent, { kind: Kind }>;

/** What the client and the server each see of a faulted request. */
const sidesByFault = {
  error: { client: 'error', server: 'refused' },
  held: { client: 'waiting', server: 'pending' },
  'lost-request': { client: 'no-reply', server: 'nothing' },
  'lost-reply': { client: 'no-reply', server: 'done' },
} as const;

/** After any other transition, the instance is running. */
const stateAfterTransition: Partial<Record<EventOfKind<'service'>['what'], 'crashed' | 'stopped' | 'frozen'>> = {
  killed: 'crashed',
  stopped: 'stopped',
  terminated: 'stopped',
  'second-leaves': 'stopped',
  frozen: 'frozen',
};

const untranslated = (text: string): LocalText => ({ en: text, ru: text });

export function buildMoments(result: ScheduleResult, views: Readonly<Record<Language, ReportView>>): Moment[] {
  const builder = new MomentBuilder(result, views.en.service, (render) => ({
    en: render(views.en),
    ru: render(views.ru),
  }));
  const narrators = {
    en: new TimelineNarrator(result.start, views.en),
    ru: new TimelineNarrator(result.start, views.ru),
  };
  for (const [index, timelineEvent] of result.timeline.entries()) {
    const en = narrators.en.headline(timelineEvent);
    const ru = narrators.ru.headline(timelineEvent);
    if (en !== undefined && ru !== undefined) builder.add(timelineEvent, { en: toSentence(en), ru: toSentence(ru) });
    const remainingCount = result.timeline.length - index - 1;
    if (builder.moments.length < pictureLimits.moments || remainingCount === 0) continue;
    builder.addNote(
      builder.moments.length - 1,
      builder.localize(({ words }) => toSentence(words.narration.omittedEvents(remainingCount))),
    );
    break;
  }
  return builder.moments;
}

const ordinaryWordStart = /^(?:[а-я]|(?:the|a|input|group|topic) )/;

/** Adds a period and capitalizes the first word, unless it is a name. */
function toSentence(text: string): string {
  return `${text.replace(ordinaryWordStart, (start) => start.charAt(0).toUpperCase() + start.slice(1))}.`;
}

class MomentBuilder {
  readonly result: ScheduleResult;
  readonly service: Service;
  readonly localize: Localize;
  readonly moments: Moment[] = [];
  /** The side effect that each moment shows. */
  readonly #sideEffects: (SideEffect | null)[] = [];
  /** The consumer's positions since the service last started. */
  readonly #positions: Extract<PictureChange, { kind: 'position' }>[] = [];
  #step = 1;
  #activeInstance: string = actors.first;
  /** The instance that received each request, by input index. */
  readonly #instanceByRequest = new Map<number, string>();
  #messageCount = 0;
  #heldRequest: {
    readonly sideEffect: SideEffect;
    readonly actor: string;
    readonly message: Message;
    isReleased: boolean;
  } | null = null;

  constructor(result: ScheduleResult, service: Service, localize: Localize) {
    this.result = result;
    this.service = service;
    this.localize = localize;
  }

  add(timelineEvent: TimelineEvent, text: LocalText): void {
    const { schedule } = this.result;
    if (timelineEvent.kind === 'input') this.#step = timelineEvent.index + 1;
    // A held call has no reply yet, so its timeout must not mark the reply to an earlier call.
    const isHeld = this.#heldRequest?.isReleased === false;
    const lostReplyFaults = isHeld ? ['lost-reply'] : ['lost-reply', 'timed-out'];
    if (timelineEvent.kind === 'fault' && lostReplyFaults.includes(timelineEvent.fault)) {
      const momentIndex = this.#markReplyLost(timelineEvent.change, 'no-reply', 'lost-reply');
      if (momentIndex >= 0) {
        this.addNote(momentIndex, text);
        return;
      }
    }
    const killFault = schedule.faults.find((fault) => fault.kind === 'kill');
    const isKill = timelineEvent.kind === 'service' && timelineEvent.what === 'killed';
    if (isKill && killFault && 'faultPoint' in killFault)
      this.#markReplyLost(killFault.faultPoint.change, 'crashed', 'crash-after');
    const draft = this.#draw(timelineEvent);
    if (!draft) return;
    this.moments.push({ step: this.#step, text, changes: [], ...draft });
    this.#sideEffects.push(toSideEffect(timelineEvent));
  }

  addNote(momentIndex: number, note: LocalText): void {
    const moment = this.moments[momentIndex];
    if (moment) this.moments[momentIndex] = { ...moment, notes: [...(moment.notes ?? []), note] };
  }

  /** Updates the reply in the moment that already shows this side effect. Returns the index of that moment. */
  #markReplyLost(sideEffect: SideEffect, client: ClientSide, fault: string): number {
    const momentIndex = this.#sideEffects.findLastIndex((candidate) => isSameSideEffect(candidate, sideEffect));
    const moment = this.moments[momentIndex];
    if (moment?.message)
      this.moments[momentIndex] = {
        ...moment,
        message: { ...moment.message, ...this.#describeSides(client, 'done'), fault },
      };
    return momentIndex;
  }

  #draw(timelineEvent: TimelineEvent): MomentDraft | null {
    const labelOf = (name: keyof ReportView['words']['narration']['page']['labels']) =>
      this.localize(({ words }) => words.narration.page.labels[name]);
    switch (timelineEvent.kind) {
      case 'input': {
        // The diagram draws arrows only to servers, so a request and its response are marks on the service's lane.
        const input = this.service.input[timelineEvent.index];
        if (!input || input.kind === 'send') return null;
        const label = input.kind === 'run' ? 'run' : input.method;
        const text = input.kind === 'run' ? input.run : input.body;
        const notes = text ? [untranslated(ellipsize(text, pictureLimits.value))] : [];
        this.#activeInstance = timelineEvent.toSecond ? actors.second : actors.first;
        this.#instanceByRequest.set(timelineEvent.index, this.#activeInstance);
        return { actor: this.#activeInstance, label: untranslated(label), notes };
      }
      case 'response':
        return { actor: this.#instanceByRequest.get(timelineEvent.index) ?? actors.first, label: labelOf('response') };
      case 'aged':
        return { actor: actors.first, label: labelOf('aged') };
      case 'fetch-fault':
      case 'retention':
        return { actor: this.#activeInstance, label: labelOf(timelineEvent.kind) };
      case 'garbage':
        return null;
      case 'backlog':
      case 'server':
        return { actor: actors.first, label: labelOf(timelineEvent.what) };
      case 'statement-fault':
        return this.#drawStatementFault(timelineEvent);
      case 'fetched': {
        const { topic, partition, offset } = timelineEvent;
        const changes = [
          { kind: 'position', consumer: this.#activeInstance, topic, partition, offset: offset + 1 } as const,
        ];
        this.#positions.push(...changes);
        return {
          actor: this.#activeInstance,
          label: untranslated('fetch'),
          message: this.#message('fetch', brokerId, `fetch ${topic}`),
          changes,
        };
      }
      case 'decoded': {
        const serverId = targetServerId({ kind: 'confirm', source: timelineEvent.source }, this.service);
        const message = this.#message('read-changes', serverId, `read-changes ${timelineEvent.source}`);
        return { actor: this.#activeInstance, label: untranslated(message.operation), message };
      }
      case 'fault':
        return this.#drawFault(timelineEvent);
      case 'service':
        return { ...this.#drawLifecycle(timelineEvent), label: labelOf(timelineEvent.what) };
      case 'exited':
        return { actor: this.#activeInstance, label: labelOf('exited') };
      default:
        return this.#drawSideEffect(timelineEvent);
    }
  }

  #drawStatementFault({ shape, code }: EventOfKind<'statement-fault'>): MomentDraft {
    const { en: request } = this.localize((view) => statementText(shape, view));
    const fault = code === null ? 'lost-request' : 'error';
    const { client, server } = sidesByFault[fault];
    const database = databaseId(databaseOfStatement(shape, this.service));
    const message = { ...this.#message('sql', database, request, client, server), fault };
    return { actor: this.#activeInstance, label: untranslated(statementVerb(request)), message };
  }

  #drawSideEffect(timelineEvent: SideEffectEvent): MomentDraft | null {
    const sideEffect = toSideEffect(timelineEvent);
    if (!sideEffect) {
      if (timelineEvent.kind !== 'broker') return null;
      if (timelineEvent.event.kind !== 'batch-appended' || !isInput(timelineEvent.event)) return null;
      const message = this.#message('produce', brokerId, `produce ${timelineEvent.event.topic}`);
      return {
        actor: actors.client,
        label: untranslated('produce'),
        message,
        changes: sceneChanges(timelineEvent, actors.client, this.service),
      };
    }
    const heldRequest = this.#heldRequest;
    const completesHeldRequest = heldRequest?.isReleased && isSameSideEffect(heldRequest.sideEffect, sideEffect);
    const heldMessage = completesHeldRequest ? heldRequest.message : null;
    if (heldMessage) this.#heldRequest = null;
    const message = heldMessage
      ? { ...heldMessage, ...this.#describeSides('ok', 'done'), late: true }
      : this.#sideEffectMessage(sideEffect, 'ok', 'done');
    return {
      actor: this.#activeInstance,
      label: untranslated(message.operation),
      message,
      changes: sceneChanges(timelineEvent, this.#activeInstance, this.service),
    };
  }

  #drawFault({ change: sideEffect, fault }: EventOfKind<'fault'>): MomentDraft | null {
    if (fault === 'released') {
      if (this.#heldRequest) {
        this.#heldRequest.isReleased = true;
        this.#activeInstance = this.#heldRequest.actor;
      }
      return null;
    }
    if (fault === 'withheld' || fault === 'timed-out' || fault === 'answered')
      return { actor: this.#activeInstance, label: this.localize(({ words }) => words.narration.page.labels[fault]) };
    const { client, server } = sidesByFault[fault];
    const message = {
      ...this.#sideEffectMessage(sideEffect, client, server),
      fault: fault === 'held' ? 'delay' : fault,
    };
    if (fault === 'held') this.#heldRequest = { sideEffect, actor: this.#activeInstance, message, isReleased: false };
    return { actor: this.#activeInstance, label: untranslated(message.operation), message };
  }

  #drawLifecycle({ what: transition }: EventOfKind<'service'>): Omit<MomentDraft, 'label'> {
    const state = stateAfterTransition[transition] ?? 'running';
    const actor = transition === 'second-copy' || transition === 'second-leaves' ? actors.second : actors.first;
    const isTakeover = transition === 'second-copy' && presentationOf(this.result.schedule).secondTakesOver;
    this.#activeInstance = isTakeover ? actor : actors.first;
    const hasSecondInstance = transition === 'stopped' && this.moments.some((moment) => moment.actor === actors.second);
    const names: string[] = [actor, ...(hasSecondInstance ? [actors.second] : [])];
    const changes: PictureChange[] = names.map((name) => ({ kind: 'participant', name, state }));
    if (transition === 'killed' || transition === 'stopped' || transition === 'terminated') {
      const lostPositions = this.#positions.splice(0);
      changes.push(...lostPositions.map((position) => ({ ...position, offset: null })));
    }
    if (transition === 'thawed')
      return { actor, changes, notes: [this.localize(({ words }) => words.narration.page.afterResumeNote)] };
    if (transition === 'second-copy' && this.#activeInstance === actors.first)
      return { actor, changes, notes: [this.localize(({ words }) => words.narration.page.secondInstanceNote)] };
    const heldMessage = transition === 'killed' ? this.#heldRequest?.message : undefined;
    if (!heldMessage) return { actor, changes };
    this.#heldRequest = null;
    return { actor, changes, message: { ...heldMessage, ...this.#describeSides('crashed', 'nothing'), late: true } };
  }

  #sideEffectMessage(sideEffect: SideEffect, client: ClientSide, server: ServerSide): Message {
    const { en: request } = this.localize((view) => sideEffectText(sideEffect, view));
    const operation = sideEffect.kind === 'offset-commit' ? 'commit-offset' : sideEffect.kind;
    return this.#message(operation, targetServerId(sideEffect, this.service), request, client, server);
  }

  #message(
    operation: string,
    to: string,
    request: string,
    client: ClientSide = 'ok',
    server: ServerSide = 'done',
  ): Message {
    return {
      id: ++this.#messageCount,
      late: false,
      operation,
      to,
      request,
      fault: null,
      ...this.#describeSides(client, server),
    };
  }

  #describeSides(client: ClientSide, server: ServerSide) {
    return {
      client,
      server,
      clientKnows: this.localize(({ words }) => words.narration.page.clientStates[client]),
      serverHas: this.localize(({ words }) => words.narration.page.serverStates[server]),
      differs: client === 'no-reply' || (client === 'crashed' && server === 'done'),
    };
  }
}
