import { expect, test } from 'vitest';
import type { Baseline } from '../../../src/verify/baseline/baseline.ts';
import { errorKind } from '../../../src/verify/kinds/error.ts';
import { statementKind } from '../../../src/verify/kinds/statement/statement.ts';
import type { Schedule } from '../../../src/verify/model/schedule.ts';
import { findEssentialErrors } from '../../../src/verify/plan/essential-errors.ts';
import { findFaultPoints } from '../../../src/verify/plan/fault-points.ts';
import type { PlanningContext } from '../../../src/verify/plan/planning.ts';
import { selectQuickSchedules } from '../../../src/verify/plan/quick.ts';
import { record, shop } from '../../support/verify/shop.ts';

/** Records steps such as `fetch TOPIC`, `insert TABLE` and `ack GROUP TOPIC` as the journal does. */
function createCheckpoint(steps: string, offset: number) {
  const sideEffects: object[] = [];
  const statements = new Map<string, object>();
  const offsets = new Map<string, number>();
  let writes: object[] | null = null;
  const addEffect = (effect: object) =>
    sideEffects.push({ effect, followsFetch: offsets.size > 0, fetchedOffsets: new Map(offsets) });
  for (const shape of steps.split(', ')) {
    const [verb = '', name, topic] = shape.split(' ');
    const kind = { begin: 'begin', select: 'read', insert: 'write' }[verb];
    const position = { writesBefore: writes?.length ?? null, sideEffectsBefore: sideEffects.length };
    if (kind && !statements.has(shape)) statements.set(shape, { kind, shape, text: shape, ...position });
    if (verb === 'fetch') offsets.set(`${name} 0`, offset);
    else if (verb === 'ack') addEffect({ kind: 'offset-commit', group: name, topic });
    else if (verb === 'produce') addEffect({ kind: verb, topic: name });
    else if (verb === 'begin') writes = [];
    else if (verb === 'insert' && writes) writes.push({ table: name, kind: verb });
    else if (verb !== 'select') {
      addEffect({ kind: 'commit', writes: writes ?? [{ table: name, kind: verb }] });
      writes = null;
    }
  }
  return { sideEffects, statements: [...statements.values()] };
}

function selectErrors(steps: string, topics = ['t', 't']): Schedule[] {
  const service = shop('right', { input: topics.map((topic) => ({ ...record('e1', 1), topic })) });
  const checkpoints = [{ sideEffects: [] }, ...topics.map((_, offset) => createCheckpoint(steps, offset))];
  const run = { checkpoints, end: { tables: ['x', 'y', 'inbox', 'outbox'].map((name) => ({ name })) } };
  const baseline = {
    runs: [run, run],
    idleWrites: [],
    subscriptions: { readers: [] },
    checker: { roles: { tablesWithRole: () => ['outbox'], outboxTargets: () => [] } },
  } as unknown as Baseline;
  const planning = { service, baseline, faultPoints: findFaultPoints(service, baseline) } as PlanningContext;
  const plan = [...errorKind.plan(planning), ...statementKind.plan(planning)];
  const errors = [...new Set(findEssentialErrors(plan, planning))];
  expect(selectQuickSchedules(plan, planning)).toEqual(expect.arrayContaining(errors));
  return errors;
}

const describeError = ({ id, faults: [fault] }: Schedule) =>
  fault?.kind === 'statement' ? `${fault.trouble} at ${fault.shape}` : id;

test.each([
  ['a transaction', 'fetch t, begin, select x, insert x, commit, ack g t', ['deadlock at insert x']],
  ['a write in autocommit mode', 'fetch t, select x, insert x, ack g t', ['1d']],
  ['a consumer that only reads', 'fetch t, select outbox, select x, produce u, ack g t', ['timeout at select x']],
  ['a consumer that sends first', 'fetch t, produce u, begin, insert x, commit, ack g t', ['deadlock at insert x']],
  ['a consumer without SQL', 'begin, insert x, commit, produce t, fetch t, produce u, ack g t', []],
  [
    'a consumer that shares a statement with its producer',
    'begin, insert x, commit, produce t, fetch t, begin, insert y, insert x, commit, ack g t',
    ['deadlock at insert y'],
  ],
  [
    'two groups with one inbox',
    'fetch t, begin, insert x, insert inbox, commit, ack g t, begin, insert y, insert inbox, commit, ack h t',
    ['deadlock at insert x', 'deadlock at insert y'],
  ],
])('the SQL errors in a quick run of %s', (_, steps, expected) => {
  expect(selectErrors(steps).map(describeError)).toEqual(expected);
});

test('a quick run fails a record that another one follows', () => {
  expect(selectErrors('fetch t, insert x, ack g t', ['s', 't', 't'])).toMatchObject([
    { faults: [{ faultPoint: { input: 1 } }] },
  ]);
});
