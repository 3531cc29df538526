import { Ajv } from 'ajv';
import { afterAll, describe, expect, test } from 'vitest';
import { defaultFaults } from '../../../../src/common/model/fault.ts';
import { violatedInvariants } from '../../../../src/explore/violations.ts';
import { traceSchema } from '../../../../src/simulator/json-trace/document-schema.ts';
import { traceDocument } from '../../../../src/simulator/report/json-trace.ts';
import { loadScenario } from '../../../../src/simulator/scenario/load.ts';
import { renderSnapshot } from '../../../../src/simulator/stored/snapshot/snapshot.ts';
import { createCase } from '../../../../src/simulator/suite/cases.ts';
import { explored } from '../../../support/explore.ts';
import { loadValidScenario, operationLines, outcomes, play } from '../../../support/play.ts';
import { openServer } from '../../../support/server.ts';
import { commandOn, verdictTexts } from '../../../support/shop.ts';

const server = openServer();
afterAll(() => server.close());

const bad = '{ key: anna, value: { event_id: bad, amount: -5 } }';
const garbage = '{ key: anna, value: not json }';
const good = '{ key: anna, value: { event_id: good, amount: 10 } }';

/** C and D read `orders` in groups that share a dead-letter topic; D only if `steps` name it. R reads that topic. */
function billing(invariants: string, steps: readonly string[], records = [bad]): string {
  const hasAudit = steps.some((step) => step.startsWith('D:'));
  return `id: billing
databases:
  shop:
    schema: CREATE TABLE payments (event_id text, amount int); CREATE TABLE totals (n int)
    roles: { effect: payments }
    rows: { totals: [[0]] }
topics:
  orders: { partitions: 1, records: [${records.join(', ')}] }
  dlq: { partitions: 1, config: { retention.ms: 1h } }
groups:
  billing: { topic: orders, reset: earliest, dead-letter: dlq }
  ${hasAudit ? 'audit: { topic: orders, reset: earliest, dead-letter: dlq }' : ''}
actors:
  C: { database: shop, group: billing }
  ${hasAudit ? 'D: { database: shop, group: audit }' : ''}
invariants: [${invariants}]
steps:
${['{ C: { fetch: 1 }, as: m }', ...steps].map((step) => `  - ${step}\n`).join('')}`;
}

const copy = '{ produce: { topic: dlq, key: "${m.key}", value: "${m.value}" } }';
const park = `C: ${copy}`;
const commit = 'C: { commit-offset: 1 }';
const pay = (event: string) => `{ C: "INSERT INTO payments VALUES ('${event}', 1)", concludes: applied }`;
const all = 'no-lost-event, contiguous-checkpoint, drained';
const judge = (steps: readonly string[], records?: string[], invariants = all) =>
  verdictTexts(server, billing(invariants, steps, records));
const skipsBad = 'group billing never applied bad: it continues from offset 1 and skips orders-0@0.';
const unhandled = 'C committed offset 1 for group billing before orders-0@0 was processed.';
const unparked = 'group billing will not read orders-0@0 again, but neither applied it nor sent it to topic dlq.';

