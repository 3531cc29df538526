import { expect, test } from 'vitest';
import { buildBugEntry } from '../../../../src/verify/report/bug-entry.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import { formatBaselineWarning } from '../../../../src/verify/report/warnings.ts';
import type { KnownBug } from '../../../../src/verify/service-file/service.ts';
import { groupIntoBugs } from '../../../../src/verify/verdict/bugs.ts';
import { changes, differs, does, made, ofFile, rows, type Sketch } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';

const { work, order, offset } = changes;
const billingOffset = { ...offset, group: 'billing' };
const processes = ['stock', 'billing', 'api'].map((name) => ({ ...ofFile.service.processes[0]!, name }));
const newLogLines = ['api: ERROR ping', 'billing: ERROR charge', 'stock: ERROR reserve'];
const lostInStock: Sketch = {
  ...sketches.skipped,
  usual: [work, offset, order, billingOffset],
  steps: [does.record(), does.error(work), does.commit(rows.order), does.offset()],
  differences: [differs.missing('table', 'stock')],
  more: { newLogLines },
};

/** The first two side effects belong to the process `stock`, and the others to `billing`. */
function buildEntries(runs: readonly Sketch[], known: KnownBug[] = []) {
  const { baselineSummary } = made(runs[0]!);
  const faultPoints = baselineSummary.faultPoints.map((faultPoint, index) => ({
    ...faultPoint,
    process: index < 2 ? 'stock' : 'billing',
  }));
  const summary = { ...baselineSummary, faultPoints };
  const subject = { ...ofFile, service: { ...ofFile.service, processes, known } };
  const results = runs.map((sketch) => made(sketch).result);
  return groupIntoBugs(results, summary, subject.service).map((bug) => {
    const { facts } = buildBugEntry(bug, summary, new ReportView(subject, 'en'));
    return { severity: bug.severity, ...Object.fromEntries(facts.map(({ key, lines }) => [key, lines])) };
  });
}

test('a bug shows only the log of its own process', () => {
  expect(buildEntries([lostInStock])).toMatchObject([{ log: ['stock: ERROR reserve'] }]);
  expect(buildEntries([{ ...lostInStock, more: { newLogLines: ['api: ERROR ping'] } }])[0]).not.toHaveProperty('log');
});

test('a schedule in which two consumers lose a record names both, and one known entry accepts it', () => {
  const differences = ['stock', 'orders'].map((table) => differs.missing('table', table));
  const sketch = { ...lostInStock, differences, steps: [does.record(), does.error(work), does.offset()] };
  expect(buildEntries([sketch])).toMatchObject([
    {
      origin: ['COMMIT (UPDATE stock), in the process stock', 'COMMIT (INSERT orders), in the process billing'],
      log: ['stock: ERROR reserve', 'billing: ERROR charge'],
      accept: ['- { is: lost, in: [orders, stock], after: error }'],
    },
  ]);
  const known: KnownBug = { is: ['lost'], in: ['orders', 'stock'], after: ['error'] };
  expect(buildEntries([sketch], [known])).toMatchObject([{ severity: 'known' }]);
});

test.each([[['stock']], [['billing']], [['stock', 'billing']]])(
  'of two processes with the same write, a bug names those that logged the error: %j',
  (names) => {
    const usual = [work, offset, work, billingOffset];
    const runs = names.map((name) => ({ ...lostInStock, id: name, usual, more: { newLogLines: [`${name}: ERROR`] } }));
    expect(buildEntries(runs)).toMatchObject([
      {
        origin: names.map((name) => `COMMIT (UPDATE stock), in the process ${name}`),
        log: names.map((name) => `${name}: ERROR`),
      },
    ]);
  },
);

test('a bug names each process that keeps exiting', () => {
  const runs = ['stock', 'billing'].map(
    (process): Sketch => ({
      ...lostInStock,
      differences: [],
      diagnosis: { name: 'stuck', how: 'crash-loop', process },
    }),
  );
  expect(buildEntries(runs)).toMatchObject([
    { origin: ['the process stock', 'the process billing'], log: ['stock: ERROR reserve', 'billing: ERROR charge'] },
  ]);
});

test('a bug lists the schedules that only warned apart from those that failed', () => {
  const steps = [does.record(), does.error(work), does.service('stopped', 'restarted'), does.fetch()];
  const stalled: Sketch = { ...sketches.skipped, id: '3d', outcome: 'needs-restart', more: {}, steps };
  const warned: Sketch = { ...sketches.skipped, id: '4d', outcome: 'not-confirmed' };
  expect(buildEntries([sketches.skipped, stalled, warned])).toMatchObject([
    { shownBy: ['1d, 3d; with a warning: 4d'] },
  ]);
});

test('a group that never commits is first told to check the error of its commit', () => {
  const warning = { kind: 'uncommitted', group: 'stock', topic: 'orders', hasCommitted: false } as const;
  const view = new ReportView(ofFile, 'en');
  expect(formatBaselineWarning(warning, view).details.join(' ')).toMatch(/canceled.*offsets: elsewhere/);
  const details = formatBaselineWarning({ ...warning, log: ['commit: context canceled'] }, view).details.join(' ');
  expect(details).toContain('commit: context canceled');
});
