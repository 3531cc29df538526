import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { CauseName } from '../../../../src/common/model/causes.ts';
import { causeLessons } from '../../../../src/common/model/causes.ts';
import { LANGUAGES, type Language } from '../../../../src/common/model/text.ts';
import { wordings } from '../../../../src/simulator/messages/wordings.ts';
import { sceneAt } from '../../../../src/simulator/picture/scene.ts';
import { githubReporter } from '../../../../src/simulator/report/reporters/github.ts';
import { jsonReporter } from '../../../../src/simulator/report/reporters/json.ts';
import { junitReporter } from '../../../../src/simulator/report/reporters/junit.ts';
import { tapReporter } from '../../../../src/simulator/report/reporters/tap.ts';
import { loadServiceOrFail } from '../../../../src/verify/api/load-service.ts';
import { causes } from '../../../../src/verify/causes/causes.ts';
import type { IgnoredItem, Item } from '../../../../src/verify/compare/difference.ts';
import {
  type BaselineSummary,
  emptyComparisonSummary,
  type Outcome,
  type ScheduleResult,
} from '../../../../src/verify/model/result.ts';
import { CannotVerify, type SetupError } from '../../../../src/verify/model/setup-error.ts';
import { bugParagraphs } from '../../../../src/verify/report/bug-lines.ts';
import { toSuiteSummary } from '../../../../src/verify/report/cases.ts';
import { suggestIgnore, suggestionLines } from '../../../../src/verify/report/config-suggestion.ts';
import { itemText } from '../../../../src/verify/report/differences.ts';
import { schedulePicture } from '../../../../src/verify/report/page.ts';
import { TextReport } from '../../../../src/verify/report/text-report.ts';
import { type ReportedVerification, verificationStatus } from '../../../../src/verify/report/verdict.ts';
import { type ReportSubject, ReportView } from '../../../../src/verify/report/view.ts';
import { questionDetails } from '../../../../src/verify/report/warnings.ts';
import { groupIntoBugs } from '../../../../src/verify/verdict/bugs.ts';
import { inFolder } from '../../../support/cli.ts';
import { isWider } from '../../../support/line-width.ts';
import { causeSketches } from '../../../support/verify/cause-sketches.ts';
import { changes, differs, faultPointsOf, made, ofCommand, ofFile } from '../../../support/verify/result-fixtures.ts';
import { sketches } from '../../../support/verify/sketches.ts';

const verbose: ReportSubject = { ...ofFile, isVerbose: true };
const { result: duplicated, finding } = made(sketches['no-inbox']);
const withOutcome = (id: string, outcome: Outcome): ScheduleResult => ({
  ...duplicated,
  schedule: { ...duplicated.schedule, id },
  outcome,
});
const same = withOutcome('2a', { kind: 'same' });
const notFired = withOutcome('4a', { kind: 'not-tested', reason: { name: 'not-fired' } });
const fixedPort = withOutcome('6a', { kind: 'impossible', why: 'fixed-port' });
const batched = withOutcome('backlog-4', { kind: 'no-occasion', reason: 'batched' });
const late = withOutcome('7a', { kind: 'out-of-time' });
const parked = made(sketches.parked).result;

const question = { entry: 'stock.attempts', isByName: true, differences: [differs.field('attempts', '2', '1')] };
const asking = (id: string): ScheduleResult => ({ ...withOutcome(id, { kind: 'same' }), questions: [question] });

const faultPoints = [
  ...[0, 1].flatMap((input) => faultPointsOf([changes.work, changes.offset], input)),
  ...faultPointsOf([changes.withOutbox, changes.produce], 2),
];
const baselineSummary: BaselineSummary = {
  ...made(sketches.parked).baselineSummary,
  faultPoints,
  numbered: faultPoints.filter(({ input }) => input !== 1),
  groups: [],
};
const warnings: BaselineSummary['warnings'] = [
  { kind: 'unsent-outbox', table: 'outbox', isRead: false },
  { kind: 'sent-again', topic: 'order-events', copies: 31 },
  ...[false, true].map(
    (hasCommitted) => ({ kind: 'uncommitted', group: 'stock', topic: 'orders', hasCommitted }) as const,
  ),
  { kind: 'slot-lag', source: 'events' },
];
const hints: BaselineSummary['hints'] = [
  { kind: 'input-changed-nothing', input: 2, status: 404 },
  { kind: 'topic-without-input', topic: 'refunds' },
  { kind: 'no-second-record', topic: 'orders' },
  { kind: 'no-second-record', topic: 'order-events' },
  { kind: 'topic-created', topic: 'refunds' },
  { kind: 'topic-created', topic: 'payments', partitions: 3 },
  { kind: 'commit-without-fault', table: 'jobs' },
];
const aside = (why: IgnoredItem['why'], name: string, field: string | null): IgnoredItem => ({
  sink: { kind: 'table', name },
  field,
  why,
});

