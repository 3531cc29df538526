// Selects pairs of inputs to race, based on what they read and write in the baseline.

import { inputKindKey, isRequest, mustKeepOrder } from '../../model/inputs.ts';
import type { FaultPoint, SideEffectFault } from '../../model/schedule.ts';
import { sideEffectKey } from '../../model/side-effect.ts';
import { interleaves, type TransactionFootprint, transactionFootprints } from '../../plan/footprint.ts';
import type { PlanningContext, ScheduleDraft } from '../../plan/planning.ts';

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
  const planRace = ({ held, other }: Omit<RacePair, 'conflict'>, instances: 1 | 2): ScheduleDraft<SideEffectFault> => {
    const inputs = [held.input, other];
    return {
      workload: {
        way: 'race',
        inputs,
        copies: instances,
        interleaves: held.input !== other && interleaves(baseline, inputs),
      },
      faults: [{ kind: 'delay', faultPoint: held }],
    };
  };
  const maxInstances = canAddInstance ? 2 : 1;
  const pairRaces = findRacePairs(planning).flatMap((pair, index) => {
    // A consumer handles records sequentially, so records race only across two instances. Requests are tested on one
    // instance, where they share memory, and on two, where an in-memory lock does not help.
    const areRecords = [pair.held.input, pair.other].every((input) => service.input[input]?.kind === 'send');
    if (areRecords || !canAddInstance) return planRace(pair, maxInstances);
    return index === 0 || pair.conflict === 'row' ? [planRace(pair, 1), planRace(pair, 2)] : planRace(pair, 1);
  });
  const kinds = service.input.map(inputKindKey);
  const repeatRaces = service.input.flatMap((input, index) => {
    const isFirst = isRequest(input) && input.idempotent && kinds.indexOf(inputKindKey(input)) === index;
    const [held] = isFirst ? commitFaultPoints(planning, index) : [];
    return held ? planRace({ held, other: index }, maxInstances) : [];
  });
  // A worker that is finishing one input may miss the wake-up signal for the next.
  const firstInputPoints = planning.faultPoints.byInput[0] ?? [];
  const lastFaultPoint = firstInputPoints.length > 1 ? firstInputPoints.at(-1)?.faultPoint : undefined;
  const secondInput = service.input[1];
  const hasFollowUp = lastFaultPoint && secondInput && !secondInput.savedValueNames;
  return [
    ...pairRaces,
    ...repeatRaces.slice(0, raceLimits.pairs),
    ...(hasFollowUp ? [planRace({ held: lastFaultPoint, other: 1 }, 1)] : []),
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
    .flatMap(({ faultPoint: { change } }) => (change.kind === 'commit' ? change.writes : []));
  const isInsertOnly = (name: string) => writes.every(({ table, kind }) => table !== name || kind === 'insert');
  const isRaced = findRacePairs(planning).some(({ conflict }) => conflict !== 'row');
  // A replication slot delivers rows in commit order, so it cannot skip one.
  return isRaced || baseline.subscriptions.slots.length > 0
    ? []
    : baseline.checker.roles.tablesWithRole('outbox').filter(isInsertOnly);
}

function commitFaultPoints({ faultPoints }: PlanningContext, input: number): FaultPoint[] {
  return (faultPoints.byInput[input] ?? []).flatMap(({ faultPoint }) =>
    faultPoint.change.kind === 'commit' ? faultPoint : [],
  );
}

const isReversed = ({ held, other }: RacePair): boolean => held.input > other;
const inputDistance = ({ held, other }: RacePair): number => Math.abs(other - held.input);

/** Picks the inputs to race: one pair for each combination of conflict kind and input kinds. */
function findRacePairs(planning: PlanningContext): RacePair[] {
  const { service, baseline } = planning;
  const inputs = [...service.input.keys()].slice(0, raceLimits.inputs);
  const footprints = inputs.map((input) => transactionFootprints(baseline, input));
  const canRace = (one: number, other: number) => {
    if (mustKeepOrder(service, one, other)) return false;
    // Two inputs of the same kind race only in their original order.
    if (one >= other && inputKindKey(service.input[one]) === inputKindKey(service.input[other])) return false;
    // Inputs between the two are sent before the race, so they must not depend on either.
    const hasDependentBetween = (input: number) =>
      inputs.slice(input + 1, Math.max(one, other)).some((later) => mustKeepOrder(service, input, later));
    return !hasDependentBetween(one) && !hasDependentBetween(other);
  };
  const allPairs = inputs.flatMap((one) =>
    inputs.flatMap((other) => (canRace(one, other) ? findConflicts(planning, one, other, footprints) : [])),
  );
  const compareRank = (one: RacePair, other: RacePair) =>
    conflicts.indexOf(one.conflict) - conflicts.indexOf(other.conflict) ||
    Number(isReversed(one)) - Number(isReversed(other)) ||
    inputDistance(one) - inputDistance(other);
  const pairKey = ({ held, other }: RacePair) =>
    `${inputKindKey(service.input[held.input])} ${inputKindKey(service.input[other])}`;
  const rankedPairs = allPairs.sort(compareRank);
  const pairKeys = rankedPairs.map((pair) => `${pairKey(pair)} ${pair.conflict}`);
  const isFirstWithKey = (index: number) => pairKeys.indexOf(pairKeys[index] ?? '') === index;
  return rankedPairs.filter((_, index) => isFirstWithKey(index)).slice(0, raceLimits.pairs);
}

/** Returns the highest-ranked conflict with input `other` for each COMMIT of input `one`. */
function findConflicts(
  planning: PlanningContext,
  one: number,
  other: number,
  footprints: readonly (readonly TransactionFootprint[])[],
): RacePair[] {
  const ownTransactions = footprints[one] ?? [];
  const otherTransactions = footprints[other] ?? [];
  const findOverlap = (ownAccess: 'rows' | 'writes' | 'reads', otherAccess: typeof ownAccess) =>
    ownTransactions.find((footprint) =>
      otherTransactions.some((transaction) =>
        footprint[ownAccess].some((name) => transaction[otherAccess].includes(name)),
      ),
    );
  const outboxes = planning.baseline.checker.roles.tablesWithRole('outbox');
  const addsRow = ({ change }: FaultPoint) =>
    change.kind === 'commit' && change.writes.some(({ table, kind }) => kind === 'insert' && outboxes.includes(table));
  const commits = commitFaultPoints(planning, one);
  const faultPointFor = (footprint: TransactionFootprint | undefined) =>
    footprint && commits.find(({ change }) => sideEffectKey(change) === sideEffectKey(footprint.effect));
  const faultPointByConflict = {
    row: faultPointFor(findOverlap('rows', 'rows')),
    table: faultPointFor(findOverlap('writes', 'reads') ?? findOverlap('reads', 'writes')),
    outbox: commitFaultPoints(planning, other).some(addsRow) ? commits.find(addsRow) : undefined,
  };
  return conflicts.flatMap((conflict) => {
    const held = faultPointByConflict[conflict];
    if (!held) return [];
    const highestConflict = conflicts.find((candidate) => faultPointByConflict[candidate] === held);
    return highestConflict === conflict ? { held, other, conflict } : [];
  });
}
