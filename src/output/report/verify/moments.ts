// Converts a schedule's timeline into the moments of a picture.

import type { Language, LocalText } from '../../../common/model/text.js';
import { changeOf, isInput } from '../../../verify/change.js';
import type { Happening, Played } from '../../../verify/result.js';
import type { LastingChange } from '../../../verify/schedule.js';
import type { Service } from '../../../verify/service-file/service.js';
import { verbOf } from '../../../verify/statement.js';
import { brokerId, databaseId } from '../../picture/cast.js';
import type { Message, Moment, PictureChange } from '../../picture/picture.js';
import { HappeningNarrator } from './happenings.js';
import { changeText, isSameChange, statementText } from './phrases.js';
import { databaseOfStatement } from './pictured-databases.js';
import { type Lasting, most, sceneChanges, serverOf } from './scene-changes.js';
import { cut, type View } from './view.js';

export type Localize = <Text>(write: (view: View) => Text) => Record<Language, Text>;

export const actors = { client: 'client', first: 'service', second: 'service-2' } as const;

type Client = Exclude<Message['client'], 'not-sent'>;
type Server = Exclude<Message['server'], 'blocked'>;
type Drawn = Pick<Moment, 'actor' | 'label'> & Partial<Pick<Moment, 'message' | 'changes' | 'notes'>>;
type Of<Kind> = Extract<Happening, { kind: Kind }>;

const same = (text: string): LocalText => ({ en: text, ru: text });

export function momentsOf(played: Played, views: Readonly<Record<Language, View>>): Moment[] {
  const drawer = new Drawer(played, views.en.service, (write) => ({ en: write(views.en), ru: write(views.ru) }));
  const narrators = {
    en: new HappeningNarrator(played.start, views.en),
    ru: new HappeningNarrator(played.start, views.ru),
  };
  for (const [index, happening] of played.happenings.entries()) {
    const [[en], [ru]] = [narrators.en.tell(happening), narrators.ru.tell(happening)];
    if (en && ru) drawer.add(happening, { en: sentence(en[1]), ru: sentence(ru[1]) });
    const left = played.happenings.length - index - 1;
    if (drawer.moments.length < most.moments || left === 0) continue;
    drawer.addNote(
      drawer.moments.length - 1,
      drawer.local(({ words }) => sentence(words.story.leftOut(left))),
    );
    break;
  }
  return drawer.moments;
}

/** Adds a period and capitalizes the first word, unless it is a name. */
function sentence(text: string): string {
  return `${text.replace(/^(?:[а-я]|(?:the|a|input|group|topic) )/, (start) => start.charAt(0).toUpperCase() + start.slice(1))}.`;
}