function endingOf(results: ScheduleResult[], more: Partial<ReportedVerification> = {}): ReportedVerification {
  return {
    baselineSummary,
    schedules: results.map(({ schedule }) => schedule),
    results,
    ...emptyComparisonSummary,
    stoppedBy: null,
    ...more,
  };
}

const everyOutcome = endingOf(
  [
    duplicated,
    same,
    withOutcome('3a', { kind: 'finding', finding }),
    asking('3b'),
    asking('3c'),
    notFired,
    withOutcome('5a', { kind: 'not-confirmed', finding }),
    fixedPort,
    parked,
    batched,
    withOutcome('race-1', { kind: 'finding', finding: { ...finding, diagnosis: { name: 'interleaved' } } }),
    {
      ...made(sketches['poison-blocks']).result,
      outcome: {
        kind: 'poison',
        poisonHandling: { name: 'parks', sink: { kind: 'topic', name: 'orders.DLT' } },
        isAccepted: true,
      },
    },
    late,
    withOutcome('8a', { kind: 'out-of-time', unconfirmed: finding }),
  ],
  {
    unusedEntries: [{ list: 'ignore', entry: 'outbox.noet' }],
    refused: [
      { server: 'kafka', rejection: { reason: 'unsupported-request', api: 'OffsetCommit', version: 1 } },
      { server: 'stub', rejection: { reason: 'no-route', stub: 'auth', request: 'GET /keys' } },
    ],
    ignoredItems: [
      aside('id', 'outbox', 'id'),
      aside('id', 'outbox', 'payload.id'),
      aside('sequence', 'orders', 'id'),
      aside('time', 'orders', 'at'),
      aside('varies', 'orders', 'code'),
      aside('bookkeeping', 'outbox', 'attempts'),
      aside('tooling', 'shedlock', null),
      aside('tooling', 'goose_db_version', null),
      aside('background', 'pulse', null),
      aside('ignored', 'outbox', 'note'),
    ],
  },
);