describe.each([
  ['with an id', bad, skipsBad],
  ['without an id', garbage, unparked],
])('a record %s', (_, record, loss) => {
  const rejects = (fault = '') => `{ C: ${copy}, concludes: rejected${fault && `, fault: ${fault}`} }`;
  const holds = ['holds', 'holds', 'holds'];
  const lost = ['violated', loss, 'violated', unhandled, 'holds'];

  test.each<[string, string[], string[]]>([
    ['is resolved once it is parked', [park, commit], holds],
    ['may be concluded as rejected', [rejects(), commit], holds],
    ['is parked although the ack is lost', [rejects('{ kind: lost-reply, retries: fail }'), commit], holds],
    ['is lost if the send never arrives', [rejects('{ kind: lost-request, retries: fail }'), commit], lost],
    ['is lost if it is only called rejected', ['{ C: SELECT 1, concludes: rejected }', commit], lost],
    ['must be parked before the commit', [commit, park], ['holds', 'violated', unhandled, 'holds']],
    [
      'still needs its offset',
      [park],
      [
        'holds',
        'not-exercised',
        'violated',
        'every record of orders-0 is processed, but group billing is still at offset 0 of 1.',
      ],
    ],
    [
      'is lost when the dead-letter topic deletes it',
      [rejects(), commit, 'delete-records: { topic: dlq, partition: 0, before: end }'],
      [
        'violated',
        'group billing dead-lettered orders-0@0 to topic dlq, but that copy was deleted before any group applied it.',
        'holds',
        'holds',
      ],
    ],
    [
      'is lost when a new leader lacks the copy',
      [
        'broker: { pause-replication: dlq }',
        `{ C: ${copy}, concludes: rejected, fault: { kind: lost-reply, retries: fail } }`,
        'broker: { fail-over: dlq }',
        commit,
      ],
      lost,
    ],
    [
      'is not saved by the copy of another group',
      [
        'D: { fetch: 1 }\n    as: m',
        `D: ${copy}`,
        'D: { commit-offset: 1 }',
        '{ C: SELECT 1, concludes: rejected }',
        commit,
      ],
      lost,
    ],
    [
      'is not saved by another record with its key',
      ['{ C: { produce: { topic: dlq, key: anna, value: other } }, concludes: rejected }', commit],
      lost,
    ],
  ])('%s', async (_name, steps, verdicts) => expect(await judge(steps, [record])).toEqual(verdicts));
});

test('a copy is matched by its id even if the value differs', async () => {
  const wrapped = 'C: { produce: { topic: dlq, value: { event_id: "${m.event}", error: negative } } }';
  expect(await judge([wrapped, commit])).toEqual(['holds', 'holds', 'holds']);
});

test('a dropped record without an id is lost if the others have ids, but a tombstone is not', async () => {
  const steps = ['C: { fetch: 1 }', pay('good'), 'C: { commit-offset: 2 }'];
  expect(await judge(steps, [garbage, good], 'no-lost-event')).toEqual(['violated', unparked]);
  expect(await judge(steps, ['{ key: anna, value: ~ }', good], 'no-lost-event')).toEqual(['holds']);
  expect(await judge([pay('other'), ...steps], [garbage, good], 'no-lost-event')).toEqual(['holds']);
});

test('key-order tracks a dead-lettered event', async () => {
  const steps = [park, 'C: { fetch: 1 }', pay('good'), `C: "INSERT INTO payments VALUES ('bad', 1)"`];
  expect(await judge(steps, [bad, good], 'key-order')).toEqual([
    'violated',
    'bad went through topic dlq and was applied after good, although it happened first; both have the key anna.',
  ]);
});

test('data invariants do not wait for a dead-lettered event, and still count the others', async () => {
  const invariants = `{ counter-matches-events: { counter: shop.totals.n, topic: orders, add: amount } },
    { once-per-fact: { table: shop.payments, fact: event_id, topic: orders } }`;
  const withTotal = (total: number) =>
    judge([park, pay('good'), `C: UPDATE totals SET n = ${total}`, 'C: { commit-offset: 2 }'], [bad, good], invariants);
  expect(await withTotal(10)).toEqual(['holds', 'holds']);
  expect(await withTotal(5)).toEqual(['holds', 'holds']);
  expect(await withTotal(20)).toEqual([
    'violated',
    'shop.totals.n is 20, but should be 10 (initial value: 0, distinct events in topic orders: 1).',
    'holds',
  ]);
});

test('the report, the snapshot and the JSON trace name the dead-lettered record', async () => {
  const text = billing('no-lost-event', [park, commit]);
  expect((await commandOn('run', text)).out).toContain(
    'Group billing dead-lettered bad as record 0 of dlq partition 0.',
  );
  expect((await commandOn('show', text)).out).toContain('auto.offset.reset=earliest, dead-letter dlq');
  const scenario = loadValidScenario(text);
  const runs = [await play(server, text)];
  expect(renderSnapshot(createCase(scenario, null), runs)).toContain(
    'parked by group billing: orders-0@0 (bad) in dlq-0@0',
  );
  const document = traceDocument({ scenario, runs, options: { target: 'billing', variant: null, lang: 'en' } });
  expect(document.final.parked).toEqual([
    {
      group: 'billing',
      topic: 'orders',
      partition: 0,
      offset: 0,
      event: 'bad',
      copy: { topic: 'dlq', partition: 0, offset: 0 },
    },
  ]);
  expect(new Ajv().validate(traceSchema, document)).toBe(true);
});