class Drawer {
  readonly moments: Moment[] = [];
  /** The side effect that each moment shows. */
  readonly #changes: (LastingChange | null)[] = [];
  /** The consumer's positions since the service last started. */
  readonly #positions: Extract<PictureChange, { kind: 'position' }>[] = [];
  #step = 1;
  #service: string = actors.first;
  /** The instance that received each request, by input index. */
  readonly #asked = new Map<number, string>();
  #messages = 0;
  #held: {
    readonly change: LastingChange;
    readonly actor: string;
    readonly message: Message;
    isReleased: boolean;
  } | null = null;

  constructor(
    readonly played: Played,
    readonly verified: Service,
    readonly local: Localize,
  ) {}

  add(happening: Happening, text: LocalText): void {
    const { schedule } = this.played;
    if (happening.kind === 'input') this.#step = happening.index + 1;
    if (happening.kind === 'fault' && happening.fault === 'lost-reply') {
      const at = this.#spoilReply(happening.change, 'no-reply', 'lost-reply');
      if (at >= 0) {
        this.addNote(at, text);
        return;
      }
    }
    const kill = schedule.faults.find((fault) => fault.kind === 'kill');
    if (happening.kind === 'service' && happening.what === 'killed' && kill && 'site' in kill)
      this.#spoilReply(kill.site.change, 'crashed', 'crash-after');
    const drawn = this.#draw(happening);
    if (!drawn) return;
    this.moments.push({ step: this.#step, text, changes: [], ...drawn });
    this.#changes.push(changeOf(happening));
  }

  addNote(at: number, note: LocalText): void {
    const moment = this.moments[at];
    if (moment) this.moments[at] = { ...moment, notes: [...(moment.notes ?? []), note] };
  }

  /** Updates the reply in the moment that already shows this side effect. Returns the index of that moment. */
  #spoilReply(change: LastingChange, client: Client, fault: string): number {
    const at = this.#changes.findLastIndex((each) => isSameChange(each, change));
    const moment = this.moments[at];
    if (moment?.message)
      this.moments[at] = { ...moment, message: { ...moment.message, ...this.#sides(client, 'done'), fault } };
    return at;
  }

  #draw(happening: Happening): Drawn | null {
    const labelOf = (name: keyof View['words']['story']['page']['labels']) =>
      this.local(({ words }) => words.story.page.labels[name]);
    switch (happening.kind) {
      case 'input': {
        // The diagram draws arrows only to servers, so a request and its response are marks on the service's lane.
        const { en: input } = this.local((view) => view.service.input[happening.index]);
        if (!input || input.kind === 'send') return null;
        const [label, text] = input.kind === 'run' ? ['run', input.run] : [input.method, input.body];
        const notes = text ? [same(cut(text, most.value))] : [];
        this.#service = happening.toSecond ? actors.second : actors.first;
        this.#asked.set(happening.index, this.#service);
        return { actor: this.#service, label: same(label), notes };
      }
      case 'response':
        return { actor: this.#asked.get(happening.index) ?? actors.first, label: labelOf('response') };
      case 'garbage':
        return null;
      case 'backlog':
      case 'server':
        return { actor: actors.first, label: labelOf(happening.what) };
      case 'statement-fault': {
        const { en: request } = this.local((view) => statementText(happening.shape, view));
        const [client, server] =
          happening.code === null ? (['no-reply', 'nothing'] as const) : (['error', 'refused'] as const);
        const message = {
          ...this.#message(
            'sql',
            databaseId(databaseOfStatement(happening.shape, this.verified)),
            request,
            client,
            server,
          ),
          fault: happening.code === null ? 'lost-request' : 'error',
        };
        return { actor: this.#service, label: same(verbOf(request)), message };
      }
      case 'fetched': {
        const { topic, partition, offset } = happening;
        const changes = [{ kind: 'position', consumer: this.#service, topic, partition, offset: offset + 1 } as const];
        this.#positions.push(...changes);
        return {
          actor: this.#service,
          label: same('fetch'),
          message: this.#message('fetch', brokerId, `fetch ${topic}`),
          changes,
        };
      }
      case 'decoded': {
        const from = serverOf({ kind: 'confirm', source: happening.source }, this.verified);
        const message = this.#message('read-changes', from, `read-changes ${happening.source}`);
        return { actor: this.#service, label: same(message.operation), message };
      }
      case 'fault':
        return this.#fault(happening);
      case 'service':
        return { ...this.#lifecycle(happening), label: labelOf(happening.what) };
      case 'exited':
        return { actor: this.#service, label: labelOf('exited') };
      default:
        return this.#lasting(happening);
    }
  }

  #lasting(happening: Lasting): Drawn | null {
    const change = changeOf(happening);
    if (!change) {
      if (happening.kind !== 'broker' || happening.event.kind !== 'batch-appended' || !isInput(happening.event))
        return null;
      const message = this.#message('produce', brokerId, `produce ${happening.event.topic}`);
      return {
        actor: actors.client,
        label: same('produce'),
        message,
        changes: sceneChanges(happening, actors.client, this.verified),
      };
    }
    const held = this.#held?.isReleased && isSameChange(this.#held.change, change) ? this.#held.message : null;
    if (held) this.#held = null;
    const message = held
      ? { ...held, ...this.#sides('ok', 'done'), late: true }
      : this.#messageOf(change, 'ok', 'done');
    return {
      actor: this.#service,
      label: same(message.operation),
      message,
      changes: sceneChanges(happening, this.#service, this.verified),
    };
  }

  #fault({ change, fault }: Of<'fault'>): Drawn | null {
    if (fault === 'released') {
      if (this.#held) [this.#held.isReleased, this.#service] = [true, this.#held.actor];
      return null;
    }
    const sides = {
      error: ['error', 'refused'],
      held: ['waiting', 'pending'],
      'lost-request': ['no-reply', 'nothing'],
      'lost-reply': ['no-reply', 'done'],
    } as const;
    const [client, server] = sides[fault];
    const message = { ...this.#messageOf(change, client, server), fault: fault === 'held' ? 'delay' : fault };
    if (fault === 'held') this.#held = { change, actor: this.#service, message, isReleased: false };
    return { actor: this.#service, label: same(message.operation), message };
  }

  #lifecycle({ what }: Of<'service'>): Omit<Drawn, 'label'> {
    const states = {
      killed: 'crashed',
      stopped: 'stopped',
      terminated: 'stopped',
      'second-leaves': 'stopped',
      frozen: 'frozen',
    } as const;
    const state = what in states ? states[what as keyof typeof states] : 'running';
    const actor = what === 'second-copy' || what === 'second-leaves' ? actors.second : actors.first;
    // Only after a takeover do we know that the second instance is doing the work.
    this.#service = what === 'second-copy' && this.played.schedule.kind === 'two-copies' ? actor : actors.first;
    const hasSecond = what === 'stopped' && this.moments.some((each) => each.actor === actors.second);
    const names: string[] = [actor, ...(hasSecond ? [actors.second] : [])];
    const changes: PictureChange[] = names.map((name) => ({ kind: 'participant', name, state }));
    if (what === 'killed' || what === 'stopped' || what === 'terminated')
      changes.push(...this.#positions.splice(0).map((each) => ({ ...each, offset: null })));
    if (what === 'thawed') return { actor, changes, notes: [this.local(({ words }) => words.story.page.bothCopies)] };
    if (what === 'second-copy' && this.#service === actors.first)
      return { actor, changes, notes: [this.local(({ words }) => words.story.page.whichCopy)] };
    const held = what === 'killed' ? this.#held?.message : undefined;
    if (!held) return { actor, changes };
    this.#held = null;
    return { actor, changes, message: { ...held, ...this.#sides('crashed', 'nothing'), late: true } };
  }

  #messageOf(change: LastingChange, client: Client, server: Server): Message {
    const { en: request } = this.local((view) => changeText(change, view));
    const operation = change.kind === 'offset-commit' ? 'commit-offset' : change.kind;
    return this.#message(operation, serverOf(change, this.verified), request, client, server);
  }

  #message(operation: string, to: string, request: string, client: Client = 'ok', server: Server = 'done'): Message {
    return { id: ++this.#messages, late: false, operation, to, request, fault: null, ...this.#sides(client, server) };
  }

  #sides(client: Client, server: Server) {
    return {
      client,
      server,
      clientKnows: this.local(({ words }) => words.story.page.knows[client]),
      serverHas: this.local(({ words }) => words.story.page.has[server]),
      differs: client === 'no-reply' || (client === 'crashed' && server === 'done'),
    };
  }
}
