import * as fc from 'fast-check';
import { compoundStatements } from './compound.ts';
import {
  deferrals,
  jobs,
  markers,
  others,
  relays,
  rows,
  savepoints,
  sessionLocks,
  skews,
  takers,
} from './statements.ts';

/** One statement of one session. */
interface Step {
  /** Starts at 0. */
  readonly session: number;
  readonly text: string;
}

export type Schedule = readonly Step[];

/** The statements of each session, in order. */
export type Workload = readonly (readonly string[])[];

const repeatableRead = 'BEGIN ISOLATION LEVEL REPEATABLE READ';
const serializable = 'BEGIN ISOLATION LEVEL SERIALIZABLE';
const readOnly = [`${serializable} READ ONLY`, `${serializable} READ ONLY DEFERRABLE`];

/** The BEGIN statements that the transactions of one workload choose from. */
const anyLevels = fc.constantFrom(
  ['BEGIN'],
  ['BEGIN'],
  [repeatableRead],
  [serializable],
  ['BEGIN', 'BEGIN ISOLATION LEVEL READ UNCOMMITTED', repeatableRead, serializable, serializable, ...readOnly],
);
const mostlySerializable = fc.constantFrom([serializable], [...Array(6).fill(serializable), ...readOnly, 'BEGIN']);

/** An index into a list that is drawn once for the whole workload. */
const choice = fc.nat({ max: 1259 });

/** A transaction, or a statement outside one. */
const unit = fc.record({
  begin: fc.oneof({ weight: 9, arbitrary: choice }, { weight: 2, arbitrary: fc.constant(null) }),
  body: fc.array(fc.oneof({ weight: 8, arbitrary: choice }, { weight: 1, arbitrary: fc.oneof(...savepoints) }), {
    minLength: 1,
    maxLength: 4,
    size: 'max',
  }),
  end: fc.constantFrom('COMMIT', 'COMMIT', 'COMMIT', 'ROLLBACK'),
});

/** Two or three sessions. They have few statements to choose from, so that they collide. */
function workloadsOf(statement: fc.Arbitrary<string>, levels: fc.Arbitrary<readonly string[]> = anyLevels) {
  const twoOrThree = { minLength: 2, maxLength: 3, size: 'max' } as const;
  const pool = fc.array(statement, { minLength: 1, maxLength: 5, size: 'max' });
  const sessions = fc.array(fc.array(unit, twoOrThree), twoOrThree);
  return fc.tuple(pool, levels, sessions).map(([statements, begins, drawn]): Workload => {
    const pick = (texts: readonly string[], index: number) => texts[index % texts.length] ?? '';
    return drawn.map((units) =>
      units.flatMap(({ begin, body, end }) => {
        const texts = body.map((item) => (typeof item === 'number' ? pick(statements, item) : item));
        return begin === null ? texts.slice(0, 1) : [pick(begins, begin), ...texts, end];
      }),
    );
  });
}

/** The workloads that need no function or trigger. Most use only a few tables. */
const plainGroups = [
  ...[markers, rows, relays, jobs, takers, deferrals].map((forms) => workloadsOf(fc.oneof(...forms))),
  workloadsOf(fc.oneof(...skews), mostlySerializable),
  workloadsOf(fc.oneof(...sessionLocks, ...takers)),
  workloadsOf(fc.oneof(...markers, ...rows, ...relays, ...others)),
];
const compoundGroup = workloadsOf(fc.constantFrom(...compoundStatements(1, 2), ...compoundStatements(2, 1)));

export const plainWorkloads: fc.Arbitrary<Workload> = fc.noBias(fc.oneof(...plainGroups));
export const workloads: fc.Arbitrary<Workload> = fc.noBias(fc.oneof(...plainGroups, compoundGroup));

const fewestSteps = 3;
const mostSteps = 18;
const turnsOf = (minLength: number) => fc.array(fc.nat({ max: 5 }), { minLength, maxLength: mostSteps, size: 'max' });

/** Which session runs next, for each turn. */
export const turns = fc.noBias(fc.oneof(turnsOf(fewestSteps), turnsOf(mostSteps)));

export function interleave(workload: Workload, order: readonly number[]): Schedule {
  const left = workload.map((statements) => [...statements]);
  return order.flatMap((turn) => {
    const session = turn % left.length;
    const text = left[session]?.shift();
    return text === undefined ? [] : [{ session, text }];
  });
}

export const schedules: fc.Arbitrary<Schedule> = fc
  .tuple(workloads, turns)
  .map(([workload, order]) => interleave(workload, order));