test('without the key, the event is lost, and the report names the key', async () => {
  const { code, out } = await commandOn(
    'run',
    billing('no-lost-event', [park, commit]).replace(', dead-letter: dlq', ''),
  );
  expect(code).toBe(1);
  expect(out.replace(/\s+/g, ' ')).toContain(
    'If that is the dead-letter topic of billing, write "dead-letter: dlq" in the group.',
  );
});

describe('the variant park-unreadable', () => {
  const valid =
    '{ value: { event_id: e1, ticket_id: k, from_status: a, to_status: b, changed_at: "2026-10-03T08:00:00Z" } }';
  const history = (steps: string, programOptions = '') => `id: history
databases: { history: { schema: history } }
topics:
  t: { partitions: 1, records: [{ key: k, value: not json, headers: [{ trace: t1 }] }, ${valid}] }
  dlq: { partitions: 1 }
groups: { g: { topic: t, reset: earliest, dead-letter: dlq } }
processes: { p: { program: history, variant: park-unreadable, group: g, database: history ${programOptions} } }
invariants: [no-lost-event, contiguous-checkpoint, honest-outcome, repository-contract, drained]
steps: ${steps}`;

  test('dead-letters the record unchanged, and then commits the offset', async () => {
    const run = await play(server, history('[{ run: p, expect: { outcome: rejected } }]'));
    expect(operationLines(run.trace).slice(0, 3)).toEqual([
      'fetch ok/done',
      'produce ok/done',
      'commit-offset ok/done',
    ]);
    expect(
      run.world.partition('dlq', 0).records.map(({ record: { key, value, headers } }) => [key, value, headers]),
    ).toEqual([['k', 'not json', [['trace', 't1']]]]);
    expect([outcomes(run), run.verdict]).toEqual([['rejected', 'applied'], 'as-expected']);
  });

  test.each(['{ kind: lost-request, retries: fail }', '{ kind: lost-reply, retries: fail }', 'crash-after'])(
    'keeps the offset after %s',
    async (fault) => {
      const step = `{ run: p, fault: { produce: ${fault} }, expect: { offsets: { g: { t: { 0: "-" } } } } }`;
      expect((await play(server, history(`[${step}]`))).verdict).toBe('as-expected');
    },
  );

  test.each(['continue', 'seek-back', 'stop'])(
    'with on-unknown: %s, names the error that blocks it',
    async (option) => {
      const steps = '[broker: { refuse: { topic: dlq, error: TOPIC_AUTHORIZATION_FAILED } }, run: p]';
      const text = history(steps, `, on-unknown: ${option}`).replace(
        /invariants: .*/,
        'invariants: [no-lost-event, drained]',
      );
      expect(await verdictTexts(server, text)).toEqual([
        'holds',
        'violated',
        'group g is stuck at t-0@0: each delivery fails (TOPIC_AUTHORIZATION_FAILED).',
      ]);
    },
  );

  test('survives every fault, whereas unknown-advances loses the record', async () => {
    const search = async (variant: string | null) =>
      violatedInvariants(
        await explored(server, history('[run: p]'), {
          bound: { faults: defaultFaults, maxFaults: 1, crashes: 1 },
          variant,
        }),
      );
    expect(await search(null)).toEqual([]);
    expect(await search('unknown-advances')).toEqual(['no-lost-event', 'contiguous-checkpoint']);
  });

  test('needs a dead-letter topic, which must exist and differ from the topic of the group', () => {
    const codes = (text: string) => {
      const loaded = loadScenario(text);
      return loaded.kind === 'diagnostics' ? loaded.diagnostics.map(({ code }) => code) : [];
    };
    const withKey = (key: string) => codes(history('[run: p]').replace(', dead-letter: dlq', key));
    expect(['', ', dead-letter: dql', ', dead-letter: t', ', deadletter: dlq'].map(withKey)).toEqual([
      ['actor-lacks'],
      ['unknown-name'],
      ['wrong-value'],
      ['unknown-key'],
    ]);
    const rejects = billing(all, ['{ C: SELECT 1, concludes: rejected }']);
    expect(codes(rejects.replace(', dead-letter: dlq', ''))).toEqual(['actor-lacks']);
  });
});
