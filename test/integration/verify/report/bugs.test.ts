import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { LANGUAGES } from '../../../../src/common/model/text.ts';
import { loadServiceOrFail } from '../../../../src/verify/api/load-service.ts';
import { emptyComparisonSummary, type Finding, type ScheduleResult } from '../../../../src/verify/model/result.ts';
import { buildBugEntry, collectEvidence } from '../../../../src/verify/report/bug-entry.ts';
import { toSuiteSummary } from '../../../../src/verify/report/cases.ts';
import { knownLines, knownText } from '../../../../src/verify/report/known.ts';
import { TextReport } from '../../../../src/verify/report/text-report.ts';
import {
  findStaleKnownBugs,
  type ReportedVerification,
  verificationStatus,
} from '../../../../src/verify/report/verdict.ts';
import { type ReportSubject, ReportView } from '../../../../src/verify/report/view.ts';
import type { KnownBug } from '../../../../src/verify/service-file/service.ts';
import { groupIntoBugs } from '../../../../src/verify/verdict/bugs.ts';
import { toKnownBug } from '../../../../src/verify/verdict/known.ts';
import { scheduleFinding } from '../../../../src/verify/verdict/symptoms.ts';
import { inFolder } from '../../../support/cli.ts';
import { causeSketches } from '../../../support/verify/cause-sketches.ts';
import { changes, differs, does, made, ofFile, type Sketch } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';
import { stressSummary } from '../../../support/verify/whole-run.ts';

const { baselineSummary } = made(sketches.skipped);
const shown = (id: string, fix: keyof typeof sketches, changed: Partial<Sketch> = {}): ScheduleResult =>
  made({ ...sketches[fix], ...changed, id }).result;
const suspected = (result: ScheduleResult): ScheduleResult => ({
  ...result,
  outcome: { kind: 'out-of-time', unconfirmed: (result.outcome as { finding: Finding }).finding },
});
const knowing = (...known: KnownBug[]): ReportSubject => ({ ...ofFile, service: { ...ofFile.service, known } });
const endingOf = (results: ScheduleResult[]): ReportedVerification => ({
  baselineSummary,
  results,
  schedules: results.map(({ schedule }) => schedule),
  stoppedBy: null,
  ...emptyComparisonSummary,
});
const groupsOf = (results: ScheduleResult[], subject = ofFile, summary = baselineSummary) =>
  groupIntoBugs(results, summary, subject.service).map(
    (bug) => `${bug.severity}: ${bug.reproductions.map(({ schedule }) => schedule.id).join(' ')}`,
  );

const duplicated = shown('1a', 'no-inbox');
const lost = shown('1d', 'skipped');
const withoutCure = { steps: [does.record()] };

test.each<[string, ScheduleResult[], string[]]>([
  ['one cure', [duplicated, shown('3a', 'no-inbox')], ['failed: 1a 3a']],
  ['two kinds of harm', [duplicated, lost], ['failed: 1a', 'failed: 1d']],
  ['one error at one place, with two guesses', [lost, shown('outage-1', 'gives-up')], ['failed: 1d outage-1']],
  ['one harm after a kill and after an error', [lost, shown('2a', 'offset-first')], ['failed: 1d', 'failed: 2a']],
  [
    'one cure in other tables',
    [duplicated, shown('3a', 'no-inbox', { differences: [differs.extra('table', 'refunds')] })],
    ['failed: 1a', 'failed: 3a'],
  ],
  [
    'what a mere repeat doubles too',
    [shown('twice', 'inbox-ignored'), shown('two-copies-1', 'select-then-insert')],
    ['failed: twice two-copies-1'],
  ],
  [
    'no cure, but the same harm',
    [lost, duplicated, shown('3c', 'no-inbox', withoutCure)],
    ['failed: 1d', 'failed: 1a 3c'],
  ],
  [
    'the same harm without any failure',
    [lost, shown('race-1', 'lost-update', { ...withoutCure, differences: sketches.skipped.differences })],
    ['failed: 1d', 'failed: race-1'],
  ],
  ['a suspicion of what is found', [suspected(shown('3a', 'no-inbox')), duplicated], ['failed: 3a 1a']],
  ['a suspicion of something else', [suspected(lost), duplicated], ['failed: 1a', 'inconclusive: 1d']],
  ['a warning beside a failure', [shown('outage-1', 'parked'), lost], ['failed: 1d', 'warning: outage-1']],
])('bugs, given %s', (_, results, groups) => {
  expect(groupsOf(results)).toEqual(groups);
});

