// Selects pairs of inputs to race, based on what they read and write in the baseline.

import { keyOf } from '../change.js';
import { isRequest, keepOrder, kindOf } from '../inputs.js';
import type { Site } from '../schedule.js';
import { interleaves, type Step, stepsOf } from './footprint.js';
import type { Plan, Planning } from './planning.js';

const most = { inputs: 20, pairs: 4 };

/**
 * The conflict kinds, most likely to reveal a bug first: both inputs change the same row, one writes a table that the
 * other reads, or both insert into an outbox.
 */
const conflicts = ['row', 'table', 'outbox'] as const;

interface Pair {
  /** The COMMIT to hold. Its input is sent first. */
  readonly held: Site;
  readonly other: number;
  readonly conflict: (typeof conflicts)[number];
}

export function racePlans(planning: Planning): Plan[] {
  const { service, reference, mayCopy } = planning;
  const planOf = ({ held, other }: Omit<Pair, 'conflict'>, copies: 1 | 2): Plan => {
    const inputs = [held.input, other];
    return {
      feed: { way: 'race', inputs, copies, interleaves: held.input !== other && interleaves(reference, inputs) },
      faults: [{ kind: 'delay', site: held }],
    };
  };
  const widest = mayCopy ? 2 : 1;
  const ofPairs = pairsOf(planning).flatMap((pair, at) => {
    // A consumer handles records sequentially, so records race only across two instances. Requests are tested on one
    // instance, where they share memory, and on two, where an in-memory lock does not help.
    const areRecords = [pair.held.input, pair.other].every((input) => service.input[input]?.kind === 'send');
    if (areRecords || !mayCopy) return planOf(pair, widest);
    return at === 0 || pair.conflict === 'row' ? [planOf(pair, 1), planOf(pair, 2)] : planOf(pair, 1);
  });
  const kinds = service.input.map(kindOf);
  const ofRepeats = service.input.flatMap((input, index) => {
    const isFirst = isRequest(input) && input.idempotent && kinds.indexOf(kindOf(input)) === index;
    const [held] = isFirst ? commitsOf(planning, index) : [];
    return held ? planOf({ held, other: index }, widest) : [];
  });
  // A worker that is finishing one input may miss the wake-up signal for the next.
  const last = service.input.length > 1 ? planning.sites.byInput[0]?.at(-1)?.site : undefined;
  const hasFollowUp = last && !service.input[1]?.uses && (planning.sites.byInput[0]?.length ?? 0) > 1;
  return [...ofPairs, ...ofRepeats.slice(0, most.pairs), ...(hasFollowUp ? [planOf({ held: last, other: 1 }, 1)] : [])];
}

/**
 * Returns the outboxes whose relay marks no rows, if no planned race inserts into them. Such a relay may skip a row
 * that commits late.
 */
export function unracedOutboxes(planning: Planning): string[] {
  const { reference, sites } = planning;
  const writes = sites.byInput
    .flat()
    .flatMap(({ site: { change } }) => (change.kind === 'commit' ? change.writes : []));
  const isTailed = (name: string) => writes.every(({ table, kind }) => table !== name || kind === 'insert');
  const isRaced = pairsOf(planning).some(({ conflict }) => conflict !== 'row');
  // A replication slot delivers rows in commit order, so it cannot skip one.
  return isRaced || reference.subscriptions.slots.length > 0
    ? []
    : reference.judge.roles.tablesOf('outbox').filter(isTailed);
}

function commitsOf({ sites }: Planning, input: number): Site[] {
  return (sites.byInput[input] ?? []).flatMap(({ site }) => (site.change.kind === 'commit' ? site : []));
}

/** One pair for each kind of conflict between two kinds of input. */
function pairsOf(planning: Planning): Pair[] {
  const { service, reference } = planning;
  const inputs = [...service.input.keys()].slice(0, most.inputs);
  const steps = inputs.map((input) => stepsOf(reference, input));
  const isPair = (one: number, other: number) =>
    !keepOrder(service, one, other) &&
    (one < other || kindOf(service.input[one]) !== kindOf(service.input[other])) &&
    // Inputs between the two are sent before the race, so they must not depend on either.
    [one, other].every(
      (each) => !inputs.slice(each + 1, Math.max(one, other)).some((later) => keepOrder(service, each, later)),
    );
  const all = inputs.flatMap((one) =>
    inputs.flatMap((other) => (isPair(one, other) ? conflictsOf(planning, one, other, steps) : [])),
  );
  const rankOf = ({ held, other, conflict }: Pair) =>
    conflicts.indexOf(conflict) * 2 * most.inputs +
    (held.input > other ? most.inputs : 0) +
    Math.abs(other - held.input);
  const shapeOf = ({ held, other }: Pair) => `${kindOf(service.input[held.input])} ${kindOf(service.input[other])}`;
  const ranked = all.sort((one, other) => rankOf(one) - rankOf(other));
  const shapes = ranked.map((pair) => `${shapeOf(pair)} ${pair.conflict}`);
  return ranked.filter((_, at) => shapes.indexOf(shapes[at] ?? '') === at).slice(0, most.pairs);
}

/** Returns the highest-ranked conflict with input `other` for each COMMIT of input `one`. */
function conflictsOf(planning: Planning, one: number, other: number, steps: readonly (readonly Step[])[]): Pair[] {
  const [ours = [], theirs = []] = [steps[one], steps[other]];
  const meets = (mine: 'rows' | 'writes' | 'reads', yours: typeof mine) =>
    ours.find((step) => theirs.some((each) => step[mine].some((name) => each[yours].includes(name))));
  const outboxes = planning.reference.judge.roles.tablesOf('outbox');
  const addsRow = ({ change }: Site) =>
    change.kind === 'commit' && change.writes.some(({ table, kind }) => kind === 'insert' && outboxes.includes(table));
  const commits = commitsOf(planning, one);
  const siteOf = (step: Step | undefined) => step && commits.find(({ change }) => keyOf(change) === keyOf(step.change));
  const found = {
    row: siteOf(meets('rows', 'rows')),
    table: siteOf(meets('writes', 'reads') ?? meets('reads', 'writes')),
    outbox: commitsOf(planning, other).some(addsRow) ? commits.find(addsRow) : undefined,
  };
  return conflicts.flatMap((conflict) => {
    const held = found[conflict];
    return held && conflicts.find((each) => found[each] === held) === conflict ? { held, other, conflict } : [];
  });
}
