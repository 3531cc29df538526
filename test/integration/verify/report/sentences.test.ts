// A sentence of the report must be true for the run that it describes, and say what it is about.

import { describe, expect, test } from 'vitest';
import type { Difference } from '../../../../src/verify/compare/difference.ts';
import {
  type BaselineSummary,
  emptyComparisonSummary,
  type ScheduleResult,
} from '../../../../src/verify/model/result.ts';
import { CannotVerify, type SetupError } from '../../../../src/verify/model/setup-error.ts';
import { toCommitEffect } from '../../../../src/verify/model/side-effect.ts';
import { buildBugEntry } from '../../../../src/verify/report/bug-entry.ts';
import { shortenLogLine } from '../../../../src/verify/report/log-line.ts';
import { TextReport } from '../../../../src/verify/report/text-report.ts';
import type { ReportedVerification } from '../../../../src/verify/report/verdict.ts';
import { ReportView } from '../../../../src/verify/report/view.ts';
import { formatBaselineWarning } from '../../../../src/verify/report/warnings.ts';
import type { Input } from '../../../../src/verify/service-file/service.ts';
import { groupIntoBugs } from '../../../../src/verify/verdict/bugs.ts';
import { causeSketches } from '../../../support/verify/cause-sketches.ts';
import { changes, differs, does, made, ofFile, rows } from '../../../support/verify/result-fixtures.ts';

const view = new ReportView(ofFile, 'en', { columns: 1000, color: 0 });
const { result: duplicated, baselineSummary } = made(causeSketches['no-inbox']);

function endingOf(results: ScheduleResult[], changed: Partial<ReportedVerification> = {}): string {
  const schedules = results.map(({ schedule }) => schedule);
  const verification = { ...emptyComparisonSummary, baselineSummary, results, schedules, stoppedBy: null, ...changed };
  return new TextReport(view).end(verification);
}

function entryOf(results: ScheduleResult[], summary: BaselineSummary, ownView = view) {
  const [bug] = groupIntoBugs(results, summary, ownView.service);
  const { name, sentence, facts } = buildBugEntry(bug!, summary, ownView);
  return { name, sentence, ...Object.fromEntries(facts.map(({ key, lines }) => [key, lines.join(' / ')])) };
}

describe('an entry', () => {
  test('leads with the row that holds the data of the input', () => {
    const written = [{ ...rows.order[0]!, table: 'engine.runs' }, ...rows.order];
    const { result, baselineSummary: summary } = made({
      ...causeSketches['no-inbox'],
      usual: [toCommitEffect(written), changes.offset],
      differences: [differs.extra('table', 'engine.runs', [['state', 'done']]), differs.extra('table', 'orders')],
      steps: [does.record(), does.commit(written), does.service('killed'), does.fetch(), does.commit(written)],
    });
    expect(entryOf([result], summary)).toMatchObject({
      name: 'Duplicated in orders',
      fix: expect.stringContaining('repeated its write to orders.'),
    });
  });

  test('shows a statement of the COMMIT that failed, with its constants', () => {
    const { result, baselineSummary: summary } = made(causeSketches.skipped);
    const writes = ['UPDATE stock SET state = ?', 'UPDATE stock SET state = ?, reserved = $1'];
    const statements = writes.map((shape, index) => ({
      shape,
      text: shape.replace('?', "'done'"),
      commits: [{ input: 0, change: changes.work, occurrence: 2 - index }],
    }));
    expect(entryOf([result], { ...summary, inputs: [{ status: null, writes }], statements })).toMatchObject({
      sql: "UPDATE stock SET state = 'done', reserved = $1",
    });
  });

  test('shows the request of the lost input, if the fault hit another', () => {
    const input = ['e2', 'e3', 'e1'].map((id) => ({ ...ofFile.service.input[2], body: `{"id":"${id}"}` }) as Input);
    const ownView = new ReportView({ ...ofFile, service: { ...ofFile.service, input } }, 'en');
    const { result, baselineSummary: summary } = made({
      ...causeSketches.backpressure,
      steps: [
        { kind: 'input', index: 0, isRepeat: false },
        does.fault(changes.marked, 'held'),
        does.request,
        does.response(201),
      ],
    });
    expect(entryOf([result], summary, ownView)).toMatchObject({
      request: 'POST /orders {"id":"e1"} / returned 201 with an empty body',
    });
  });

  test('says which schedule it describes, if it has several', () => {
    const other = { ...duplicated, schedule: { ...duplicated.schedule, id: '3a' } };
    expect(entryOf([duplicated, other], baselineSummary).sentence).toContain('This describes schedule 1a;');
    expect(entryOf([duplicated], baselineSummary).sentence).not.toContain('This describes');
  });

  test.each([
    [[0, 500, 1500, 3500, 7500], true],
    [[0, 2000, 4100, 6000], false],
    [[0, 10, 100], false],
  ])('for Blocked, with attempts at %j, mentions a backoff: %s', (times, isBackingOff) => {
    const { result, baselineSummary: summary } = made(causeSketches['refusal-blocks']);
    const timeline = times.map((at) => ({ ...does.error(changes.call, '400'), at }));
    const { sentence } = entryOf([{ ...result, timeline }], summary);
    expect(sentence.includes('had grown to 4 s. If it gives up after more attempts, increase')).toBe(isBackingOff);
    expect(sentence.includes('--recovery-timeout')).toBe(isBackingOff);
  });

  test('for Parked does not claim that the work is missing', () => {
    const differences = [differs.extra('table', 'dead_letters')];
    const { result, baselineSummary: summary } = made({ ...causeSketches.parked, differences });
    expect(entryOf([result], summary).sentence).toMatch(
      /\. The service set the message aside in [^.]+\S*\. This is a warning\.$/,
    );
  });
});