test('a bug is illustrated by a confirmed schedule that needs no second instance', () => {
  const results = [shown('two-copies-1', 'select-then-insert'), suspected(duplicated), shown('twice', 'inbox-ignored')];
  expect(
    groupIntoBugs(results, baselineSummary, ofFile.service).map(({ representative }) => representative.schedule.id),
  ).toEqual(['twice']);
});

test('an entry shows the balance first, then the statement, the reply and the log', () => {
  const uuid = '01a2b294-b1eb-746e-8b53-d32eb7295d07';
  const balance = {
    ...differs.field('balance', '0', '70', 'wallets'),
    item: [
      ['id', uuid],
      ['owner', 'anna'],
    ] as const,
  };
  const result = shown('1b', 'false-success', {
    steps: [does.request, does.fault(changes.order, 'lost-request'), does.response(200)],
    differences: [differs.missing('table', 'outbox'), differs.missing('table', 'orders'), balance],
    more: { newLogLines: ['WARN the connection is broken'] },
  });
  const { name, facts } = buildBugEntry(
    groupIntoBugs([result], baselineSummary, ofFile.service)[0]!,
    baselineSummary,
    new ReportView(ofFile, 'en'),
  );
  expect([name, ...facts.slice(0, 5).map(({ key, lines }) => `${key}: ${lines.join(' / ')}`)]).toEqual([
    'Lost in wallets',
    'difference: table wallets: owner=anna: balance is 0 instead of 70 / also in orders, outbox',
    'story: input 3 → COMMIT (INSERT orders) is lost → response 200',
    'sql: INSERT INTO orders (id) VALUES ($1)',
    'request: POST /orders {} / returned 200 with an empty body; baseline: 201',
    'log: WARN the connection is broken',
  ]);
});

test('an INSERT that mentions updated_at is not mistaken for the UPDATE statement', () => {
  const writes = ['INSERT INTO stock (product, updated_at) VALUES ($1, $2)', 'UPDATE stock SET reserved = $1'];
  const inputs = baselineSummary.inputs.map((input) => ({ ...input, writes }));
  const [sql] = collectEvidence(duplicated, { ...baselineSummary, inputs }, new ReportView(ofFile, 'en'));
  expect(sql?.lines).toEqual([writes[1]]);
});

test.each(LANGUAGES)('two fully detailed bugs fit on a 120 x 40 screen in %s', (lang) => {
  const more = { newLogLines: ['x'.repeat(90), 'y'.repeat(90)] };
  const results = [shown('1a', 'repeated-request', { more }), shown('1d', 'false-success', { more })];
  const text = new TextReport(new ReportView(ofFile, lang, { columns: 120, color: 0 })).end(endingOf(results));
  expect(text.split('\n').length).toBeLessThan(40);
});

test('live output reports each bug once as suspected and once as found', () => {
  const report = new TextReport(new ReportView(ofFile, 'en'));
  const other = shown('3a', 'no-inbox');
  const pieces = [
    ...[duplicated, other, lost].map((result) => report.suspected(suspected(result), baselineSummary)),
    ...[other, duplicated, { ...lost, outcome: { kind: 'same' } } as const].map((result) =>
      report.result(result, baselineSummary),
    ),
  ];
  expect(pieces.map((text) => /^[○✗✓][^:\n]*/m.exec(text)?.[0])).toEqual([
    '○ Suspected (1a)',
    undefined,
    '○ Suspected (1d)',
    '✗ Duplicated (3a)',
    undefined,
    '✓ Schedule 1d matched the baseline after all.',
  ]);
});

