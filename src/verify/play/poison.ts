// Checks what the service does with a poison record (one that it cannot handle) and with the rest of the backlog.

import { ownValuesOf } from '../inputs.js';
import type { Diagnosis, Difference } from '../judge/difference.js';
import type { Judge } from '../judge/judge.js';
import type { Fate } from '../result.js';
import type { Overlap, Poison } from '../schedule.js';
import type { State, Table } from '../state.js';
import { tablesNamed } from '../statement.js';
import { timing } from '../timing.js';
import { garbage } from './faults/faults.js';
import type { Goal } from './goal.js';
import { findingOf, mostPatiences, type UnconfirmedFinding, type Waiting } from './last-chance.js';

export interface Poisoned {
  readonly goal: Goal;
  readonly feed: Overlap;
  readonly poison: Poison;
  /** The final state of a run without the poison record. */
  readonly expected: State;
  readonly before: State;
  isBusy(): boolean;
  /** When the record's write was last rejected. */
  lastHitAt(): number;
}

/**
 * Waits until the service moves past the poison record and handles all the others, or until the recovery timeout
 * expires.
 */
export async function fateOf(poisoned: Poisoned, waiting: Waiting): Promise<Fate | UnconfirmedFinding> {
  const { goal, isBusy } = poisoned;
  const { harness } = goal;
  const { journal, service } = harness;
  const latest = harness.now + service.startTimeout + mostPatiences * service.patience;
  const end = () => Math.min(journal.activeAt, latest) + goal.stall + Math.max(timing.stall, service.patience);
  let isWaitingLong = false;
  for (; ; await harness.pause(isWaitingLong ? 250 : undefined)) {
    const state = await harness.state();
    if (isBusy() || (journal.idleFor < goal.stall && harness.now < latest)) continue;
    const fate = judged(poisoned, state);
    const hasGoneOn = 'name' in fate && fate.name !== 'blocks';
    if (hasGoneOn || harness.now >= end()) return fate;
    if (!isWaitingLong) waiting.rests(end);
    isWaitingLong = true;
  }
}

/** Removes dead letters from the state. Otherwise any missing work would be diagnosed as `parked`. */
function withoutParked(judge: Judge, state: State, expected: State): State {
  const topics = [...new Set(state.records.map(({ topic }) => topic))];
  const usual = topics.filter((name) => judge.isTouched({ kind: 'topic', name }));
  const isAside = ({ name }: Table) => !judge.isTouched({ kind: 'table', name });
  return {
    ...state,
    tables: state.tables.map((table) =>
      isAside(table) ? (expected.tables.find(({ name }) => name === table.name) ?? table) : table,
    ),
    records: state.records.filter(({ topic }) => usual.includes(topic)),
  };
}

function judged(
  { goal, feed, poison, expected, before, lastHitAt }: Poisoned,
  state: State,
): Fate | UnconfirmedFinding {
  const { harness, reference } = goal;
  const { judge } = reference;
  const differences = judge.compare(expected, state);
  const inboxes = judge.roles.tablesOf('inbox');
  const isInInbox = ({ place }: Difference) => place.kind === 'table' && inboxes.includes(place.name);
  // The rejected record may have written other tables first, so only the table of the rejected write shows what
  // happened to the other records.
  const isOfOthers = (each: Difference) =>
    !isInInbox(each) && (poison.kind === 'garbage' || tablesNamed(poison.shape, [each.place.name]).length > 0);
  const changed = differences.filter((each) => each.kind === 'changed' && isOfOthers(each));
  const way =
    changed.length > 0 ? judge.diagnose({ before, expected, found: withoutParked(judge, state, expected) }).name : null;
  const missing = differences.filter(({ kind, count }) => kind === 'missing' && count.found < count.expected);
  const copies = differences.filter((each) => each.kind === 'extra' && each.isCopy && isOfOthers(each));
  const candidate = (diagnosis: Diagnosis, shown: readonly Difference[]): UnconfirmedFinding => {
    const finding = { ...findingOf(goal, before, state, false), diagnosis, differences: shown, mayIgnore: [] };
    return { finding, state, hasWaited: true, mayBeUndone: false };
  };
  if (copies.length > 0 || (way === 'doubled' && poison.kind === 'refusal'))
    return candidate({ name: 'doubled' }, [...copies, ...changed]);
  const lacksWork = missing.length > 0 || way === 'lost';
  // Lag alone is unreliable: offsets may be committed ahead of the work, or stored elsewhere so that the group always
  // lags.
  const isWaiting = lastHitAt() > harness.journal.activeAt + goal.stall || harness.journal.kafka.lags().length > 0;
  if (harness.crashLoop() || goal.lags().length > 0 || (lacksWork && isWaiting)) return { name: 'blocks' };
  const kept = differences.filter((each) => each.kind === 'extra' || (each.kind === 'changed' && isInInbox(each)));
  if (!lacksWork) {
    const hasIt = ({ item }: Difference) => item.some(([, text]) => text?.includes(garbage.value));
    const place = (kept.find((each) => !judge.isTouched(each.place)) ?? kept.find(isInInbox) ?? kept.find(hasIt))
      ?.place;
    return place ? { name: 'parks', place } : { name: 'drops' };
  }
  const others = feed.inputs.filter((input) => poison.kind === 'garbage' || input !== poison.input);
  const values = others
    .flatMap((input) => ownValuesOf(harness.service, input))
    .filter((each) => Number.isNaN(Number(each)));
  const forms = values.flatMap((value) => [value, Buffer.from(value).toString('hex')]);
  const holder = kept.find(({ item }) => item.some(([, text]) => forms.some((value) => text?.includes(value))));
  if (kept.some((each) => each.kind === 'changed') || (holder && isInInbox(holder))) return { name: 'blocks' };
  return candidate(holder ? { name: 'parked', place: holder.place } : { name: 'lost' }, [...missing, ...changed]);
}