describe('the end of the report', () => {
  test('describes a contained schedule', () => {
    const { result } = made(causeSketches['refusal-blocks']);
    const outcome = { kind: 'poison', poisonHandling: { name: 'contains' }, isAccepted: true } as const;
    expect(endingOf([{ ...result, outcome }])).toMatch(/Contained: refusal-1\n {4}refusal-1: .*POST to payments/);
  });

  test('describes a schedule in which a process exited', () => {
    const passed: ScheduleResult = { ...duplicated, outcome: { kind: 'same' }, timeline: [{ ...does.exit, at: 0 }] };
    expect(endingOf([passed])).toContain('Schedule 1a: the service is killed right after COMMIT (UPDATE stock)');
  });

  test('names the operation that was held without an overlap', () => {
    const { result } = made(causeSketches['check-then-act']);
    const outcome = { kind: 'no-occasion', reason: 'serialized' } as const;
    expect(endingOf([{ ...result, outcome }])).toContain(
      'No overlap was observed while COMMIT (INSERT orders) was held',
    );
  });

  test('calls only an interrupt one', () => {
    const stoppedBy = new CannotVerify({ kind: 'work-varies', differences: [] });
    const text = endingOf([duplicated], { stoppedBy });
    expect(text).toMatch(/The problem below stopped the verification\..*Writes are lost or duplicated even without/s);
    expect(text).not.toContain('Interrupted');
    expect(endingOf([duplicated], { stoppedBy: 'interrupt' })).toContain('Interrupted.');
  });

  test('asks one question about the columns of a row', () => {
    const ask = (difference: Difference, entry: string) => ({ entry, isByName: true, differences: [difference] });
    const questions = [
      ...['attempts', 'worker', 'error'].map((field) => ask(differs.field(field, '2', '1'), `stock.${field}`)),
      ask(differs.field('tries', '2', '1', 'jobs'), 'jobs.tries'),
    ];
    const text = endingOf([{ ...duplicated, outcome: { kind: 'same' }, questions }]);
    expect(text.match(/(?:ignore:|product=).*/g)).toEqual([
      'product=tea: attempts is 2 instead of 1; worker is 2 instead of 1; error is 2 instead of 1',
      'ignore: [stock.attempts, stock.worker, stock.error]',
      'product=tea: tries is 2 instead of 1',
      'ignore: [jobs.tries]',
    ]);
  });
});

test.each<[SetupError, string]>([
  [{ kind: 'topic-not-read', topic: 'orders', reads: [] }, 'does not consume the input topic orders'],
  [{ kind: 'topic-not-read', topic: 'prices', reads: ['orders'] }, 'read the topic prices earlier in the baseline'],
  [{ kind: 'never-quiet', input: -1, differences: [differs.extra('stub', 'monitor')] }, 'If a timer makes these calls'],
  [{ kind: 'nothing-changed', statuses: [] }, 'writes only a full batch'],
])('the setup error %j says: %s', (setupError, text) => {
  expect(endingOf([], { baselineSummary: null, stoppedBy: new CannotVerify(setupError) })).toContain(text);
});

test.each([
  [false, 'verify saw no process read this table'],
  [true, 'The service does query this table'],
])('a warning about an unsent outbox says whether it is read (%s)', (isRead, text) => {
  expect(formatBaselineWarning({ kind: 'unsent-outbox', table: 'outbox', isRead }, view).details[0]).toContain(text);
});

describe('a long log line', () => {
  const metadata = { time: '2026-01-05T03:00:00Z', level: 'error', trace: 'a1'.repeat(90) };
  const error = { message: 'deadlock detected', stack: `Error: deadlock\n${'    at handle (a.js)\n'.repeat(80)}` };
  const line = JSON.stringify({ ...metadata, msg: 'cannot save', error });

  test.each([
    ['whole', line, ''],
    ['cut by the log', line.slice(0, 1000), ''],
    ['of one of several processes', `api: ${line}`, 'api: '],
  ])('in JSON keeps its sentences, if it is %s', (_, text, prefix) => {
    expect(shortenLogLine(text, 200)).toBe(
      `${prefix}{…"msg":"cannot save","message":"deadlock detected","stack":"Error: deadlock…"…}`,
    );
  });

  test('in JSON keeps an error that follows a long text', () => {
    const text = shortenLogLine(JSON.stringify({ sql: 'select a from b '.repeat(30), error: 'disk is full' }), 200);
    expect([text.length, text.endsWith('"error":"disk is full"…}')]).toEqual([200, true]);
  });

  test('in another format is cut at its end', () => {
    expect(shortenLogLine(`ERROR ${line}`, 12)).toBe('ERROR {"tim…');
  });
});
