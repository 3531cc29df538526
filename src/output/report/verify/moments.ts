// Converts a schedule's timeline into the moments of a picture.

import type { Language, LocalText } from '../../../common/model/text.js';
import type { ScheduleResult } from '../../../verify/model/result.js';
import type { SideEffect } from '../../../verify/model/schedule.js';
import { isInput, toSideEffect } from '../../../verify/model/side-effect.js';
import { statementVerb } from '../../../verify/model/statement.js';
import type { TimelineEvent } from '../../../verify/model/timeline.js';
import type { Service } from '../../../verify/service-file/service.js';
import { brokerId, databaseId } from '../../picture/nodes.js';
import type { Message, Moment, PictureChange } from '../../picture/picture.js';
import { presentationOf } from './kinds.js';
import { isSameSideEffect, sideEffectText, statementText } from './phrases.js';
import { databaseOfStatement } from './pictured-databases.js';
import { pictureLimits, type SideEffectEvent, sceneChanges, targetServerId } from './scene-changes.js';
import { TimelineNarrator } from './timeline.js';
import { ellipsize, type ReportView } from './view.js';

export type Localize = <Text>(write: (view: ReportView) => Text) => Record<Language, Text>;

export const actors = { client: 'client', first: 'service', second: 'service-2' } as const;

type Client = Exclude<Message['client'], 'not-sent'>;
type Server = Exclude<Message['server'], 'blocked'>;
type MomentDraft = Pick<Moment, 'actor' | 'label'> & Partial<Pick<Moment, 'message' | 'changes' | 'notes'>>;
type EventOfKind<Kind> = Extract<TimelineEvent, { kind: Kind }>;

const untranslated = (text: string): LocalText => ({ en: text, ru: text });

export function buildMoments(result: ScheduleResult, views: Readonly<Record<Language, ReportView>>): Moment[] {
  const builder = new MomentBuilder(result, views.en.service, (write) => ({
    en: write(views.en),
    ru: write(views.ru),
  }));
  const narrators = {
    en: new TimelineNarrator(result.start, views.en),
    ru: new TimelineNarrator(result.start, views.ru),
  };
  for (const [index, timelineEvent] of result.timeline.entries()) {
    const [en] = narrators.en.describe(timelineEvent);
    const [ru] = narrators.ru.describe(timelineEvent);
    if (en && ru) builder.add(timelineEvent, { en: sentence(en[1]), ru: sentence(ru[1]) });
    const left = result.timeline.length - index - 1;
    if (builder.moments.length < pictureLimits.moments || left === 0) continue;
    builder.addNote(
      builder.moments.length - 1,
      builder.local(({ words }) => sentence(words.narration.leftOut(left))),
    );
    break;
  }
  return builder.moments;
}

/** Adds a period and capitalizes the first word, unless it is a name. */
function sentence(text: string): string {
  return `${text.replace(/^(?:[а-я]|(?:the|a|input|group|topic) )/, (start) => start.charAt(0).toUpperCase() + start.slice(1))}.`;
}