describe('a dual write that loses an event and publishes a phantom', () => {
  const phantom = shown('2b', 'dual-write', {
    kind: 'lost-request',
    at: 1,
    diagnosis: { name: 'half-done', event: 'phantom' },
    steps: [does.request, does.produce(), does.fault(changes.order, 'lost-request')],
  });
  const loss = (topic: string) =>
    shown('2a', 'dual-write', {
      diagnosis: { name: 'half-done', event: 'lost' },
      differences: [differs.missing('topic', topic)],
    });
  const both = [loss('order-events'), phantom];
  const [forLoss, forPhantom] = both.map((result) => toKnownBug([result])!) as [KnownBug, KnownBug];
  const asLost: KnownBug = { ...forPhantom, is: ['lost'] };
  const summary = made(sketches['dual-write']).baselineSummary;

  test.each<[string, KnownBug[], string[]]>([
    ['no entry', [], ['failed: 2a 2b']],
    ['the offered entry', [toKnownBug(both)!], ['known: 2a 2b']],
    ['an entry for one half', [forLoss], ['failed: 2b', 'known: 2a']],
    ['an entry for each half', [forLoss, forPhantom], ['known: 2a', 'known: 2b']],
    ['an entry that calls the phantom lost', [forLoss, asLost], ['failed: 2b', 'known: 2a']],
    ['such an entry for another table', [{ ...asLost, in: ['refunds'] }], ['failed: 2a 2b']],
  ])('with %s', (_, lines, groups) => {
    expect(groupsOf(both, knowing(...lines), summary)).toEqual(groups);
  });

  test('is two bugs if the events differ', () => {
    expect(groupsOf([loss('audit'), phantom], ofFile, summary)).toEqual(['failed: 2a', 'failed: 2b']);
  });
});

describe('a known bug', () => {
  const line = toKnownBug([lost, shown('outage-1', 'gives-up')])!;

  test('does not fail the run, even with --strict, and is reported as skipped', () => {
    const subject = { ...knowing(line), isStrict: true };
    const { results, skipped } = toSuiteSummary(endingOf([lost]), new ReportView(subject, 'en'));
    expect([verificationStatus(endingOf([lost]), subject), results, skipped?.map(({ code }) => code)]).toEqual([
      'passed',
      [],
      ['known'],
    ]);
  });

  test.each<[string, ScheduleResult]>([
    ['another harm', duplicated],
    ['the same harm after a kill', shown('2a', 'offset-first')],
    ['a further table', shown('5d', 'skipped', { differences: [differs.missing('table', 'refunds')] })],
  ])('does not hide %s', (_, other) => {
    expect(groupsOf([lost, other], knowing(line))).toEqual([`failed: ${other.schedule.id}`, 'known: 1d']);
    expect(verificationStatus(endingOf([lost, other]), knowing(line))).toBe('failed');
  });

  test('for work that is stuck in a queue does not hide its loss', () => {
    const { finding } = lost.outcome as { finding: Finding };
    const job = { ...differs.missing('table', 'jobs'), kind: 'extra', isCopy: false } as const;
    const differences = [...finding.differences, job];
    const stuck: ScheduleResult = {
      ...lost,
      outcome: { kind: 'finding', finding: { ...finding, differences, pending: ['jobs'] } },
    };
    const offered = toKnownBug([stuck])!;
    const { pending: _, ...withoutPending } = offered;
    expect({
      text: knownText(offered),
      stuck: groupsOf([stuck], knowing(offered)),
      lost: groupsOf([lost], knowing(offered)),
      withoutPending: [stuck, lost].flatMap((result) => groupsOf([result], knowing(withoutPending))),
    }).toEqual({
      text: '{ is: lost, in: [jobs, stock], pending: jobs, after: error }',
      stuck: ['known: 1d'],
      lost: ['failed: 1d'],
      withoutPending: ['known: 1d', 'known: 1d'],
    });
  });

  test('keeps the milder failures that it explains', () => {
    expect(groupsOf([lost, shown('3b', 'not-retried')], knowing(line))).toEqual(['known: 1d 3b']);
  });

  test('that did not reproduce is reported, but only if all schedules ran', () => {
    const parts = [{}, { part: 'quick' }, { replay: ['1a'] }, { shard: { index: 1, count: 2 } }] as const;
    expect(parts.map((part) => findStaleKnownBugs(endingOf([duplicated]), { ...knowing(line), ...part }))).toEqual([
      [line],
      [],
      [],
      [],
    ]);
  });

  test('has a suggested entry that is valid in a service file, for every kind of finding', () =>
    inFolder(async (folder) => {
      const odd = shown('1a', 'no-inbox', {
        differences: ['a, b', 'null', 'счёт: {1}'].map((name) => differs.extra('table', name)),
      });
      const lines = [odd, ...Object.values(sketches).map((sketch) => made(sketch).result)].flatMap(
        (result) => toKnownBug([result]) ?? [],
      );
      const target = join(folder, 'service.yaml');
      const rest = 'processes: { a: ./a }\ninput: [{ send: { topic: t, value: x } }]';
      writeFileSync(target, `${rest}\nknown:\n${lines.map((knownBug) => `  - ${knownText(knownBug)}\n`).join('')}`);
      expect((await loadServiceOrFail({ target, send: [], setup: [] }, {})).known).toEqual(lines);
    }));
});

