// Selects pairs of inputs to race, based on what they read and write in the baseline.

import { inputKindKey, isRequest, mustKeepOrder } from '../model/inputs.js';
import type { FaultPoint, SideEffectFault } from '../model/schedule.js';
import { sideEffectKey } from '../model/side-effect.js';
import { interleaves, type TransactionFootprint, transactionFootprints } from './footprint.js';
import type { PlanningContext, ScheduleDraft } from './planning.js';

const raceLimits = { inputs: 20, pairs: 4 };

/**
 * The conflict kinds, most likely to reveal a bug first: both inputs change the same row, one writes a table that the
 * other reads, or both insert into an outbox.
 */
const conflicts = ['row', 'table', 'outbox'] as const;

interface RacePair {
  /** The COMMIT to hold. Its input is sent first. */
  readonly held: FaultPoint;
  readonly other: number;
  readonly conflict: (typeof conflicts)[number];
}

export function planRaces(planning: PlanningContext): ScheduleDraft<SideEffectFault>[] {
  const { service, baseline, canAddInstance } = planning;
  const planRace = ({ held, other }: Omit<RacePair, 'conflict'>, copies: 1 | 2): ScheduleDraft<SideEffectFault> => {
    const inputs = [held.input, other];
    return {
      feed: { way: 'race', inputs, copies, interleaves: held.input !== other && interleaves(baseline, inputs) },
      faults: [{ kind: 'delay', site: held }],
    };
  };
  const maxInstances = canAddInstance ? 2 : 1;
  const pairRaces = findRacePairs(planning).flatMap((pair, at) => {
    // A consumer handles records sequentially, so records race only across two instances. Requests are tested on one
    // instance, where they share memory, and on two, where an in-memory lock does not help.
    const areRecords = [pair.held.input, pair.other].every((input) => service.input[input]?.kind === 'send');
    if (areRecords || !canAddInstance) return planRace(pair, maxInstances);
    return at === 0 || pair.conflict === 'row' ? [planRace(pair, 1), planRace(pair, 2)] : planRace(pair, 1);
  });
  const kinds = service.input.map(inputKindKey);
  const repeatRaces = service.input.flatMap((input, index) => {
    const isFirst = isRequest(input) && input.idempotent && kinds.indexOf(inputKindKey(input)) === index;
    const [held] = isFirst ? commitFaultPoints(planning, index) : [];
    return held ? planRace({ held, other: index }, maxInstances) : [];
  });
  // A worker that is finishing one input may miss the wake-up signal for the next.
  const last = service.input.length > 1 ? planning.faultPoints.byInput[0]?.at(-1)?.site : undefined;
  const hasFollowUp = last && !service.input[1]?.uses && (planning.faultPoints.byInput[0]?.length ?? 0) > 1;
  return [
    ...pairRaces,
    ...repeatRaces.slice(0, raceLimits.pairs),
    ...(hasFollowUp ? [planRace({ held: last, other: 1 }, 1)] : []),
  ];
}

/**
 * Returns the outboxes whose relay marks no rows, if no planned race inserts into them. Such a relay may skip a row
 * that commits late.
 */
export function unracedOutboxes(planning: PlanningContext): string[] {
  const { baseline, faultPoints } = planning;
  const writes = faultPoints.byInput
    .flat()
    .flatMap(({ site: { change } }) => (change.kind === 'commit' ? change.writes : []));
  const isTailed = (name: string) => writes.every(({ table, kind }) => table !== name || kind === 'insert');
  const isRaced = findRacePairs(planning).some(({ conflict }) => conflict !== 'row');
  // A replication slot delivers rows in commit order, so it cannot skip one.
  return isRaced || baseline.subscriptions.slots.length > 0
    ? []
    : baseline.checker.roles.tablesWithRole('outbox').filter(isTailed);
}

function commitFaultPoints({ faultPoints }: PlanningContext, input: number): FaultPoint[] {
  return (faultPoints.byInput[input] ?? []).flatMap(({ site }) => (site.change.kind === 'commit' ? site : []));
}

/** Picks the inputs to race: one pair for each combination of conflict kind and input kinds. */
function findRacePairs(planning: PlanningContext): RacePair[] {
  const { service, baseline } = planning;
  const inputs = [...service.input.keys()].slice(0, raceLimits.inputs);
  const steps = inputs.map((input) => transactionFootprints(baseline, input));
  const isPair = (one: number, other: number) =>
    !mustKeepOrder(service, one, other) &&
    (one < other || inputKindKey(service.input[one]) !== inputKindKey(service.input[other])) &&
    // Inputs between the two are sent before the race, so they must not depend on either.
    [one, other].every(
      (position) =>
        !inputs.slice(position + 1, Math.max(one, other)).some((later) => mustKeepOrder(service, position, later)),
    );
  const all = inputs.flatMap((one) =>
    inputs.flatMap((other) => (isPair(one, other) ? findConflicts(planning, one, other, steps) : [])),
  );
  const rankOf = ({ held, other, conflict }: RacePair) =>
    conflicts.indexOf(conflict) * 2 * raceLimits.inputs +
    (held.input > other ? raceLimits.inputs : 0) +
    Math.abs(other - held.input);
  const pairKey = ({ held, other }: RacePair) =>
    `${inputKindKey(service.input[held.input])} ${inputKindKey(service.input[other])}`;
  const ranked = all.sort((one, other) => rankOf(one) - rankOf(other));
  const pairKeys = ranked.map((pair) => `${pairKey(pair)} ${pair.conflict}`);
  return ranked.filter((_, at) => pairKeys.indexOf(pairKeys[at] ?? '') === at).slice(0, raceLimits.pairs);
}

/** Returns the highest-ranked conflict with input `other` for each COMMIT of input `one`. */
function findConflicts(
  planning: PlanningContext,
  one: number,
  other: number,
  steps: readonly (readonly TransactionFootprint[])[],
): RacePair[] {
  const ours = steps[one] ?? [];
  const theirs = steps[other] ?? [];
  const findOverlap = (ownAccess: 'rows' | 'writes' | 'reads', otherAccess: typeof ownAccess) =>
    ours.find((step) =>
      theirs.some((transaction) => step[ownAccess].some((name) => transaction[otherAccess].includes(name))),
    );
  const outboxes = planning.baseline.checker.roles.tablesWithRole('outbox');
  const addsRow = ({ change }: FaultPoint) =>
    change.kind === 'commit' && change.writes.some(({ table, kind }) => kind === 'insert' && outboxes.includes(table));
  const commits = commitFaultPoints(planning, one);
  const faultPointFor = (step: TransactionFootprint | undefined) =>
    step && commits.find(({ change }) => sideEffectKey(change) === sideEffectKey(step.change));
  const found = {
    row: faultPointFor(findOverlap('rows', 'rows')),
    table: faultPointFor(findOverlap('writes', 'reads') ?? findOverlap('reads', 'writes')),
    outbox: commitFaultPoints(planning, other).some(addsRow) ? commits.find(addsRow) : undefined,
  };
  return conflicts.flatMap((conflict) => {
    const held = found[conflict];
    return held && conflicts.find((candidate) => found[candidate] === held) === conflict
      ? { held, other, conflict }
      : [];
  });
}
