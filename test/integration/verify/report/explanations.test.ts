import { expect, test } from 'vitest';
import type { RowChange } from '../../../../src/common/model/sql.ts';
import type { Finding } from '../../../../src/verify/model/result.ts';
import { CannotVerify } from '../../../../src/verify/model/setup-error.ts';
import { buildBugEntry, collectEvidence, findIgnoreEntries } from '../../../../src/verify/report/bug-entry.ts';
import { listLines } from '../../../../src/verify/report/opening.ts';
import { buildMapRows } from '../../../../src/verify/report/page/map-rows.ts';
import { setupErrorDetails } from '../../../../src/verify/report/setup-error.ts';
import { timelineLines } from '../../../../src/verify/report/timeline.ts';
import { briefTimeline } from '../../../../src/verify/report/timeline-summary.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import { questionDetails, questionLines } from '../../../../src/verify/report/warnings.ts';
import { collapseBackgroundCommits } from '../../../../src/verify/run/background-commits.ts';
import { groupIntoBugs } from '../../../../src/verify/verdict/bugs.ts';
import { toKnownBug } from '../../../../src/verify/verdict/known.ts';
import { causeSketches } from '../../../support/verify/cause-sketches.ts';
import { changes, differs, does, made, ofFile, rows } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';

const view = new ReportView(ofFile, 'en');

test('duplicated work shows the write that ran twice, not the one that the fault hit', () => {
  const { result, baselineSummary } = made({ ...sketches['no-inbox'], usual: [changes.marker, changes.work] });
  const writes = ['INSERT INTO inbox VALUES ($1)', 'UPDATE stock SET reserved = reserved + $1'];
  expect(collectEvidence(result, { ...baselineSummary, inputs: [{ status: null, writes }] }, view)).toEqual([
    { key: 'sql', form: 'data', lines: [writes[1]] },
  ]);
});

test('side effects are listed in time order, and keep their numbers', () => {
  const { baselineSummary } = made(sketches['new-id']);
  const [insert, produce, mark] = structuredClone(baselineSummary.faultPoints);
  const summary = { ...baselineSummary, numbered: [insert!, mark!, produce!] };
  expect({
    list: listLines(summary, [], view).flatMap((line) => /^ {4}(\d +\w+)/.exec(line)?.[1] ?? []),
    map: [...buildMapRows(summary, []).values()].flat().map(({ number }) => number),
  }).toEqual({ list: ['1  COMMIT', '3  produce', '2  COMMIT'], map: [1, 3, 2] });
});

test('heartbeats take one entry in the timeline, and none in its summary', () => {
  const renewal: RowChange = { table: 'leader', kind: 'update', before: ['1'], after: ['2'] };
  const sketch = sketches['new-id'];
  const steps = sketch.steps.flat().map((step) => [step, ...Array(50).fill(does.commit([renewal]))]);
  const result = collapseBackgroundCommits(made({ ...sketch, steps }).result, { idleWrites: ['leader'] });
  const text = timelineLines(result, view).join(' ').replace(/\s+/g, ' ');
  expect({ summary: briefTimeline(result, 2, view), entries: text.match(/\(UPDATE leader\).*?\)/g) }).toEqual({
    summary: briefTimeline(made(sketch).result, 2, view),
    entries: ['(UPDATE leader) in the background (400 in this run)'],
  });
});

test('a consumer that skips failed records is one entry, unless it also stops consuming', () => {
  const { result: lost, baselineSummary } = made(sketches.skipped);
  const { 'not-retried': last, 'stops-trying': stopped } = causeSketches;
  const group = (sketch: typeof last) =>
    groupIntoBugs([lost, made(sketch).result], baselineSummary, ofFile.service).map(
      ({ explanation, reproductions }) => `${explanation?.cause} ×${reproductions.length}`,
    );
  expect({ last: group(last), stopped: group(stopped) }).toEqual({
    last: ['skipped ×2'],
    stopped: ['skipped ×1', 'stops-trying ×1'],
  });
});

test('an unreclaimed lease names its column, and says that a rare sweeper looks the same', () => {
  const { result, baselineSummary } = made({
    ...sketches['claim-stays'],
    more: { unreclaimed: ['outbox.claimed_at'] },
  });
  const [bug] = groupIntoBugs([result], baselineSummary, ofFile.service);
  expect(buildBugEntry(bug!, baselineSummary, view).sentence).toContain(
    view.words.diagnoses.unreclaimed('outbox.claimed_at'),
  );
});