describe('a stress finding', () => {
  const summary = { ...stressSummary, inputs: 2, replayId: 'stress-1_5k', reproduced: { times: 2, runs: 3 } };
  const workload = { way: 'stress', seed: 1, parts: null, summary } as const;
  const found: ScheduleResult = {
    ...duplicated,
    schedule: { ...duplicated.schedule, id: 'stress-1', kind: 'stress', workload },
  };
  const entry = toKnownBug([duplicated])!;

  test('has the usual entry, which replays the shrunk run and says how often it failed', () => {
    const [bug] = groupIntoBugs([found], baselineSummary, ofFile.service);
    const { sentence, facts } = buildBugEntry(bug!, baselineSummary, new ReportView(ofFile, 'en'));
    expect([sentence, ...facts.map(({ key, lines }) => `${key}: ${lines.join(' ')}`)]).toMatchInlineSnapshot(`
      [
        "A side effect is duplicated: 2 inputs in a stress run on two instances; the service is killed right after COMMIT (UPDATE stock). These inputs and faults failed in 2 of 3 runs.",
        "difference: table stock: product=tea: reserved is 4 instead of 2",
        "story: input 1 → reads record 0 of orders partition 0 → COMMIT (UPDATE stock) → kill → restart → reads record 0 of orders partition 0 again → COMMIT (UPDATE stock) → commits offset 1",
        "shownBy: stress-1",
        "replay: inbox-sim verify service.yaml --replay stress-1_5k",
        "accept: - { is: duplicated, in: stock, after: stress }",
      ]
    `);
  });

  test('is accepted by a known entry with its outcome and tables, whatever the trigger', () => {
    expect(groupsOf([found], knowing({ ...entry, after: ['repeat'] }))).toEqual(['known: stress-1']);
    expect(groupsOf([found], knowing({ ...entry, is: ['lost'] }))).toEqual(['failed: stress-1']);
  });

  test('need not occur in every run for its known entry to stay valid', () => {
    expect(findStaleKnownBugs(endingOf([]), knowing({ ...entry, after: ['stress'] }))).toEqual([]);
  });

  test('that is undecided passes even with --strict', () => {
    const undecided: ScheduleResult = { ...found, outcome: { kind: 'no-occasion', reason: 'stress-order' } };
    const passed: ScheduleResult = { ...duplicated, outcome: { kind: 'same' } };
    expect(verificationStatus(endingOf([passed, undecided]), { ...ofFile, isStrict: true })).toBe('passed');
  });
});

test('a passing report names a process that exited', () => {
  const exit = { kind: 'exited', process: 'worker', status: 'exit code 1', at: 0 } as const;
  const passed: ScheduleResult = { ...duplicated, outcome: { kind: 'same' }, timeline: [exit] };
  expect(new TextReport(new ReportView(ofFile, 'en')).end(endingOf([passed]))).toContain(
    'Note: The process worker exited after a fault (1a), and verify restarted it.',
  );
});

