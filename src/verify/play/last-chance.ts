import type { Difference } from '../judge/difference.js';
import type { Finding, Stuck } from '../result.js';
import { hasOnlyOurState } from '../service-file/outside-state.js';
import type { State } from '../state.js';
import { repeatedErrors } from '../timing.js';
import type { Order } from './control-run.js';
import type { Arrival, Goal } from './goal.js';

/** A persistent difference. It becomes a finding when a confirmation run reproduces it. */
export interface UnconfirmedFinding {
  readonly finding: Finding;
  readonly state: State;
  /** True if the full recovery timeout elapsed. False if the wait was skipped because nothing could be pending. */
  readonly hasWaited: boolean;
  /** Whether the input is a request that failed. */
  readonly mayBeUndone: boolean;
  /** Set if the run ended early because it first needs control runs with these input orders. */
  readonly asksFor?: readonly Order[];
}

export interface Waiting {
  /**
   * The signatures of differences after which the service sent no SQL for a full recovery timeout. Later runs skip the
   * wait for them.
   */
  readonly silent: Set<string>;
  /** Call this when the long wait starts. `end()` returns its current deadline. */
  rests(end: () => number): void;
}

/** Activity extends the wait for recovery, but by at most this many recovery timeouts. */
export const mostPatiences = 3;

/** Returns a key that is equal for findings with the same diagnosis, places and fields. */
export function signatureOf({ diagnosis, differences }: Finding): string {
  const shapeOf = (each: Difference) =>
    JSON.stringify([each.place, each.kind, each.kind === 'changed' && each.fields.map(({ field }) => field)]);
  const name = diagnosis.name === 'stuck' ? diagnosis.how : diagnosis;
  return JSON.stringify([name, [...new Set(differences.map(shapeOf))].sort()]);
}

/** Waits up to the recovery timeout for a stalled service to recover without a restart. */
export async function outwait(goal: Goal, waiting: Waiting): Promise<Arrival> {
  const { harness, reference } = goal;
  const { patience } = harness.service;
  const latest = harness.now + mostPatiences * patience;
  const end = () => Math.min(harness.journal.activeAt, latest) + patience;
  waiting.rests(end);
  for (; harness.now < end(); await harness.pause(250))
    if ((await goal.match()) !== 'stalled') return goal.reach(reference.quietTime);
  return 'stalled';
}

/**
 * Reports duplicated work immediately, because waiting cannot undo it. An extra inbox or outbox row does not count,
 * because it may still be deleted.
 */
export async function doubledWork(goal: Goal, before: State): Promise<UnconfirmedFinding | null> {
  const { harness, reference, mayBeUndone } = goal;
  const state = await harness.state();
  const finding = findingOf(goal, before, state, false);
  const { diagnosis, differences } = finding;
  const ofMessages = reference.judge.roles.tablesOf('inbox', 'outbox', 'unsent-outbox');
  const isFinal =
    diagnosis.name === 'doubled' &&
    differences.every(({ kind }) => kind !== 'missing') &&
    differences.some(({ place }) => place.kind !== 'table' || !ofMessages.includes(place.name));
  return isFinal && (await goal.match()) === 'stalled' ? { finding, state, hasWaited: false, mayBeUndone } : null;
}