test('the question about a Protobuf map offers a line for each answer', () => {
  const question = { entry: 'order of orders.value.4', isByName: false, differences: [] };
  expect(questionDetails([question], view).flat()).toMatchInlineSnapshot(`
    [
      "  Only the order of key-value pairs differs. That is harmless in a Protobuf map,",
      "  but may matter in a repeated field. To answer, add one line to service.yaml.",
      "  If it is harmless:",
      "    ignore: ["order of orders.value.4"]",
      "  If it is a bug:",
      "    compare: ["order of orders.value.4"]",
    ]
  `);
});

test('an early offset commit is one bug wherever the service stops, and earlier `known` entries still accept it', () => {
  const early = { ...sketches['offset-first'], usual: [changes.offset, changes.work, changes.produce] };
  const { result: lost, baselineSummary } = made(early);
  const { result: halfDone } = made({
    ...early,
    id: '2a',
    at: 1,
    diagnosis: { name: 'half-done', event: 'lost' },
    differences: [differs.missing('topic', 'order-events')],
    steps: [does.record(), does.offset(), does.commit(rows.work), does.service('killed', 'restarted')],
  });
  const group = (...accepted: (typeof lost)[][]) => {
    const service = { ...ofFile.service, known: accepted.map((results) => toKnownBug(results)!) };
    return groupIntoBugs([halfDone, lost], baselineSummary, service).map(
      ({ severity, explanation, reproductions }) => `${severity} ${explanation?.cause} ×${reproductions.length}`,
    );
  };
  expect([group(), group([lost, halfDone]), group([lost], [halfDone])]).toEqual([
    ['failed offset-first ×2'],
    ['known offset-first ×2'],
    ['known offset-first ×1', 'known offset-first ×1'],
  ]);
});

test('only a failure in one table without data of an input shows how to ignore it', () => {
  const audit = differs.extra('table', 'audit');
  const cases = [[audit], [differs.field('note', 'a', 'b')], [audit, differs.extra('table', 'orders')]];
  const offers = (more: Partial<Finding>) =>
    cases.map((differences) => findIgnoreEntries(made({ ...sketches['no-inbox'], differences, more }).result));
  expect({ without: offers({ lacksInputData: true }), with: offers({}) }).toEqual({
    without: [['audit'], ['stock.note'], []],
    with: [[], [], []],
  });
});

test('all bookkeeping tables make one question', () => {
  const results = (['attempts', 'scratch'] as const).map((bookkeeping) => ({
    ...made(sketches['no-inbox']).result,
    questions: [
      { entry: bookkeeping, isByName: false, bookkeeping, differences: [differs.extra('table', bookkeeping)] },
    ],
  }));
  expect(questionLines(results, view)).toMatchInlineSnapshot(`
    [
      [
        "! Question (1a): Is this difference from the baseline a bug?",
        "    table attempts: 2 rows instead of 1",
        "      + extra: id=e1",
        "    table scratch: 2 rows instead of 1",
        "      + extra: id=e1",
        "  This looks like an attempt log: it records when jobs are claimed or released,",
        "  and has no data from the input. These look like leftover scratch rows: the",
        "  baseline creates and deletes them, and their work is done. To answer, add one",
        "  line to service.yaml.",
        "  If it is harmless:",
        "    ignore: [attempts, scratch]",
        "  If it is a bug:",
        "    compare: [attempts, scratch]",
      ],
    ]
  `);
});

test('a long stress timeline keeps its ending', () => {
  const steps = [does.request, ...Array(500).fill(does.call), does.exit];
  const workload = { way: 'stress', seed: 1, parts: null } as const;
  const lines = timelineLines(made({ ...sketches['no-inbox'], kind: 'stress', workload, steps }).result, view);
  expect([lines.length, lines[0], lines[40], lines.at(-1)]).toMatchInlineSnapshot(`
    [
      81,
      "0.000 > input 3 (POST /orders) arrives",
      "  422 more events are not shown; --verbose shows all",
      "5.010 ✗ the process api exits unexpectedly (exit 1) and is restarted",
    ]
  `);
});

test('the retention warning shows the output of the process', () => {
  const { result, baselineSummary } = made(sketches['no-inbox']);
  const warning = { name: 'stops-after-retention', process: 'api', log: ['Error: out of range'] } as const;
  expect(
    collectEvidence({ ...result, outcome: { kind: 'policy', warning, isAccepted: false } }, baselineSummary, view),
  ).toEqual([{ key: 'log', form: 'data', lines: warning.log }]);
});

test('a service that never becomes idle is not told to ignore the rows of an input', () => {
  const differences = [differs.extra('table', 'orders'), differs.extra('table', 'ticks', [['id', '7']])];
  const lines = setupErrorDetails(new CannotVerify({ kind: 'never-quiet', input: 0, differences }), view);
  expect(lines.filter((line) => line.includes('ignore:')).map((line) => line.trim())).toEqual(['ignore: [ticks]']);
});