describe('a service that cannot start again', () => {
  const withExits = (id: string, name: keyof typeof sketches) =>
    shown(id, name, { steps: [...sketches[name].steps, Array(5).fill(does.exit)] });
  const crashes = [withExits('2d', 'skipped'), withExits('retention-1', 'offset-not-reset')];
  const results = [duplicated, ...crashes];

  test('is one entry, which comes first', () => {
    expect(groupsOf(results)).toEqual(['failed: 2d retention-1', 'failed: 1a']);
  });

  test('has every known line that it needs', () => {
    const [bug] = groupIntoBugs(results, baselineSummary, ofFile.service);
    const { facts } = buildBugEntry(bug!, baselineSummary, new ReportView(ofFile, 'en'));
    const entries = crashes.map((result) => toKnownBug([result])!);
    expect(facts.find(({ key }) => key === 'accept')?.lines).toEqual(entries.map((entry) => `- ${knownText(entry)}`));
    expect([entries, entries.slice(0, 1)].map((known) => groupsOf(crashes, knowing(...known)))).toEqual([
      ['known: 2d', 'known: retention-1'],
      ['failed: retention-1', 'known: 2d'],
    ]);
  });
});

test('an extra row is shown with the INSERT that wrote it, and an extra call with no SQL', () => {
  const writes = ['UPDATE orders SET total = $1', 'INSERT INTO orders VALUES ($1)'];
  const summary = { ...baselineSummary, inputs: baselineSummary.inputs.map((input) => ({ ...input, writes })) };
  const sqlFor = (difference: Sketch['differences'][number]) => {
    const result = shown('1a', 'no-inbox', { usual: [changes.order], differences: [difference] });
    return collectEvidence(result, summary, new ReportView(ofFile, 'en')).flatMap(({ lines }) => lines);
  };
  expect([differs.extra('table', 'orders'), differs.extra('stub', 'payments')].map(sqlFor)).toEqual([[writes[1]], []]);
});

test('the closing summary names an input that was dead-lettered without a fault', () => {
  const failure = { kind: 'statement', code: '23505', message: 'duplicate key' } as const;
  const deadLetteredInputs = [{ input: 1, sink: { kind: 'table', name: 'dead_letters' }, failure }] as const;
  const ending = endingOf([{ ...duplicated, outcome: { kind: 'same' } }]);
  const report = new TextReport(new ReportView(ofFile, 'en'));
  const text = report.end({ ...ending, baselineSummary: { ...baselineSummary, deadLetteredInputs } });
  expect(text.slice(text.indexOf('Note:'))).toMatchInlineSnapshot(`
    "Note: Even without a fault, input 2 (record in orders, key anna) was
      dead-lettered to table dead_letters, so its normal work is not tested. Its
      last error: PostgreSQL error 23505: duplicate key
    ✓ 1 schedule: 1 passed, 0 failed.
    "
  `);
});

test('a handler that skips a record after an error is one entry, at whichever step that happens', () => {
  const { 'skipped-after-commit': atSecondStep, 'stops-after-lost-reply': afterLostReply } = causeSketches;
  const atFirstStep: Sketch = {
    ...atSecondStep,
    at: 0,
    differences: [differs.missing('table', 'orders')],
    steps: [does.record(), does.error(changes.order), does.offset()],
  };
  const results = [atFirstStep, afterLostReply, { ...atSecondStep, id: '2d' }].map((sketch) => made(sketch).result);
  expect(groupsOf(results, ofFile, made(atSecondStep).baselineSummary)).toEqual(['failed: 1d 1c 2d']);
});

test('two entries never have the same difference and the same known line, whatever their causes', () => {
  const view = new ReportView(ofFile, 'en');
  const lookAlikes: string[] = [];
  const findings = Object.entries(causeSketches).filter(([, sketch]) => made(sketch).result.outcome.kind === 'finding');
  for (const [oneName, one] of findings) {
    const { result, baselineSummary: summary } = made({ ...one, id: '1d' });
    for (const [otherName, other] of findings) {
      const { result: otherResult, baselineSummary: otherSummary } = made({ ...other, id: '2d' });
      if (JSON.stringify(summary) !== JSON.stringify(otherSummary)) continue;
      const looks = groupIntoBugs([result, otherResult], summary, ofFile.service).flatMap((bug) => {
        const lines = knownLines(bug, view).map((line) => line.replace(/ #.*/, ''));
        const { diagnosis, differences } = scheduleFinding(bug.representative)!;
        return lines.length > 0 ? JSON.stringify([lines, diagnosis, differences]) : [];
      });
      if (new Set(looks).size < looks.length) lookAlikes.push(`${oneName}, ${otherName}`);
    }
  }
  expect(lookAlikes).toEqual([]);
});