const noStock = ['error: relation "stock" does not exist'];
const missingTable = { kind: 'statement', code: '42P01', message: 'relation "stock" does not exist' } as const;
const deadLetterTopic = { kind: 'topic', name: 'orders.DLT' } as const;
const obstacles: readonly (readonly [SetupError, string[]?])[] = [
  [{ kind: 'setup-failed', step: '/shop/seed.sql:3', detail: 'syntax error at or near "FORM"\nA hint.' }],
  [{ kind: 'setup-failed', step: './bin/migrate', detail: 'exit 1' }, ['DB_DSN is not set']],
  [{ kind: 'port-taken', port: 8080 }],
  [{ kind: 'exits', process: 'api', status: 'exit 127' }, ['sh: 1: ./bin/api: not found']],
  [{ kind: 'exits', process: 'api', status: 'exit 1' }, ["No module named 'psycopg'"]],
  [{ kind: 'exits', process: 'api', status: 'exit 1' }, noStock],
  [{ kind: 'exits', process: 'api', status: 'exit 1' }, ['no brokers available']],
  [{ kind: 'exits', process: 'api', status: 'exit 1' }, ['Error: SHOP_DB_URL is required']],
  [
    { kind: 'exits', process: 'api', status: 'exit 1' },
    ['kafka: connected', 'OSError: [Errno 98] Address already in use'],
  ],
  [{ kind: 'exits', process: 'api', status: 'exit 1' }, ['Error: connect ECONNREFUSED 127.0.0.1:6379']],
  [{ kind: 'exits', process: 'api', status: 'exit 1' }, ['dial tcp 127.0.0.1:5432: connect: connection refused']],
  [{ kind: 'exits', process: 'api', status: 'exit 0' }],
  [{ kind: 'no-postgres' }, ['connecting to db:5432']],
  [{ kind: 'no-kafka' }],
  [{ kind: 'still-starting', milliseconds: 300_000 }, ['Starting Shop using Java 17']],
  [{ kind: 'sees-triggers' }, ['schema drift']],
  [{ kind: 'not-listening', process: 'api', port: 12_000 }, ['listening on :8080']],
  [{ kind: 'topic-not-read', topic: 'orders', reads: ['orders.v1'] }],
  [{ kind: 'topic-not-read', topic: 'orders', reads: [] }],
  [{ kind: 'never-fetches', topic: 'orders', group: 'stock', hasListedOffsets: false }],
  [{ kind: 'never-fetches', topic: 'orders', group: 'stock', hasListedOffsets: true }],
  [{ kind: 'inputs-fail', failure: missingTable, sinks: [] }],
  [{ kind: 'inputs-fail', failure: missingTable, sinks: [deadLetterTopic] }],
  [{ kind: 'inputs-dead-lettered', inputs: [0, 1].map((input) => ({ input, sink: deadLetterTopic, failure: null })) }],
  [
    {
      kind: 'keeps-failing',
      failure: { kind: 'call', stub: 'region', request: 'POST /imports/m1', status: 400 },
      work: { kind: 'row', table: 'outbox', item: [['move', 'm1']] },
    },
    ['region said 400'],
  ],
  [
    {
      kind: 'keeps-failing',
      failure: { kind: 'produce', topic: 'order-events', error: 'MESSAGE_TOO_LARGE' },
      work: { kind: 'record', group: 'stock', topic: 'orders' },
    },
  ],
  [{ kind: 'request-failed', input: 2, status: 500, body: '{"error":"no such host"}' }],
  [{ kind: 'command-failed', input: 2, status: 7, body: 'curl: (7) Failed to connect\n', isCommand: true }],
  [{ kind: 'command-failed', input: 2, status: 127, body: 'sh: 1: grpcurl: not found', isCommand: true }],
  [{ kind: 'command-failed', input: 2, status: null, body: 'timeout', isCommand: true }],
  [{ kind: 'not-saved', input: 2, from: 'json.id', status: 201, body: '{"order":{"id":7}}' }],
  [{ kind: 'not-saved', input: 2, from: 'json.id', status: 401, body: '{"error":"no token"}' }],
  [{ kind: 'helper-failed', process: 'redis', status: 'exit 0', port: 12_000 }, ['Redis is starting']],
  [{ kind: 'helper-failed', process: 'redis', status: null, port: 12_000 }, ['Running mode=standalone, port=6379.']],
  [{ kind: 'nothing-changed', statuses: [404, 404] }],
  [{ kind: 'nothing-changed', statuses: [] }],
  [{ kind: 'work-repeats', input: 0, differences: [differs.extra('table', 'orders')] }],
  [{ kind: 'never-quiet', input: -1, differences: [] }],
  [{ kind: 'never-quiet', input: 0, differences: Array(5).fill(differs.extra('table', 'ticks', [['id', '7']])) }],
  [{ kind: 'clean-runs-differ', differences: [differs.field('courier', 'bob', 'eve')] }],
  [{ kind: 'clean-runs-differ', differences: [differs.missing('table', 'vans'), differs.extra('table', 'bikes')] }],
  [{ kind: 'work-varies', differences: [differs.missing('table', 'orders')] }],
  [
    { kind: 'unhandled', input: 1, group: 'stock', topic: 'orders' },
    ['invalid byte sequence for encoding "UTF8": 0x00'],
  ],
  [{ kind: 'unknown-topic' }, ['[3] Unknown Topic Or Partition']],
  [
    {
      kind: 'missing-topics',
      topics: [
        { name: 'payments', partitions: 3 },
        { name: '2024.audit', partitions: 1 },
      ],
    },
  ],
  [{ kind: 'refused', server: 'kafka', rejection: { reason: 'share-groups' } }],
  [{ kind: 'refused', server: 'kafka', rejection: { reason: 'sasl-password', username: 'inbox_sim' } }],
  [{ kind: 'refused', server: 'postgres', rejection: { reason: 'certificate' } }],
  [{ kind: 'refused', server: 'postgres', rejection: { reason: 'replication' } }],
  [{ kind: 'slot-not-read', source: 'events' }],
  [{ kind: 'too-many-rows', table: 'cities', limit: 50_000 }],
];
const stoppedBy = (setupError: SetupError, log?: string[]) =>
  endingOf([], { baselineSummary: null, stoppedBy: new CannotVerify(setupError, log) });

