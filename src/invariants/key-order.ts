import { sourceEventOf } from '../model/sql.js';
import type { TraceEvent } from '../trace/event.js';
import type { WorldState } from '../trace/world-state.js';
import {
  type BuiltInInvariant,
  byName,
  type Findings,
  find,
  type InvariantTexts,
  noFindings,
  verdictOf,
} from './invariant.js';

const texts = {
  explanation: {
    en: 'Events with the same key reach Kafka in the order they were created, and each group processes them in that order. Only the first arrival of an event counts, because a redelivery is always late.',
    ru: 'События с одним ключом попадают в Kafka в порядке создания, и каждая группа обрабатывает их в том же порядке. Учитывается только первая доставка: повторы всегда приходят позже.',
  },
  lesson: 'two-relays-skip-locked',
  notExercised: {
    en: 'No two events of one key came to the same place.',
    ru: 'В одно и то же место не пришло двух событий с одним ключом.',
  },
  evidence: {
    'later-before-earlier': ({ event, later, key, where }) => ({
      en: `${event} comes after ${later} in ${where}, although it happened first; both have the key ${key}.`,
      ru: `${event} приходит в ${where} после ${later}, хотя возникло раньше; у обоих ключ ${key}.`,
    }),
  },
} satisfies InvariantTexts;

type Code = keyof typeof texts.evidence;

export interface State {
  readonly findings: Findings<Code>;
  /** The place of each event in the order in which events came to be: as rows of a source, else as records that somebody has sent or tried to send. */
  readonly places: Record<string, number>;
  /** For each place where events of a key arrive (the topic, a group), the last event there and its place. */
  readonly last: Record<string, { readonly event: string; readonly place: number }>;
  readonly seen: Record<string, true>;
  lastPlace: number;
}

/** Events of one key come into the log, and are applied by each group, in the order in which they came to be. */
export const keyOrder: BuiltInInvariant<State, Code> = {
  name: 'key-order',
  texts,
  initial: () => ({ findings: noFindings(), places: byName(), last: byName(), seen: byName(), lastPlace: 0 }),
  step: (state, event, world) => {
    switch (event.kind) {
      case 'rows-committed':
        for (const { table, after } of event.changes) {
          const id = sourceEventOf(world.table(event.database, table).info, after);
          if (id !== null) cameToBe(state, id);
        }
        break;
      case 'record-queued':
        if (event.event !== null) cameToBe(state, event.event);
        break;
      case 'operation':
        // Also a request that never arrives tells when its event came to be.
        if (event.name === 'produce' && event.subject !== null) cameToBe(state, event.subject);
        break;
      case 'record-appended': {
        const { topic, key } = event.record;
        if (event.event !== null && key !== null) arrived(state, world, event.event, topic, key, 'log');
        break;
      }
      case 'concluded':
        if (event.outcome === 'applied') applied(state, world, event);
        break;
    }
  },
  verdict: ({ findings }) => verdictOf(findings),
  interest: (event) => {
    if (event.kind === 'concluded') return 'logs';
    if (event.kind === 'operation') return event.name === 'produce' ? 'event' : 'nothing';
    return ['rows-committed', 'record-queued', 'record-appended'].includes(event.kind) ? 'event' : 'nothing';
  },
};

function cameToBe(state: State, event: string): number {
  const place = state.places[event] ?? ++state.lastPlace;
  state.places[event] = place;
  return place;
}

function applied(state: State, world: WorldState, { process, record }: TraceEvent & { kind: 'concluded' }): void {
  const group = world.processes.get(process)?.group;
  const log = world.partitions.get(record.topic)?.[record.partition];
  const key = log?.at(record.offset)?.record.key;
  if (group == null || key == null || record.event === null) return;
  arrived(state, world, record.event, record.topic, key, group);
}

/** Only the first arrival of an event counts: a redelivery comes late by nature. */
function arrived(state: State, world: WorldState, event: string, topic: string, key: string, where: string): void {
  const at = JSON.stringify([where, topic, key]);
  const once = JSON.stringify([at, event]);
  if (state.seen[once]) return;
  state.seen[once] = true;
  const place = cameToBe(state, event);
  const last = state.last[at];
  if (last) state.findings.exercised = true;
  if (!last || last.place < place) {
    state.last[at] = { event, place };
    return;
  }
  const args = { event, later: last.event, key, where: where === 'log' ? topic : where };
  find(state.findings, { code: 'later-before-earlier', step: world.step, args });
}