class MomentBuilder {
  readonly moments: Moment[] = [];
  /** The side effect that each moment shows. */
  readonly #changes: (SideEffect | null)[] = [];
  /** The consumer's positions since the service last started. */
  readonly #positions: Extract<PictureChange, { kind: 'position' }>[] = [];
  #step = 1;
  #service: string = actors.first;
  /** The instance that received each request, by input index. */
  readonly #instanceByRequest = new Map<number, string>();
  #messages = 0;
  #held: {
    readonly change: SideEffect;
    readonly actor: string;
    readonly message: Message;
    isReleased: boolean;
  } | null = null;

  constructor(
    readonly result: ScheduleResult,
    readonly verified: Service,
    readonly local: Localize,
  ) {}

  add(timelineEvent: TimelineEvent, text: LocalText): void {
    const { schedule } = this.result;
    if (timelineEvent.kind === 'input') this.#step = timelineEvent.index + 1;
    if (timelineEvent.kind === 'fault' && timelineEvent.fault === 'lost-reply') {
      const at = this.#markReplyLost(timelineEvent.change, 'no-reply', 'lost-reply');
      if (at >= 0) {
        this.addNote(at, text);
        return;
      }
    }
    const kill = schedule.faults.find((fault) => fault.kind === 'kill');
    if (timelineEvent.kind === 'service' && timelineEvent.what === 'killed' && kill && 'site' in kill)
      this.#markReplyLost(kill.site.change, 'crashed', 'crash-after');
    const drawn = this.#draw(timelineEvent);
    if (!drawn) return;
    this.moments.push({ step: this.#step, text, changes: [], ...drawn });
    this.#changes.push(toSideEffect(timelineEvent));
  }

  addNote(at: number, note: LocalText): void {
    const moment = this.moments[at];
    if (moment) this.moments[at] = { ...moment, notes: [...(moment.notes ?? []), note] };
  }

  /** Updates the reply in the moment that already shows this side effect. Returns the index of that moment. */
  #markReplyLost(change: SideEffect, client: Client, fault: string): number {
    const at = this.#changes.findLastIndex((candidate) => isSameSideEffect(candidate, change));
    const moment = this.moments[at];
    if (moment?.message)
      this.moments[at] = { ...moment, message: { ...moment.message, ...this.#sides(client, 'done'), fault } };
    return at;
  }

  #draw(timelineEvent: TimelineEvent): MomentDraft | null {
    const labelOf = (name: keyof ReportView['words']['narration']['page']['labels']) =>
      this.local(({ words }) => words.narration.page.labels[name]);
    switch (timelineEvent.kind) {
      case 'input': {
        // The diagram draws arrows only to servers, so a request and its response are marks on the service's lane.
        const { en: input } = this.local((view) => view.service.input[timelineEvent.index]);
        if (!input || input.kind === 'send') return null;
        const [label, text] = input.kind === 'run' ? ['run', input.run] : [input.method, input.body];
        const notes = text ? [untranslated(ellipsize(text, pictureLimits.value))] : [];
        this.#service = timelineEvent.toSecond ? actors.second : actors.first;
        this.#instanceByRequest.set(timelineEvent.index, this.#service);
        return { actor: this.#service, label: untranslated(label), notes };
      }
      case 'response':
        return { actor: this.#instanceByRequest.get(timelineEvent.index) ?? actors.first, label: labelOf('response') };
      case 'aged':
        return { actor: actors.first, label: labelOf('aged') };
      case 'fetch-fault':
      case 'retention':
        return { actor: this.#service, label: labelOf(timelineEvent.kind) };
      case 'garbage':
        return null;
      case 'backlog':
      case 'server':
        return { actor: actors.first, label: labelOf(timelineEvent.what) };
      case 'statement-fault': {
        const { en: request } = this.local((view) => statementText(timelineEvent.shape, view));
        const [client, server] =
          timelineEvent.code === null ? (['no-reply', 'nothing'] as const) : (['error', 'refused'] as const);
        const message = {
          ...this.#message(
            'sql',
            databaseId(databaseOfStatement(timelineEvent.shape, this.verified)),
            request,
            client,
            server,
          ),
          fault: timelineEvent.code === null ? 'lost-request' : 'error',
        };
        return { actor: this.#service, label: untranslated(statementVerb(request)), message };
      }
      case 'fetched': {
        const { topic, partition, offset } = timelineEvent;
        const changes = [{ kind: 'position', consumer: this.#service, topic, partition, offset: offset + 1 } as const];
        this.#positions.push(...changes);
        return {
          actor: this.#service,
          label: untranslated('fetch'),
          message: this.#message('fetch', brokerId, `fetch ${topic}`),
          changes,
        };
      }
      case 'decoded': {
        const from = targetServerId({ kind: 'confirm', source: timelineEvent.source }, this.verified);
        const message = this.#message('read-changes', from, `read-changes ${timelineEvent.source}`);
        return { actor: this.#service, label: untranslated(message.operation), message };
      }
      case 'fault':
        return this.#fault(timelineEvent);
      case 'service':
        return { ...this.#lifecycle(timelineEvent), label: labelOf(timelineEvent.what) };
      case 'exited':
        return { actor: this.#service, label: labelOf('exited') };
      default:
        return this.#drawSideEffect(timelineEvent);
    }
  }

  #drawSideEffect(timelineEvent: SideEffectEvent): MomentDraft | null {
    const change = toSideEffect(timelineEvent);
    if (!change) {
      if (
        timelineEvent.kind !== 'broker' ||
        timelineEvent.event.kind !== 'batch-appended' ||
        !isInput(timelineEvent.event)
      )
        return null;
      const message = this.#message('produce', brokerId, `produce ${timelineEvent.event.topic}`);
      return {
        actor: actors.client,
        label: untranslated('produce'),
        message,
        changes: sceneChanges(timelineEvent, actors.client, this.verified),
      };
    }
    const held = this.#held?.isReleased && isSameSideEffect(this.#held.change, change) ? this.#held.message : null;
    if (held) this.#held = null;
    const message = held
      ? { ...held, ...this.#sides('ok', 'done'), late: true }
      : this.#sideEffectMessage(change, 'ok', 'done');
    return {
      actor: this.#service,
      label: untranslated(message.operation),
      message,
      changes: sceneChanges(timelineEvent, this.#service, this.verified),
    };
  }

  #fault({ change, fault }: EventOfKind<'fault'>): MomentDraft | null {
    if (fault === 'released') {
      if (this.#held) {
        this.#held.isReleased = true;
        this.#service = this.#held.actor;
      }
      return null;
    }
    const sides = {
      error: ['error', 'refused'],
      held: ['waiting', 'pending'],
      'lost-request': ['no-reply', 'nothing'],
      'lost-reply': ['no-reply', 'done'],
    } as const;
    const [client, server] = sides[fault];
    const message = { ...this.#sideEffectMessage(change, client, server), fault: fault === 'held' ? 'delay' : fault };
    if (fault === 'held') this.#held = { change, actor: this.#service, message, isReleased: false };
    return { actor: this.#service, label: untranslated(message.operation), message };
  }

  #lifecycle({ what }: EventOfKind<'service'>): Omit<MomentDraft, 'label'> {
    const states = {
      killed: 'crashed',
      stopped: 'stopped',
      terminated: 'stopped',
      'second-leaves': 'stopped',
      frozen: 'frozen',
    } as const;
    const state = what in states ? states[what as keyof typeof states] : 'running';
    const actor = what === 'second-copy' || what === 'second-leaves' ? actors.second : actors.first;
    this.#service =
      what === 'second-copy' && presentationOf(this.result.schedule).secondTakesOver ? actor : actors.first;
    const hasSecondInstance = what === 'stopped' && this.moments.some((moment) => moment.actor === actors.second);
    const names: string[] = [actor, ...(hasSecondInstance ? [actors.second] : [])];
    const changes: PictureChange[] = names.map((name) => ({ kind: 'participant', name, state }));
    if (what === 'killed' || what === 'stopped' || what === 'terminated')
      changes.push(...this.#positions.splice(0).map((position) => ({ ...position, offset: null })));
    if (what === 'thawed')
      return { actor, changes, notes: [this.local(({ words }) => words.narration.page.bothCopies)] };
    if (what === 'second-copy' && this.#service === actors.first)
      return { actor, changes, notes: [this.local(({ words }) => words.narration.page.whichCopy)] };
    const held = what === 'killed' ? this.#held?.message : undefined;
    if (!held) return { actor, changes };
    this.#held = null;
    return { actor, changes, message: { ...held, ...this.#sides('crashed', 'nothing'), late: true } };
  }

  #sideEffectMessage(change: SideEffect, client: Client, server: Server): Message {
    const { en: request } = this.local((view) => sideEffectText(change, view));
    const operation = change.kind === 'offset-commit' ? 'commit-offset' : change.kind;
    return this.#message(operation, targetServerId(change, this.verified), request, client, server);
  }

  #message(operation: string, to: string, request: string, client: Client = 'ok', server: Server = 'done'): Message {
    return { id: ++this.#messages, late: false, operation, to, request, fault: null, ...this.#sides(client, server) };
  }

  #sides(client: Client, server: Server) {
    return {
      client,
      server,
      clientKnows: this.local(({ words }) => words.narration.page.knows[client]),
      serverHas: this.local(({ words }) => words.narration.page.has[server]),
      differs: client === 'no-reply' || (client === 'crashed' && server === 'done'),
    };
  }
}