const endings = {
  'every outcome': [everyOutcome, 'failed'],
  'a pass with warnings': [endingOf([same, fixedPort, parked]), 'passed'],
  'a pass with a warning of the clean run': [
    endingOf([same], { baselineSummary: { ...baselineSummary, warnings: warnings.slice(0, 1) } }),
    'passed',
  ],
  'the clean run is stuck': [stoppedBy({ kind: 'unhandled', input: 1, group: 'stock', topic: 'orders' }), 'failed'],
  'the budget ends': [endingOf([same, late]), 'inconclusive'],
  'the budget ends in the clean run': [endingOf([], { baselineSummary: null }), 'inconclusive'],
  'no fault fires': [endingOf([fixedPort]), 'invalid'],
  'a schedule is not tested': [endingOf([same, notFired, batched]), 'inconclusive'],
  'no schedule can apply': [endingOf([batched]), 'passed'],
  'an empty shard': [endingOf([]), 'invalid'],
  'Ctrl-C': [{ ...endingOf([same, late]), results: [same], stoppedBy: 'interrupt' }, 'inconclusive'],
  'a late obstacle': [
    { ...endingOf([same, late]), results: [same], stoppedBy: new CannotVerify({ kind: 'port-taken', port: 80 }) },
    'invalid',
  ],
} satisfies Record<string, [ReportedVerification, string]>;

function whole(ending: ReportedVerification, subject: ReportSubject, lang: Language): string {
  const report = new TextReport(new ReportView(subject, lang));
  const { baselineSummary: run, schedules, results } = ending;
  const middle = run ? [report.baseline(run, schedules), ...results.map((result) => report.result(result, run))] : [];
  return [report.begin(), ...middle, report.end(ending)].join('');
}

async function expectTranscript(name: string, sections: readonly (readonly [string, string])[]): Promise<void> {
  const text = sections.map(([title, body]) => `==== ${title}\n${body}`).join('\n');
  // Commands are never wrapped.
  expect(text.split('\n').filter((line) => isWider(line, 80) && !line.includes('inbox-sim '))).toEqual([]);
  expect(text.replaceAll('\n', '')).not.toMatch(/\p{Cc}|undefined/u);
  await expect(text).toMatchFileSnapshot(`transcripts/${name}.txt`);
}

test.each(Object.entries(endings))('the status if %s', (_, [ending, status]) => {
  expect(verificationStatus(ending, ofFile)).toBe(status);
});

test('with --strict, each kind of warning fails, in the exit code and in the reporters', () => {
  const strict = { ...ofFile, isStrict: true };
  const all = [
    endingOf([same]),
    endingOf([same, asking('3b')]),
    endingOf([same, parked]),
    endingOf([same], { baselineSummary: { ...baselineSummary, warnings } }),
    endingOf([same], { refused: everyOutcome.refused }),
  ];
  const failures = (ending: ReportedVerification) =>
    toSuiteSummary(ending, new ReportView(strict, 'en')).results.flatMap(({ findings }) =>
      findings.map(({ code }) => code),
    );
  expect(
    all.map((ending) =>
      [verificationStatus(ending, ofFile), verificationStatus(ending, strict), ...failures(ending)].join(' '),
    ),
  ).toEqual([
    'passed passed',
    'passed failed question',
    'passed failed parked',
    'passed failed unsent-outbox sent-again uncommitted uncommitted slot-lag',
    'passed failed refused refused',
  ]);
});

test('reordered events fail only on a topic declared as ordered', () => {
  const statusIf = (isForbidden: boolean) =>
    verificationStatus(
      endingOf([made({ ...sketches.overtakes, diagnosis: { name: 'reordered', isForbidden } }).result]),
      ofFile,
    );
  expect([statusIf(false), statusIf(true)]).toEqual(['passed', 'failed']);
});

test('two findings with the same difference are merged only if they have the same cause', () => {
  const report = new TextReport(new ReportView(verbose, 'en'));
  const reported = (['skipped', 'starts-at-latest', 'skipped'] as const).map((fix, at) =>
    report.result(made({ ...sketches[fix], id: `${at}x` }).result, baselineSummary),
  );
  expect(reported.map((text) => /\(.*?\)/.exec(text)?.[0])).toEqual(['(0x)', '(1x)', '(2x, like 0x)']);
});

