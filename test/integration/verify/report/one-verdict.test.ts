// The text, the reporters and the exit code tell the same story.

import { expect, test } from 'vitest';
import { RunListener } from '../../../../src/verify/api/run-listener.ts';
import type { Difference } from '../../../../src/verify/compare/difference.ts';
import { emptyComparisonSummary, type Outcome, type ScheduleResult } from '../../../../src/verify/model/result.ts';
import { CannotVerify, type SetupError } from '../../../../src/verify/model/setup-error.ts';
import { toSuiteSummary } from '../../../../src/verify/report/cases.ts';
import { differencesBySink, differenceText } from '../../../../src/verify/report/differences.ts';
import { TextReport } from '../../../../src/verify/report/text-report.ts';
import { verificationStatus } from '../../../../src/verify/report/verdict.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import { groupIntoBugs } from '../../../../src/verify/verdict/bugs.ts';
import { made, ofFile } from '../../../support/verify/result-fixtures.ts';
import { record } from '../../../support/verify/shop.ts';
import { sketches } from '../../../support/verify/sketches.ts';

const view = new ReportView(ofFile, 'en');
const { baselineSummary } = made(sketches.skipped);
const shown = (id: string, sketch: keyof typeof sketches) => made({ ...sketches[sketch], id }).result;

test.each<[SetupError, string, boolean, string[]]>([
  [
    { kind: 'clean-runs-differ', differences: [] },
    'invalid',
    false,
    ['inconclusive not-tested', 'invalid cannot-verify'],
  ],
  [{ kind: 'port-taken', port: 80 }, 'failed', true, ['failed doubled', 'failed cannot-verify']],
])('after a bug, %o gives the verdict %s everywhere', (setupError, status, showsBug, cases) => {
  const result = shown('1a', 'no-inbox');
  const listener = new RunListener({ onSection() {} }, new AbortController().signal, false, null);
  listener.callbacks.onBaseline(baselineSummary, [result.schedule], [result.schedule]);
  listener.callbacks.onResult(result);
  const verification = listener.partialResult(new CannotVerify(setupError));
  expect([
    verificationStatus(verification, ofFile),
    new TextReport(view).end(verification).includes('1 bug'),
    toSuiteSummary(verification, view).results.map((testCase) => `${testCase.status} ${testCase.findings[0]?.code}`),
  ]).toEqual([status, showsBug, cases]);
});

test.each<[string, ScheduleResult[], string[]]>([
  ['of equal schedules', [{ ...shown('1a', 'no-inbox'), confirmedBy: '3a' }, shown('3a', 'no-inbox')], ['3a: 1a 3a']],
  [
    'even if another looks different',
    [{ ...shown('1d', 'skipped'), confirmedBy: '3a' }, shown('3a', 'no-inbox')],
    ['3a: 1d 3a'],
  ],
])('an entry describes the confirmed one %s', (_, results, entries) => {
  const bugs = groupIntoBugs(results, baselineSummary, ofFile.service);
  const ids = (selected: readonly ScheduleResult[]) => selected.map(({ schedule }) => schedule.id).join(' ');
  expect(bugs.map((bug) => `${ids([bug.representative])}: ${ids(bug.reproductions)}`)).toEqual(entries);
});

test.each<[Outcome, number[], string[]]>([
  [{ kind: 'same' }, [0, 0], []],
  [{ kind: 'no-occasion', reason: 'not-spread' }, [0, 1], ['no-occasion', 'partition-key']],
  [{ kind: 'no-occasion', reason: 'stress-parked' }, [0, 1], ['undecided', 'partition-key']],
])('a key warning waits for its schedule, which ends %o', (outcome, warningCounts, skippedCodes) => {
  const warning = { kind: 'partition-key', topic: 'events', keys: [null, null], entity: null } as const;
  const summary = { ...baselineSummary, warnings: [warning] };
  const workload = { way: 'backlog', inputs: [0, 1], copies: 1, interleaves: false, laggingTopic: 'events' } as const;
  const schedule = { id: 'backlog-1', kind: 'backlog', workload, faults: [] } as const;
  const results = [{ ...shown('1a', 'no-inbox'), schedule, outcome }];
  const verification = {
    ...emptyComparisonSummary,
    baselineSummary: summary,
    schedules: [schedule],
    results,
    stoppedBy: null,
  };
  const report = new TextReport(view);
  const sections = [report.baseline(summary, [schedule]), report.end(verification)];
  expect([
    sections.map((text) => text.split('Events of one entity').length - 1),
    toSuiteSummary(verification, view).skipped?.map(({ code }) => code),
  ]).toEqual([warningCounts, skippedCodes]);
});

const padding = 'x'.repeat(70);
const missing = (item: Difference['item']): Difference => ({
  kind: 'missing',
  sink: { kind: 'table', name: 'orders' },
  item,
  count: { found: 0, expected: 0 },
});

test('a long difference keeps the id of its input', () => {
  const input = ['o1', 'o2'].map((id) => ({ ...record('', 0), value: JSON.stringify({ id }) }));
  const inputView = new ReportView({ ...ofFile, service: { ...ofFile.service, input } }, 'en');
  const items: Difference['item'][] = [
    [['value', `{"note":"${padding}","id":"o2"}`]],
    [
      ['from', padding],
      ['to', padding],
      ['id', 'o2'],
    ],
  ];
  expect(items.map((item) => differenceText(missing(item), inputView))).toEqual([
    `table orders: missing: value=…${'x'.repeat(12)}","id":"o2"}`,
    `table orders: missing: id=o2, from=${'x'.repeat(59)}…, to=${'x'.repeat(52)}…`,
  ]);
});

test('long differences show what tells them apart', () => {
  const differences = ['a7', 'b8'].map((id) => missing([['value', `${padding} ${id}`]]));
  expect(differencesBySink(differences, view).flatMap(({ items }) => items.map(({ text }) => text))).toEqual([
    `missing: value=…${'x'.repeat(19)} a7`,
    `missing: value=…${'x'.repeat(19)} b8`,
  ]);
});