/** Restarts a stalled service, and waits up to the recovery timeout so that its leases and backoffs can expire. */
export async function lastChance(
  goal: Goal,
  before: State,
  waiting: Waiting,
  onPatience: (candidate: UnconfirmedFinding) => void,
): Promise<Exclude<Arrival, 'stalled'> | UnconfirmedFinding> {
  const { harness, reference, mayBeUndone } = goal;
  const { journal, service } = harness;
  await harness.restart('stopped');
  const restartedAt = harness.now;
  const end = () =>
    Math.min(journal.activeAt, restartedAt + service.startTimeout + mostPatiences * service.patience) +
    service.patience;
  let restingSince: number | null = null;
  for (; ; await harness.pause(restingSince === null ? 0 : 250)) {
    const arrival =
      restingSince !== null && (await goal.match()) === 'stalled' ? 'stalled' : await goal.reach(reference.quietTime);
    if (arrival !== 'stalled') return arrival;
    const [state, match, notReady] = [await harness.state(), await goal.match(), await harness.notReady()];
    const isIdle = !notReady && !harness.crashLoop() && journal.idleFor >= goal.stall;
    const isOver =
      harness.now >= end() && (!notReady || harness.crashLoop() !== null || journal.idleFor > service.startTimeout);
    // A consumer may skip a duplicate without a commit. The next record's commit covers it.
    if (match !== 'stalled' && isIdle && journal.sqlErrors < (isOver ? repeatedErrors : 1)) return match;
    const finding = findingOf(goal, before, state, notReady !== null);
    const isKnown = () => waiting.silent.has(signatureOf(finding)) || holdsNoWork(goal, before, state);
    if (isIdle && goal.lags().length === 0 && isKnown()) return { finding, state, hasWaited: false, mayBeUndone };
    if (isOver) {
      const isSilent = journal.statementsAbout(state.tables).every(({ last }) => last < (restingSince ?? 0));
      if (isSilent) waiting.silent.add(signatureOf(finding));
      return { finding, state, hasWaited: true, mayBeUndone };
    }
    if (restingSince === null && match === 'stalled') onPatience({ finding, state, hasWaited: false, mayBeUndone });
    if (restingSince === null) waiting.rests(end);
    restingSince ??= harness.now;
  }
}

/**
 * After a restart with every record committed, pending work can only be in the tables. So there is none if they equal a
 * baseline checkpoint. This does not hold if the service may keep work or leases elsewhere, such as in Redis.
 */
function holdsNoWork({ harness, reference, after }: Goal, before: State, state: State): boolean {
  const equals = (clean: State) => reference.judge.hasSameRows(clean, state);
  const isInTables = hasOnlyOurState(harness.service) && harness.journal.slots.lags().length === 0;
  return isInTables && (equals(after.state) || equals(before));
}

export function findingOf(goal: Goal, before: State, found: State, isDown: boolean): Finding {
  const { harness, reference, input } = goal;
  const [expected, differences] = [goal.after.state, ...goal.otherEnds]
    .map((end) => [end, reference.judge.compare(end, found)] as const)
    .reduce((closest, each) => (each[1].length < closest[1].length ? each : closest));
  const named = differences.length > 0 ? reference.judge.diagnose({ before, expected, found }) : null;
  const [exit, [lag]] = [harness.crashLoop(), goal.lags()];
  let stuck: Stuck | null = null;
  if (exit) stuck = { name: 'stuck', how: 'crash-loop', process: exit.process };
  else if (isDown) stuck = { name: 'stuck', how: 'no-start' };
  else if (lag?.isOfSlot) stuck = { name: 'stuck', how: 'slot', source: lag.topic, transactions: lag.records };
  else if (lag) stuck = { name: 'stuck', how: 'lag', group: lag.group, topic: lag.topic, records: lag.records };
  // Missing work may just be a symptom of being stuck, so `stuck` takes precedence. Duplicated work is permanent, so it
  // takes precedence over `stuck`.
  const plain = (named?.name === 'doubled' ? named : (stuck ?? named)) ?? { name: 'different' };
  const { startsAtLatest, hasReadAborted } = harness.journal.kafka;
  const isPhantom = hasReadAborted && (plain.name === 'doubled' || plain.name === 'different');
  const diagnosis: Finding['diagnosis'] = isPhantom ? { name: 'half-done', event: 'phantom' } : plain;
  const mayIgnore = stuck ? [] : reference.judge.mayIgnore(expected, found);
  const news = harness.journal.news.beside(reference.plays.flatMap(({ wholeLog }) => wholeLog));
  return { diagnosis, input, differences, startsAtLatest, hasReadAborted, mayIgnore, log: harness.log(), news };
}