test('Protobuf values are shown as fields, and other binary values as raw bytes', () => {
  const id = Buffer.from('5f0c2d1e-0000-4000-8000-000000000001').toString('hex');
  const item: Item = [
    ['key', '\\xff00'],
    ['value', `\\x0a24${id}10ac02`],
    ['note', '{"1": 2}'],
  ];
  expect(itemText(item)).toBe('key=\\xff00, value={1: 5f0c2d1e…, 2: 300}, note={"1": 2}');
});

test('the "atomic" key resolves the question about a partially failed command', () => {
  const lines = questionDetails([{ ...question, command: 2 }], new ReportView(ofFile, 'en'))
    .flat()
    .map((line) => line.trim());
  expect(lines.slice(-4)).toEqual(['If it is harmless:', 'atomic: false', 'If it is a bug:', 'atomic: true']);
});

test('does not suggest a stub to a service that has one', () => {
  const stubs = [{ name: 'bank', port: null, routes: [] }];
  const report = new TextReport(new ReportView({ ...ofFile, service: { ...ofFile.service, stubs } }, 'en'));
  expect(
    report
      .end(stoppedBy({ kind: 'request-failed', input: 2, status: 500, body: '' }))
      .match(/with a stub|a stub's response/g),
  ).toEqual(["a stub's response"]);
});

test('the input that a hint suggests for a Protobuf topic is JSON', () => {
  const topics = [{ name: 'refunds', partitions: 1, schema: { type: 'PROTOBUF', files: [] } }] as const;
  const report = new TextReport(new ReportView({ ...ofFile, service: { ...ofFile.service, topics } }, 'en'));
  const text = report.baseline({ ...baselineSummary, hints: [{ kind: 'topic-without-input', topic: 'refunds' }] }, []);
  expect(text.match(/- send: .*/g)).toEqual(['- send: { topic: refunds, value: { id: e1 } }']);
});

describe.each(LANGUAGES)('in %s', (lang) => {
  const report = (subject = ofFile) => new TextReport(new ReportView(subject, lang));
  const reported = (sketch: (typeof sketches)['parked']) => {
    const { result, baselineSummary: run } = made(sketch);
    const view = new ReportView(ofFile, lang);
    return `${bugParagraphs(groupIntoBugs([result], run, ofFile.service), run, view)
      .flat()
      .join('\n')}\n`;
  };

  test('every suggested fix', () =>
    expectTranscript(
      `suggested-fixes.${lang}`,
      Object.entries(causeSketches).map(([cause, sketch]) => [cause, reported(sketch)]),
    ));

  test('every ending and hint', () =>
    expectTranscript(`endings.${lang}`, [
      ['a whole report', whole(everyOutcome, ofFile, lang)],
      [
        'a verbose one',
        whole({ ...everyOutcome, baselineSummary: { ...baselineSummary, hints, warnings } }, verbose, lang),
      ],
      [
        'a list',
        report().list(
          baselineSummary,
          Object.values(sketches)
            .filter((_, at) => at % 6 === 0)
            .map((sketch) => made(sketch).result.schedule),
        ),
      ],
      ['a quick pass on running copies', whole(endingOf([same], { reuses: 1 }), { ...ofFile, part: 'quick' }, lang)],
      [
        'the hints of a command, in a shard',
        report({ ...ofCommand, shard: { index: 1, count: 4 } }).baseline({ ...baselineSummary, hints }, []),
      ],
      ...Object.entries(endings)
        .slice(1)
        .map(([name, [ending]]) => [name, report({ ...ofFile, hasRealKafka: true }).end(ending)] as const),
    ]));

  test('every setup error', () =>
    expectTranscript(
      `obstacles.${lang}`,
      obstacles.flatMap(([setupError, log]) => {
        const kinds = ['exits', 'no-postgres', 'topic-not-read', 'nothing-changed', 'clean-runs-differ'];
        const texts = [ofFile, ...(kinds.includes(setupError.kind) ? [ofCommand] : [])].map((subject) =>
          report(subject).end(stoppedBy(setupError, log)),
        );
        return [...new Set(texts)].map((text) => [setupError.kind, text] as const);
      }),
    ));

  test('a rejection that is the setup error is not also a warning', () => {
    const request = { server: 'kafka', rejection: { reason: 'tls-abandoned' } } as const;
    const ending = stoppedBy({ kind: 'refused', ...request }, []);
    expect(report(ofFile).end({ ...ending, refused: [request] })).toEqual(report(ofFile).end(ending));
  });

  test('a replay', () => {
    const fixes = [
      'no-inbox',
      'select-then-insert',
      'repeated-request',
      'no-idempotency-key',
      'no-ack',
      'fails-on-repeat',
    ] as const;
    const replay = (result: ScheduleResult) =>
      whole(endingOf([result]), { ...ofFile, replay: [result.schedule.id] }, lang);
    return expectTranscript(`replays.${lang}`, [
      ...fixes.map((fix) => [fix, replay(made(causeSketches[fix]).result)] as const),
      ['same', replay(same)],
    ]);
  });
});

test('the test reporters count a warning as skipped', async () => {
  const sections = (['every outcome', 'no fault fires', 'Ctrl-C', 'a late obstacle'] as const).flatMap((name) => {
    const summary = toSuiteSummary(endings[name][0], new ReportView(ofFile, 'en'));
    const planned = summary.results.length + summary.notRun.length + (summary.skipped?.length ?? 0);
    return [junitReporter, tapReporter, githubReporter, jsonReporter].map((create) => {
      const reporter = create(wordings.en);
      return `==== ${name}\n${reporter.begin(planned)}${summary.results.map(reporter.caseEnded).join('')}${reporter.end(summary)}`;
    });
  });
  await expect(sections.join('\n')).toMatchFileSnapshot('transcripts/reporters.txt');
});

test('the suggested service file is equivalent to the command line', () =>
  inFolder(async (folder) => {
    const records = join(folder, 'my: events.jsonl');
    const seed = join(folder, 'seed.sql');
    const file = join(folder, 'service.yaml');
    writeFileSync(records, '{"id":1}\n');
    writeFileSync(seed, 'SELECT 1;');
    const given = { target: `./stock --name "a, b" # 'c'`, send: [`orders=${records}`], setup: [seed] };
    const view = new ReportView({ ...ofCommand, invocation: given }, 'en');
    writeFileSync(
      file,
      suggestionLines(suggestIgnore(['stock.note'], view), view)
        .slice(1)
        .join('\n'),
    );
    const { input, processes, ignore, setup } = loadServiceOrFail({ target: file });
    const command = loadServiceOrFail(given);
    expect({ input, processes, ignore, setup }).toEqual({
      input: command.input,
      processes: command.processes,
      ignore: ['stock.note'],
      setup: command.setup,
    });
  }));

describe('the picture', () => {
  const pictureOf = (cause: CauseName) => {
    const { result, baselineSummary: run } = made(causeSketches[cause]);
    return schedulePicture(result, run, ofFile);
  };

  test.each(Object.keys(causes) as CauseName[])(
    'of %s uses only its participants, and leaves nothing in flight',
    (cause) => {
      const picture = pictureOf(cause);
      const used = picture.moments.flatMap(({ actor, message }) => [actor, message?.to ?? actor]);
      expect(used.filter((id) => !picture.cast.some((member) => member.id === id))).toEqual([]);
      expect([...sceneAt(picture, picture.moments.length).inFlight.keys()]).toEqual([]);
      expect(picture.end.next[0]?.lesson).toBe(causeLessons[cause]);
    },
  );

  test('shows both sides of a kill, and ends with the rows of the finding', () => {
    const picture = pictureOf('no-inbox');
    expect(
      picture.moments.map(({ actor, label, message }) =>
        [actor, label.en, message?.client, message?.server].join(' ').trim(),
      ),
    ).toEqual([
      'client produce ok done',
      'service fetch ok done',
      'service commit crashed done',
      'service kill',
      'service restart',
      'service fetch ok done',
      'service commit ok done',
      'service commit-offset ok done',
      'service stop',
      'service restart',
    ]);
    expect(sceneAt(picture, 10).tables.map(({ rows }) => rows.map(({ values }) => values))).toEqual([[['tea', '4']]]);
    expect(picture.end.invariants.flatMap(({ evidence }) => evidence)).toEqual([
      { en: 'product=tea: reserved is 4 instead of 2', ru: 'product=tea: reserved = 4 вместо 2' },
    ]);
  });
});
