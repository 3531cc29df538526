import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { PgliteServer } from '../../../../../src/servers/postgres/pglite/pglite-server.ts';
import { play } from '../../../../support/play.ts';
import { openServer } from '../../../../support/server.ts';
import { actions, actorWorld, finalStores, unmet } from '../../../../support/story.ts';

let server: PgliteServer;
beforeAll(() => {
  server = openServer();
});
afterAll(() => server.close());

async function played(steps: string, more: Parameters<typeof actorWorld>[1] = {}) {
  const run = await play(server, actorWorld(steps, more));
  const { trace, world } = run;
  const records = [...world.partitions.values()].flat().flatMap((partition) => partition.records);
  return {
    run,
    actions: actions(trace),
    end: finalStores(run),
    unmet: unmet(trace),
    records: records.map(({ record }) => record),
  };
}

const start = Date.UTC(2026, 9, 3, 9);

describe('produce', () => {
  test.each([
    ['an event', 'e1', { partition: 0, key: 'k', value: '{"event_id":"e1"}' }],
    ['a record written out', '{topic: t, key: a, value: plain}', { partition: 0, key: 'a', value: 'plain' }],
    ['an event with another key', '{event: e1, key: a}', { partition: 0, key: 'a', value: '{"event_id":"e1"}' }],
    [
      'an event in another partition',
      '{event: e1, partition: 1}',
      { partition: 1, key: 'k', value: '{"event_id":"e1"}' },
    ],
    ['an event with another value', '{event: e1, value: v}', { partition: 0, key: 'k', value: 'v' }],
    ['a tombstone', '{topic: t, partition: 0, key: a, value: null}', { partition: 0, key: 'a', value: null }],
    ['a record without a key', '{topic: t, value: v}', { partition: 0, key: null, value: 'v' }],
    [
      'headers, in order, with a name twice and a null',
      '{topic: t, partition: 0, value: v, headers: [{a: x}, {b: null}, {a: "${cursor}"}]}',
      {
        partition: 0,
        key: null,
        value: 'v',
        headers: [
          ['a', 'x'],
          ['b', null],
          ['a', '0'],
        ],
      },
    ],
    [
      'an explicit timestamp',
      '{topic: t, partition: 0, value: v, timestamp: "2026-10-03T08:59:00Z"}',
      { partition: 0, key: null, value: 'v', timestamp: start - 60_000 },
    ],
    [
      'JSON with remembered values',
      '{topic: t, partition: "${cursor}", key: "k-${cursor}", value: {event_id: e9, n: 9, s: "${cursor}", none: "${nothing}", in: [1, "x${cursor}"]}}',
      { partition: 0, key: 'k-0', value: '{"event_id":"e9","n":9,"s":"0","none":null,"in":[1,"x0"]}' },
    ],
    [
      'a remembered null as the key',
      '{topic: t, partition: 0, key: "${nothing}", value: v}',
      { partition: 0, key: null, value: 'v' },
    ],
    ['unicode', '{topic: t, partition: 0, key: "ключ 🎫", value: "№"}', { partition: 0, key: 'ключ 🎫', value: '№' }],
  ])('%s', async (_, written, record) => {
    const { records, unmet } = await played(`  - A: {produce: ${written}}`);
    expect(records).toEqual([{ topic: 't', offset: 0, headers: [], timestamp: start, ...record }]);
    expect(unmet).toEqual([]);
  });

  test('remembers the record as the log stores it', async () => {
    const { actions } = await played(`
  - A: {produce: {topic: t, partition: 1, key: a, value: {event_id: e7, deep: {er: [x, 2]}}, headers: [{h: one}]}}
    as: sent
  - A: SELECT $1, $2, $3, $4, $5, $6, $7, $8
    params: ["\${sent.topic}", "\${sent.partition}", "\${sent.offset}", "\${sent.key}", "\${sent.event}", "\${sent.value.deep.er}", "\${sent.headers.h}", "\${sent.first.value}"]`);
    expect(actions).toEqual([
      'A produce ok/done t-1@0 e7',
      `A sql ok/done SELECT 1 ${JSON.stringify([['t', '1', '0', 'a', 'e7', '["x",2]', 'one', '{"event_id":"e7","deep":{"er":["x",2]}}']])}`,
    ]);
  });

  test.each(['${sent.value.nope}', '${sent.headers.nope}', '${sent.nope}', '${sent}', '${sent.1.key}'])(
    '%s has no value',
    async (expression) => {
      const { actions } = await played(`  - A: {produce: e1}\n    as: sent\n  - A: SELECT ${expression}`);
      expect(actions).toEqual(['A produce ok/done t-0@0 e1', `skipped: no-value ${expression}`]);
    },
  );

  test('with count makes records that differ in key and event', async () => {
    const { actions, end } = await played(
      '  - A: {produce: {event: e1, count: 3}}\n    as: sent\n  - A: SELECT ${sent.last.key}',
    );
    expect(actions).toEqual([
      'A produce ok/done t-0@0 e1-1',
      'A produce ok/done t-0@1 e1-2',
      'A produce ok/done t-0@2 e1-3',
      'A sql ok/done SELECT 1 [["k-3"]]',
    ]);
    expect(end).toEqual({
      't-0': ['0 k-1 {"event_id":"e1-1"}', '1 k-2 {"event_id":"e1-2"}', '2 k-3 {"event_id":"e1-3"}'],
    });
  });

  test.each([
    ['crash-before', ['ok/done t-0@0 e1-1', 'crashed/nothing'], 1],
    ['crash-after', ['ok/done t-0@0 e1-1', 'crashed/done'], 2],
    ['lost-request', ['ok/done t-0@0 e1-1', 'waiting/nothing', 'ok/done late t-0@1 e1-2', 'ok/done t-0@2 e1-3'], 3],
    [
      'kind: lost-request, retries: fail',
      ['ok/done t-0@0 e1-1', 'no-reply/nothing REQUEST_TIMED_OUT', 'ok/done t-0@1 e1-3'],
      2,
    ],
    [
      'kind: lost-reply, retries: fail',
      ['ok/done t-0@0 e1-1', 'no-reply/done REQUEST_TIMED_OUT', 'ok/done t-0@2 e1-3'],
      3,
    ],
    [
      'error: NOT_ENOUGH_REPLICAS',
      ['ok/done t-0@0 e1-1', 'error/refused NOT_ENOUGH_REPLICAS', 'ok/done t-0@1 e1-3'],
      2,
    ],
  ])('with count has the fault %s at the second record', async (fault, lines, count) => {
    const planned = fault.includes(':') ? `{${fault}, occurrence: 2}` : `{kind: ${fault}, occurrence: 2}`;
    const { actions, records, unmet } = await played(`  - A: {produce: {event: e1, count: 3}}\n    fault: ${planned}`);
    expect(actions).toEqual(lines.map((line) => `A produce ${line}`));
    expect(records.length).toBe(count);
    expect(unmet).toEqual([]);
  });

  test('is rejected by the producer if the topic has no such partition', async () => {
    const { actions, end, unmet } = await played(`
  - A: {produce: {topic: t, partition: "\${cursor}7", value: v}}
    expect: {error: UNKNOWN_TOPIC_OR_PARTITION, client: not-sent, server: nothing}
  - A: {produce: {topic: t, partition: "\${cursor}7", value: v}}`);
    expect(actions).toEqual([
      'A produce not-sent/nothing UNKNOWN_TOPIC_OR_PARTITION',
      'A produce not-sent/nothing UNKNOWN_TOPIC_OR_PARTITION',
    ]);
    expect(end).toEqual({});
    expect(unmet).toEqual(['error: expected -, found UNKNOWN_TOPIC_OR_PARTITION']);
  });
});

/** A producer without idempotence, so that the broker accepts a request that overtakes another. */
const plain = { actors: '  W: {producer: {acks: "1"}}' };

describe('a delayed produce', () => {
  test('arrives after later ones if the producer is not idempotent', async () => {
    const { actions, end, unmet } = await played(
      `
  - W: {produce: e1}
    fault: {delay: late}
    as: sent
  - W: {produce: e2}
  - say: now
    label: late
  - W: {produce: {topic: t, partition: 1, key: "\${sent.offset}", value: v}}`,
      plain,
    );
    expect(actions).toEqual([
      'W produce waiting/pending',
      'W produce ok/done t-0@0 e2',
      'W produce ok/done late t-0@1 e1',
      'W produce ok/done t-1@0 null',
    ]);
    expect(end).toEqual({ 't-0': ['0 k {"event_id":"e2"}', '1 k {"event_id":"e1"}'], 't-1': ['0 1 v'] });
    expect(unmet).toEqual([]);
  });

  test('arrives even if its sender has crashed', async () => {
    const { actions, end } = await played(
      '  - W: {produce: e1}\n    fault: {delay: 5s}\n  - crash: W\n  - advance: 1m',
      plain,
    );
    expect(actions).toEqual(['W produce waiting/pending', 'W produce crashed/done late']);
    expect(end).toEqual({ 't-0': ['0 k {"event_id":"e1"}'] });
  });

  test('breaks the order of a key, with one piece of evidence for each key', async () => {
    const { run } = await played(
      '  - W: {produce: e1}\n    fault: {delay: late}\n  - W: {produce: e2}\n  - say: now\n    label: late\nend: {violates: [key-order]}',
      { ...plain, rest: 'invariants: [key-order]' },
    );
    expect(run.invariants.map(({ verdict, evidence }) => [verdict, evidence])).toEqual([
      [
        'violated',
        [
          {
            code: 'later-before-earlier',
            step: 3,
            args: { event: 'e1', later: 'e2', key: 'k', where: 't' },
            shownArgs: { event: 'e1', later: 'e2', key: 'k', where: 't', placeKind: 'topic' },
          },
        ],
      ],
    ]);
    expect(run.verdict).toBe('as-expected');
  });
});

describe('an idempotent producer', () => {
  test('continues after a lost request', async () => {
    const { actions } = await played(`
  - A: {produce: e1}
  - A: {produce: e2}
    fault: {kind: lost-request, retries: fail}
  - A: {produce: e2}
  - A: {produce: e1}
    fault: {kind: lost-reply, retries: fail}
  - A: {produce: e2}`);
    expect(actions).toEqual([
      'A produce ok/done t-0@0 e1',
      'A produce no-reply/nothing REQUEST_TIMED_OUT',
      'A produce ok/done t-0@1 e2',
      'A produce no-reply/done REQUEST_TIMED_OUT',
      'A produce ok/done t-0@3 e2',
    ]);
  });

  test('lets no record overtake a delayed one', async () => {
    const { actions, unmet } = await played(`
  - A: {produce: e1}
  - A: {produce: e1}
    fault: {delay: late}
  - A: {produce: e2}
    expect: {client: ok}
  - say: now
    label: late
  - A: {produce: e2}`);
    expect(actions.slice(1)).toEqual([
      'A produce waiting/pending',
      'A produce waiting/pending',
      'A produce ok/done late t-0@1 e1',
      'A produce ok/done late t-0@2 e2',
      'A produce ok/done t-0@3 e2',
    ]);
    expect(unmet).toEqual([]);
  });

  test('continues after a broker outage', async () => {
    const { actions } = await played(`
  - A: {produce: e1}
  - broker: down
  - A: {produce: e2}
    expect: {error: REQUEST_TIMED_OUT}
  - advance: 2m
  - broker: up
  - A: {produce: e2}`);
    expect(actions).toEqual([
      'A produce ok/done t-0@0 e1',
      'A produce waiting/nothing',
      'A produce no-reply/nothing REQUEST_TIMED_OUT late',
      'A produce ok/done t-0@1 e2',
    ]);
  });

  test('continues after the broker rejects a request', async () => {
    const { actions } = await played(`
  - A: {produce: e1}
  - broker: {refuse: {event: e2, error: MESSAGE_TOO_LARGE}}
  - A: {produce: e2}
    expect: {error: MESSAGE_TOO_LARGE}
  - broker: {accept: {event: e2}}
  - A: {produce: e2}`);
    expect(actions).toEqual([
      'A produce ok/done t-0@0 e1',
      'A produce error/refused MESSAGE_TOO_LARGE',
      'A produce ok/done t-0@1 e2',
    ]);
  });
});

describe('a topic whose replication is paused', () => {
  const paused = '  - broker: {pause-replication: t}\n';

  test('does not answer acks=all or serve the record until replication resumes', async () => {
    const { actions, end, unmet } = await played(`${paused}  - A: {produce: e1}
    expect: {client: ok}
  - A: fetch
  - broker: {resume-replication: t}
  - A: fetch
  - A: {produce: e2}`);
    expect(actions).toEqual([
      'A produce waiting/done',
      'A fetch ok/done nothing',
      'A produce ok/done late t-0@0 e1',
      'A fetch ok/done t-0@0 e1',
      'A produce ok/done t-0@1 e2',
    ]);
    expect([Object.keys(end), unmet]).toEqual([['t-0'], []]);
  });

  test('answers acks=1, and a new leader does not have the record', async () => {
    const { actions, end } = await played(
      `${paused}  - W: {produce: e1}\n  - A: fetch\n  - broker: {fail-over: t}\n  - A: fetch\n  - W: {produce: e2}\n  - A: fetch`,
      plain,
    );
    expect(actions).toEqual([
      'W produce ok/done t-0@0 e1',
      'A fetch ok/done nothing',
      'A fetch ok/done nothing',
      'W produce ok/done t-0@0 e2',
      'A fetch ok/done t-0@0 e2',
    ]);
    expect(end).toEqual({ 't-0': ['0 k {"event_id":"e2"}'] });
  });

  test('counts the lag of its groups only up to the replicated offset', async () => {
    const { unmet, run } = await played(
      `  - W: {produce: e1}
  - A: fetch
  - A: {commit-offset: {partition: 0, offset: 1}}
${paused}  - W: {produce: e2}
    expect: {lag: {g: {t: {0: 0}}}, log: {t: {0: [e1, e2]}}}
  - broker: {resume-replication: t}
    expect: {lag: {g: {t: {0: 1}}}}
${paused}  - W: {produce: e2}
    expect: {lag: {g: {t: {0: 1}}}}
  - broker: {fail-over: t}
    expect: {lag: {g: {t: {0: 1}}}, log: {t: {0: [e1, e2]}}}
  - W: {produce: e2}
    expect: {lag: {g: {t: {0: 2}}}}`,
      plain,
    );
    expect([run.verdict, unmet]).toEqual(['as-expected', []]);
  });

  test('lets an idempotent producer send the lost record to the new leader', async () => {
    const { actions } = await played(`  - A: {produce: e1}
${paused}  - A: {produce: e2}
  - broker: {fail-over: t}
  - A: {produce: e1}`);
    expect(actions.slice(1)).toEqual([
      'A produce waiting/done',
      'A produce ok/done late t-0@1 e2',
      'A produce ok/done t-0@2 e1',
    ]);
  });
});

describe('a producer with acks=0', () => {
  const silent = { actors: '  W: {producer: {acks: "0"}}' };

  test('learns neither offsets nor errors', async () => {
    const { actions, end, unmet } = await played(
      `
  - W: {produce: e1}
    as: sent
  - W: {produce: {topic: t, partition: 1, key: "\${sent.offset}", value: v}}
  - broker: {refuse: {event: e2, error: NOT_ENOUGH_REPLICAS}}
  - W: {produce: e2}`,
      silent,
    );
    expect(actions).toEqual([
      'W produce ok/done t-0@-1 e1',
      'W produce ok/done t-1@-1 null',
      'W produce ok/done t-0@-1 e2',
    ]);
    expect(end).toEqual({ 't-0': ['0 k {"event_id":"e1"}'], 't-1': ['0 -1 v'] });
    expect(unmet).toEqual([]);
  });
});

describe('enqueue', () => {
  const two = '  - W: {enqueue: e1}\n    as: first\n  - W: {enqueue: e2}\n    as: second\n';

  test('sends nothing by itself', async () => {
    const { actions, end, run } = await played(two, plain);
    expect([actions, end]).toEqual([[], {}]);
    expect(run.trace.filter(({ kind }) => kind === 'record-queued')).toEqual([
      { kind: 'record-queued', actor: 'W', topic: 't', partition: 0, key: 'k', event: 'e1' },
      { kind: 'record-queued', actor: 'W', topic: 't', partition: 0, key: 'k', event: 'e2' },
    ]);
  });

  test('is acked in any order', async () => {
    const { actions, end } = await played(`${two}  - W: {ack: second}\n  - W: {ack: first}`, plain);
    expect(actions).toEqual(['W produce ok/done t-0@0 e2', 'W produce ok/done t-0@1 e1']);
    expect(end).toEqual({ 't-0': ['0 k {"event_id":"e2"}', '1 k {"event_id":"e1"}'] });
  });

  test('is acked twice: without idempotence, the retry appends a duplicate', async () => {
    const { actions } = await played(`${two}  - W: {ack: first}\n    fault: lost-reply\n  - W: {ack: first}`, plain);
    expect(actions).toEqual(['W produce no-reply/done REQUEST_TIMED_OUT', 'W produce ok/done t-0@1 e1']);
  });

  test('is acked twice: the broker knows the sequence number, and appends nothing', async () => {
    const { actions, end } = await played(
      '  - A: {enqueue: e1}\n    as: first\n  - A: {ack: first}\n    as: sent\n  - A: {ack: first}',
    );
    expect(actions).toEqual(['A produce ok/done t-0@0 e1', 'A produce ok/done t-0@0 e1']);
    expect(end).toEqual({ 't-0': ['0 k {"event_id":"e1"}'] });
  });

  test('is abandoned: the client gets the error, and the broker receives nothing', async () => {
    const { actions, end, unmet } = await played(
      `${two}  - W: {nack: first}\n  - W: {nack: {record: second, error: MESSAGE_TOO_LARGE}}\n    expect: {error: MESSAGE_TOO_LARGE}`,
      plain,
    );
    expect(actions).toEqual(['W produce error/nothing REQUEST_TIMED_OUT', 'W produce error/nothing MESSAGE_TOO_LARGE']);
    expect([end, unmet]).toEqual([{}, []]);
  });

  test('is lost when its actor crashes', async () => {
    const { actions, end } = await played(
      `${two}  - crash: W\n  - restart: W\n  - W: {ack: first}\n  - W: {nack: second}`,
      plain,
    );
    expect(actions).toEqual(['skipped: no-value first', 'skipped: no-value second']);
    expect(end).toEqual({});
  });

  test('with count is acked one record at a time', async () => {
    const { actions } = await played(
      '  - W: {enqueue: {event: e1, count: 3}}\n    as: sent\n  - W: {ack: sent.last}\n  - W: {ack: sent.0}\n  - W: {nack: sent.1}',
      plain,
    );
    expect(actions).toEqual([
      'W produce ok/done t-0@0 e1-3',
      'W produce ok/done t-0@1 e1-1',
      'W produce error/nothing REQUEST_TIMED_OUT',
    ]);
  });

  test('with count is remembered as a whole', async () => {
    const { actions, run } = await played(
      '  - W: {enqueue: {event: e1, count: 3}}\n    as: sent\n  - W: {ack: sent}',
      plain,
    );
    expect(run.trace.filter(({ kind }) => kind === 'record-queued').length).toBe(3);
    expect(actions).toEqual([0, 1, 2].map((offset) => `W produce ok/done t-0@${offset} e1-${offset + 1}`));
  });

  test('is rejected if the topic has no such partition', async () => {
    const { actions } = await played(
      '  - A: {enqueue: {topic: t, partition: "${cursor}7", value: v}}\n    as: first\n  - A: {ack: first}',
    );
    expect(actions).toEqual(['skipped: refused UNKNOWN_TOPIC_OR_PARTITION', 'skipped: no-value first']);
  });
});

const log =
  '  - A: {produce: e1}\n  - A: {produce: e2}\n  - A: {produce: {topic: t, partition: 1, value: {event_id: e3}}}\n';

describe('fetch', () => {
  test('returns nothing after an out-of-range offset until by_duration finds a recent record', async () => {
    const steps = `  - A: {produce: e1}
  - advance: 2h
  - A: fetch
    expect: {records: []}
  - A: {produce: e2}
  - advance: 30s
  - A: fetch
    expect: {records: [e2]}`;
    const text = actorWorld(steps).replace('reset: earliest', 'reset: "by_duration:PT1H", committed: {0: 9}');
    expect(unmet((await play(server, text)).trace)).toEqual([]);
  });

  test.each([
    ['fetch', ['t-0@0 e1, t-0@1 e2, t-1@0 e3', 'nothing']],
    ['{fetch: 1}', ['t-0@0 e1', 't-1@0 e3', 't-0@1 e2', 'nothing']],
    ['{fetch: 2}', ['t-0@0 e1, t-0@1 e2', 't-1@0 e3']],
    ['{fetch: {partition: 0}}', ['t-0@0 e1, t-0@1 e2', 'nothing']],
    ['{fetch: {partition: 1, max: 1}}', ['t-1@0 e3', 'nothing']],
  ])('%s continues from the position', async (fetch, answers) => {
    const { actions, end } = await played(log + answers.map(() => `  - A: ${fetch}`).join('\n'));
    expect(actions.slice(3)).toEqual(answers.map((answer) => `A fetch ok/done ${answer}`));
    expect(Object.keys(end)).toEqual(['t-0', 't-1']);
  });

  test.each([
    ['crash-before', ['crashed/nothing', 'skipped: dead A']],
    ['crash-after', ['crashed/done', 'skipped: dead A']],
    ['lost-request', ['no-reply/nothing', 'ok/done t-0@0 e1']],
    ['lost-reply', ['no-reply/done', 'ok/done t-0@0 e1']],
    ['{error: KAFKA_STORAGE_ERROR}', ['ok/refused KAFKA_STORAGE_ERROR nothing', 'ok/done t-0@0 e1']],
  ])('with %s does not move the position', async (fault, lines) => {
    const { actions } = await played(`${log}  - A: {fetch: 1}\n    fault: ${fault}\n  - A: {fetch: 1}`);
    expect(actions.slice(3)).toEqual(lines.map((line) => (line.startsWith('skipped') ? line : `A fetch ${line}`)));
  });

  test('starts again after a crash, which loses the position', async () => {
    const { actions } = await played(
      `${log}  - A: {fetch: 1}\n  - A: {commit-offset: {partition: 0, offset: 1}}\n  - A: fetch\n  - restart: A\n  - A: fetch`,
    );
    expect(actions.slice(-2)).toEqual(['A fetch ok/done t-1@0 e3, t-0@1 e2', 'A fetch ok/done t-0@1 e2, t-1@0 e3']);
  });

  test('feeds each record to SQL and to an outcome', async () => {
    const { actions, end } = await played(`${log}  - A: fetch
    as: got
  - A: INSERT INTO notes VALUES (\${each.offset}::int + 10 * \${each.partition}::int, \${each.event})
    each: got
    concludes: applied
    fault: {error: "53300", occurrence: 2}`);
    expect(actions.slice(4)).toEqual([
      'A sql ok/done INSERT 0 1',
      'A concludes applied t-0@0 e1',
      'A sql error/refused 53300',
      'A concludes applied t-0@1 e2',
      'A sql ok/done INSERT 0 1',
      'A concludes applied t-1@0 e3',
    ]);
    expect(end['db.notes']).toEqual([
      ['0', 'e1'],
      ['10', 'e3'],
    ]);
  });
});

describe('commit-offset', () => {
  test.each([
    ['{offset: 1, partition: 0}', ['0: 1'], { 'g t-0': 1 }],
    ['{offsets: {0: 2, 1: 1}}', ['0: 2', '1: 1'], { 'g t-0': 2, 'g t-1': 1 }],
    ['{offset: 0, partition: 0}', ['0: 0'], { 'g t-0': 0 }],
    ['{offset: 99, partition: 1}', ['1: 99'], { 'g t-1': 99 }],
    ['{offset: 1, partition: 0, metadata: "by hand"}', ['0: 1'], { 'g t-0': 1 }],
    ['{offset: "${cursor}", partition: "${cursor}"}', ['0: 0'], { 'g t-0': 0 }],
    ['{offset: "${got.last.offset}", partition: "${got.last.partition}"}', ['1: 0'], { 'g t-1': 0 }],
    ['{offset: "${got.last.next}", partition: "${got.last.partition}"}', ['1: 1'], { 'g t-1': 1 }],
  ])('%s', async (written, answers, committed) => {
    const { actions, end } = await played(`${log}  - A: fetch\n    as: got\n  - A: {commit-offset: ${written}}`);
    expect(actions.slice(4)).toEqual(answers.map((answer) => `A commit-offset ok/done ${answer}`));
    expect(Object.fromEntries(Object.entries(end).filter(([name]) => name.startsWith('g ')))).toEqual(committed);
  });

  test('overwrites blindly, backwards too', async () => {
    const { end } = await played(
      `${log}  - A: {commit-offset: {offset: 2, partition: 0}}\n  - A: {commit-offset: {offset: 1, partition: 0}}`,
    );
    expect(end['g t-0']).toBe(1);
  });

  test.each([
    ['{offset: -1, partition: 0}', 'A commit-offset not-sent/nothing IllegalArgumentException'],
    ['{offset: "-1${cursor}", partition: 0}', 'A commit-offset not-sent/nothing IllegalArgumentException'],
    ['{offset: 1, partition: "${cursor}7"}', 'A commit-offset error/refused UNKNOWN_TOPIC_OR_PARTITION'],
    ['{offset: "-1${cursor}", partition: 0, async: true}', 'A commit-offset not-sent/nothing IllegalArgumentException'],
  ])('%s is rejected', async (written, line) => {
    const { actions, end } = await played(`  - A: {commit-offset: ${written}}`);
    expect([actions, end]).toEqual([[line], {}]);
  });

  test.each([
    ['crash-before', 'crashed/nothing', undefined],
    ['crash-after', 'crashed/done', 1],
    ['{kind: lost-request, retries: fail}', 'no-reply/nothing REQUEST_TIMED_OUT', undefined],
    ['{kind: lost-reply, retries: fail}', 'no-reply/done REQUEST_TIMED_OUT', 1],
    ['{error: NOT_COORDINATOR}', 'error/refused NOT_COORDINATOR', undefined],
  ])('with %s, sync or async', async (fault, line, committed) => {
    for (const async of [false, true]) {
      const { actions, end } = await played(
        `${log}  - A: {commit-offset: {offset: 1, partition: 0, async: ${async}}}\n    fault: ${fault}`,
      );
      expect([async, actions.slice(3), end['g t-0']]).toEqual([async, [`A commit-offset ${line}`], committed]);
    }
  });

  test.each([
    [false, ['waiting/nothing', 'ok/done late 0: 1'], 1],
    [true, ['no-reply/nothing REQUEST_TIMED_OUT'], undefined],
  ])('is retried only if it is synchronous (async: %s)', async (async, lines, committed) => {
    const { actions, end } = await played(
      `  - A: {commit-offset: {offset: 1, partition: 0, async: ${async}}}\n    fault: lost-request`,
    );
    expect([actions, end['g t-0']]).toEqual([lines.map((line) => `A commit-offset ${line}`), committed]);
  });

  test.each(['lost-request', '{error: NOT_COORDINATOR}'])(
    'that is async and has %s is not resent by the next commit',
    async (fault) => {
      for (const async of [false, true]) {
        const { run } = await played(
          `${log}  - A: {commit-offset: {offset: 1, partition: 0, async: true}}\n    fault: ${fault}\n  - A: {commit-offset: {offset: 1, partition: 1, async: ${async}}}`,
        );
        const committed = run.trace.filter((event) => event.kind === 'offset-committed');
        expect(committed.map(({ partition, offset }) => [partition, offset])).toEqual([[1, 1]]);
      }
    },
  );

  test('that is async is lost if the broker is down', async () => {
    const { run, actions } = await played(`${log}  - broker: down
  - A: {commit-offset: {offset: 1, partition: 0, async: true}}
    expect: {error: REQUEST_TIMED_OUT}
  - broker: up
  - A: {commit-offset: {offset: 1, partition: 1}}`);
    expect(actions.slice(3)).toEqual([
      'A commit-offset no-reply/nothing REQUEST_TIMED_OUT',
      'A commit-offset ok/done 1: 1',
    ]);
    const committed = run.trace.filter((event) => event.kind === 'offset-committed');
    expect(committed.map(({ partition, offset }) => [partition, offset])).toEqual([[1, 1]]);
  });

  test('that is async and delayed arrives once, before the next commit of its consumer', async () => {
    const { run, actions, end } = await played(`${log}  - A: {commit-offset: {offset: 1, partition: 0, async: true}}
    fault: {delay: late}
  - A: {commit-offset: {offset: 2, partition: 0}}
  - say: now
    label: late`);
    expect(actions.slice(3)).toEqual([
      'A commit-offset waiting/pending',
      'A commit-offset ok/done 0: 2',
      'A commit-offset ok/done late 0: 1',
    ]);
    const committed = run.trace.filter((event) => event.kind === 'offset-committed');
    expect(committed.map(({ previous, offset }) => [previous, offset])).toEqual([
      [null, 1],
      [1, 2],
    ]);
    expect(end['g t-0']).toBe(2);
  });

  test('that is sync and delayed arrives after the commit of the restarted consumer', async () => {
    const { actions, end } = await played(`${log}  - A: {commit-offset: {offset: 1, partition: 0}}
    fault: {delay: late}
  - restart: A
  - A: {commit-offset: {offset: 2, partition: 0}}
  - say: now
    label: late`);
    expect(actions.slice(3)).toEqual(
      ['A commit-offset waiting/pending', 'A commit-offset ok/done 0: 2', 'A commit-offset crashed/done late 0: 1'].map(
        (line) => line.replace(' late 0: 1', ' late'),
      ),
    );
    expect(end['g t-0']).toBe(1);
  });
});

describe('seek', () => {
  test.each([
    ['{partition: 0, offset: 1}', 't-0@1 e2, t-1@0 e3'],
    ['{partition: 1, offset: 1}', 't-0@0 e1, t-0@1 e2'],
    ['{partition: 0, offset: "${cursor}"}', 't-0@0 e1, t-0@1 e2, t-1@0 e3'],
    // An offset beyond the end is out of range, and the reset policy leads back to the beginning.
    ['{partition: 0, offset: 99}', 't-0@0 e1, t-0@1 e2, t-1@0 e3'],
  ])('%s moves the position of the next fetch and commits nothing', async (written, answer) => {
    const { actions, end } = await played(`${log}  - A: {seek: ${written}}\n  - A: fetch`);
    expect(actions.slice(3)).toEqual([`A fetch ok/done ${answer}`]);
    expect(Object.keys(end)).toEqual(['t-0', 't-1']);
  });

  test.each([
    ['{partition: 0, offset: "-1${cursor}"}', 'skipped: refused IllegalArgumentException'],
    ['{partition: 0, offset: "${nothing}"}', 'skipped: no-value ${nothing}'],
  ])('%s is rejected', async (written, line) => {
    const { run, actions } = await played(`  - A: {seek: ${written}}`);
    expect(actions).toEqual([line]);
    expect(run.verdict).toBe('inconclusive');
  });

  test('on a partition that is not assigned to the member is rejected', async () => {
    const { actions } = await played('  - M: {seek: {partition: 0, offset: 0}}', {
      actors: '  M: {group: g, subscribe: true}',
    });
    expect(actions).toEqual(['skipped: refused IllegalStateException']);
  });
});

describe('effect', () => {
  test('belongs to the last fetched record, to the event that it names, or to none', async () => {
    const { actions, end } = await played(`${log}  - A: {effect: mail}
  - A: {fetch: 1}
  - A: {effect: mail}
  - A: {effect: {name: charge, event: "e-\${cursor}"}}
  - A: {effect: {name: mail, event: null}}`);
    expect(actions.slice(3)).toEqual([
      'A effect ok/done',
      'A fetch ok/done t-0@0 e1',
      'A effect ok/done',
      'A effect ok/done',
      'A effect ok/done',
    ]);
    expect(end.ledger).toEqual(['A mail null', 'A mail e1', 'A charge e-0', 'A mail null']);
  });

  test.each([
    ['crash-before', ['crashed/nothing'], undefined],
    ['crash-after', ['crashed/done'], ['A mail x']],
    ['lost-request', ['no-reply/nothing NO_REPLY'], undefined],
    ['lost-reply', ['no-reply/done NO_REPLY'], ['A mail x']],
    ['{error: CARD_DECLINED}', ['error/refused CARD_DECLINED'], undefined],
    ['{delay: late}', ['waiting/pending', 'ok/done late'], ['A mail x']],
  ])('with the fault %s', async (fault, lines, ledger) => {
    const { actions, end, unmet } = await played(
      `  - A: {effect: {name: mail, event: x}}\n    fault: ${fault}\n  - say: now\n    label: late`,
    );
    expect(actions).toEqual(lines.map((line) => `A effect ${line}`));
    expect([end.ledger, unmet]).toEqual([ledger, []]);
  });

  test('in flight still happens if its actor crashes', async () => {
    const { actions, end } = await played(
      '  - A: {effect: {name: mail, event: x}}\n    fault: {delay: 5s}\n  - crash: A\n  - advance: 1m',
    );
    expect(actions).toEqual(['A effect waiting/pending', 'A effect crashed/done late']);
    expect(end.ledger).toEqual(['A mail x']);
  });

  test.each(['mail', '{name: mail, event: "${each.event}"}'])(
    '%s runs for each record, with a fault at the second',
    async (effect) => {
      const { actions, end } = await played(`${log}  - A: fetch
    as: got
  - A: {effect: ${effect}}
    each: got
    fault: {kind: lost-request, occurrence: 2}`);
      expect(actions.slice(4)).toEqual(['A effect ok/done', 'A effect no-reply/nothing NO_REPLY', 'A effect ok/done']);
      expect(end.ledger).toEqual(['A mail e1', 'A mail e3']);
    },
  );
});

describe('a broker that is down', () => {
  test('answers no request, and has lost nothing when it is back', async () => {
    const { actions, end, unmet } = await played(`${log}  - A: {fetch: 1}
  - broker: down
  - A: {produce: e1}
    expect: {error: REQUEST_TIMED_OUT, client: no-reply, server: nothing}
  - A: fetch
    expect: {client: no-reply}
  - A: {commit-offset: {offset: 1, partition: 0}}
    expect: {error: REQUEST_TIMED_OUT, client: no-reply, server: nothing}
  - A: SELECT 1
  - A: {effect: mail}
  - advance: 2m
  - broker: up
  - A: fetch`);
    expect(actions.slice(3)).toEqual([
      'A fetch ok/done t-0@0 e1',
      'A produce waiting/nothing',
      'A fetch no-reply/nothing',
      'A commit-offset waiting/nothing',
      'A sql ok/done SELECT 1 [["1"]]',
      'A effect ok/done',
      'A commit-offset no-reply/nothing REQUEST_TIMED_OUT late',
      'A produce no-reply/nothing REQUEST_TIMED_OUT late',
      'A fetch ok/done t-1@0 e3, t-0@1 e2',
    ]);
    expect(end).toEqual({
      't-0': ['0 k {"event_id":"e1"}', '1 k {"event_id":"e2"}'],
      't-1': ['0 null {"event_id":"e3"}'],
      ledger: ['A mail e1'],
    });
    expect(unmet).toEqual([]);
  });

  test.each([
    ['crash-before', 'crashed/nothing'],
    ['crash-after', 'crashed/nothing REQUEST_TIMED_OUT'],
    ['{kind: lost-request, retries: fail}', 'no-reply/nothing REQUEST_TIMED_OUT'],
    ['{kind: lost-reply, retries: fail}', 'no-reply/nothing REQUEST_TIMED_OUT'],
    ['{error: NOT_ENOUGH_REPLICAS}', 'no-reply/nothing REQUEST_TIMED_OUT'],
  ])('also ignores a produce with the fault %s', async (fault, line) => {
    const { actions, end } = await played(`  - broker: down\n  - A: {produce: e1}\n    fault: ${fault}`);
    expect([actions, end]).toEqual([[`A produce ${line}`], {}]);
  });

  test.each([
    ['produce', 'e1', ['waiting/nothing late', 'ok/done late t-0@0 e1'], ['t-0']],
    ['commit-offset', '{offset: 1, partition: 0}', ['waiting/nothing late', 'ok/done late 0: 1'], ['g t-0']],
    ['commit-offset', '{offset: 1, partition: 0, async: true}', ['no-reply/nothing REQUEST_TIMED_OUT late'], []],
  ])('drops a request that arrives meanwhile, so only a retry counts: %s %s', async (name, value, lines, stored) => {
    const { actions, end } = await played(
      `  - W: {${name}: ${value}}\n    fault: {delay: late}\n  - broker: down\n  - say: now\n    label: late\n  - broker: up`,
      { actors: '  W: {group: g, producer: {acks: "1"}}' },
    );
    expect(actions).toEqual(['waiting/pending', ...lines].map((line) => `W ${name} ${line}`));
    expect(Object.keys(end)).toEqual(stored);
  });

  test('gets the requests that arrive after it is back', async () => {
    const { actions, end } = await played(
      '  - broker: down\n  - W: {produce: e1}\n    fault: {delay: late}\n  - broker: up\n  - say: now\n    label: late',
      plain,
    );
    expect(actions).toEqual(['W produce waiting/pending', 'W produce ok/done late t-0@0 e1']);
    expect(end).toEqual({ 't-0': ['0 k {"event_id":"e1"}'] });
  });
});

describe('a broker that rejects', () => {
  test('the records of one event or one topic does so until it accepts them again', async () => {
    const { actions, end, unmet } = await played(`
  - broker: {refuse: {event: e1, error: NOT_ENOUGH_REPLICAS}}
  - A: {produce: e1}
    expect: {error: NOT_ENOUGH_REPLICAS, client: error, server: refused}
  - A: {produce: e2}
  - broker: {refuse: {topic: t, error: TOPIC_AUTHORIZATION_FAILED}}
  - A: {produce: e2}
    expect: {error: TOPIC_AUTHORIZATION_FAILED}
  - A: {produce: e1}
    expect: {error: NOT_ENOUGH_REPLICAS}
  - A: fetch
  - broker: {accept: {topic: t}}
  - broker: {accept: {event: e1}}
  - A: {produce: e1}`);
    expect(actions).toEqual([
      'A produce error/refused NOT_ENOUGH_REPLICAS',
      'A produce ok/done t-0@0 e2',
      'A produce error/refused TOPIC_AUTHORIZATION_FAILED',
      'A produce error/refused NOT_ENOUGH_REPLICAS',
      'A fetch ok/done t-0@0 e2',
      'A produce ok/done t-0@1 e1',
    ]);
    expect(end).toEqual({ 't-0': ['0 k {"event_id":"e2"}', '1 k {"event_id":"e1"}'] });
    expect(unmet).toEqual([]);
  });
});

describe('the topic', () => {
  test('gets more partitions: records stay, keys move, and a consumer of all old partitions reads no new one', async () => {
    const { actions, end } = await played(`
  - A: {produce: {topic: t, key: b, value: {event_id: e1}}}
  - add-partitions: {topic: t, partitions: 5}
  - advance: 5min
  - A: {produce: {topic: t, key: b, value: {event_id: e2}}}
  - A: {produce: {topic: t, partition: 4, value: {event_id: e3}}}
  - A: fetch`);
    const where = actions.slice(0, 3).map((line) => line.replace('A produce ok/done ', ''));
    expect(where).toEqual(['t-0@0 e1', 't-1@0 e2', 't-4@0 e3']);
    expect(actions.at(-1)).toBe('A fetch ok/done t-0@0 e1, t-1@0 e2');
    expect(Object.keys(end)).toEqual(['t-0', 't-1', 't-4']);
  });

  test.each([
    ['before: 1', ['1 k {"event_id":"e2"}'], 't-0@1 e2'],
    ['before: 2', undefined, 'nothing'],
    ['before: end', undefined, 'nothing'],
    ['before: 0', ['0 k {"event_id":"e1"}', '1 k {"event_id":"e2"}'], 't-0@0 e1, t-0@1 e2'],
  ])('loses records: %s', async (before, records, answer) => {
    const { actions, end } = await played(`
  - A: {produce: e1}
  - A: {produce: e2}
  - delete-records: {topic: t, partition: 0, ${before}}
  - A: fetch`);
    expect(actions.slice(2)).toEqual([`A fetch ok/done ${answer}`]);
    expect(end['t-0']).toEqual(records);
  });

  test('cannot delete records that do not exist', async () => {
    const { actions, run } = await played(
      '  - A: {produce: e1}\n  - delete-records: {topic: t, partition: 0, before: 5}',
    );
    expect(actions.slice(1)).toEqual(['skipped: refused OFFSET_OUT_OF_RANGE']);
    expect(run.verdict).toBe('inconclusive');
  });
});

describe('the result of a step with each', () => {
  const rows = `  - A: SELECT n FROM generate_series(1, 3) AS n ORDER BY n
    as: rows
`;

  test('is remembered as a whole: rows', async () => {
    const { actions } = await played(`${rows}  - A: SELECT \${each.n}::int * 10 AS ten
    each: rows
    as: tens
  - A: INSERT INTO notes VALUES (\${each.ten}::int, \${tens.last.ten})
    each: tens
  - A: SELECT id, note FROM notes ORDER BY id`);
    expect(actions.at(-1)).toBe('A sql ok/done SELECT 3 [["10","30"],["20","30"],["30","30"]]');
  });

  test('is remembered as a whole: records', async () => {
    const { actions } = await played(`${rows}  - A: {produce: {topic: t, partition: 0, key: "\${each.n}", value: v}}
    each: rows
    as: sent
  - A: SELECT \${each.key}::int
    each: sent
  - A: {produce: {topic: t, partition: 1, key: a, value: v, count: 2}}
    as: sent
  - A: SELECT \${sent.first.key}, \${sent.1.key}`);
    expect(actions.slice(4, 7)).toEqual([1, 2, 3].map((n) => `A sql ok/done SELECT 1 [["${n}"]]`));
    expect(actions.at(-1)).toBe('A sql ok/done SELECT 1 [["a-1","a-2"]]');
  });

  test('is remembered as a whole: queued records, which are then acknowledged one by one', async () => {
    const enqueue = `${rows}  - A: {enqueue: {topic: t, partition: 0, key: "\${each.n}", value: v}}
    each: rows
    as: sent
`;
    const acks = [1, 2, 3].map((n) => `A produce ok/done t-0@${n - 1} null`);
    expect((await played(`${enqueue}  - A: {ack: sent}`)).actions.slice(1)).toEqual(acks);
    expect((await played(`${enqueue}  - A: {ack: sent}\n    each: sent`)).actions.slice(1)).toEqual(acks);
    const counted = '  - A: {enqueue: {topic: t, partition: 0, value: v, count: 2}}\n    as: sent\n';
    expect((await played(`${counted}  - A: {ack: sent}`)).actions).toEqual(acks.slice(0, 2));
    expect((await played(`${counted}  - A: {nack: {record: sent, error: REQUEST_TIMED_OUT}}`)).actions).toHaveLength(2);
  });

  test('replaces an earlier value of the same name', async () => {
    const { actions } = await played(`${rows}${rows}  - A: SELECT \${each.n}::int\n    each: rows`);
    expect(actions).toHaveLength(5);
  });
});

describe('concludes', () => {
  test.each([
    ['the record that was fetched last', 'applied', 't-1@0 e3'],
    ['a record by its position', '{outcome: applied, record: "${got.first}"}', 't-0@0 e1'],
    ['a record by its number', '{outcome: applied, record: "${got.1}"}', 't-0@1 e2'],
    ['the last record', '{outcome: applied, record: "${got.last}"}', 't-1@0 e3'],
  ])('%s', async (_, concludes, record) => {
    const { actions } = await played(`${log}  - A: fetch\n    as: got\n  - A: COMMIT\n    concludes: ${concludes}`);
    expect(actions.slice(4)).toEqual(['A commit ok/done COMMIT', `A concludes applied ${record}`]);
  });

  test('from the fetch itself', async () => {
    const { actions } = await played(
      `${log}  - A: {fetch: 1}\n    concludes: already-applied\n    expect: {outcome: already-applied}`,
    );
    expect(actions.slice(3)).toEqual(['A fetch ok/done t-0@0 e1', 'A concludes already-applied t-0@0 e1']);
  });

  test.each([
    ['nothing was fetched', '  - A: fetch\n', 'applied'],
    ['the name has no record', '  - A: fetch\n    as: got\n', '{outcome: applied, record: "${got.first}"}'],
    ['the name refers to a row', '  - A: SELECT 1\n    as: got\n', '{outcome: applied, record: "${got.first}"}'],
    [
      'the name refers to several records',
      `${log}  - A: fetch\n    as: got\n`,
      '{outcome: applied, record: "${got.first.key}"}',
    ],
  ])('nothing if %s', async (_, before, concludes) => {
    const { actions, run } = await played(`${before}  - A: SELECT 2\n    concludes: ${concludes}`);
    expect(actions.slice(-2)[0]).toBe('A sql ok/done SELECT 1 [["2"]]');
    expect(actions.at(-1)).toMatch(/^skipped: no-value /);
    expect(run.verdict).toBe('inconclusive');
  });

  test('after the late reply arrives', async () => {
    const { actions } = await played(
      `${log}  - A: {fetch: 1}\n  - A: SELECT 1\n    concludes: applied\n    fault: {delay: late}\n    expect: {outcome: applied}\n  - say: now\n    label: late`,
    );
    expect(actions.slice(4)).toEqual([
      'A sql waiting/pending',
      'A sql ok/done late SELECT 1 [["1"]]',
      'A concludes applied t-0@0 e1',
    ]);
  });

  test('nothing if the actor crashed first', async () => {
    const { actions } = await played(
      `${log}  - A: {fetch: 1}\n  - A: COMMIT\n    concludes: applied\n    fault: crash-after`,
    );
    expect(actions.slice(4)).toEqual(['A commit crashed/done']);
  });

  test.each([
    ['skips an item that fails', 'B: COMMIT', '', ['e2']],
    ['covers an item that succeeds', 'B: ROLLBACK', '', ['e1', 'e2']],
    ['covers an item that fails as expected', 'B: COMMIT', 'expect: {error: 23505}', ['e1', 'e2']],
  ])('%s after a lock wait', async (_, release, modifier, events) => {
    const steps = `${log}  - A: {fetch: 2}
    as: got
  - B: BEGIN
  - B: INSERT INTO notes VALUES (0, 'x')
  - A: INSERT INTO notes VALUES (\${each.offset}, 'x')
    each: got
    concludes: applied
    ${modifier}
  - ${release}`;
    const { run } = await played(steps, { actors: '  B: {database: db}' });
    expect(run.trace.flatMap((event) => (event.kind === 'concluded' ? [event.record.event] : []))).toEqual(events);
  });

  test('nothing for an item whose statement failed unexpectedly', async () => {
    const insert = (id: string) => `  - A: INSERT INTO notes VALUES (${id}, 'x')
    each: got
    concludes: applied`;
    const steps = `${log}  - A: INSERT INTO notes VALUES (0, 'x')\n  - A: fetch\n    as: got\n`;
    const { actions } = await played(`${steps}${insert('${each.offset}')}`);
    expect(actions.filter((action) => /concludes|23505/.test(action))).toEqual([
      'A sql error/refused 23505',
      'A concludes applied t-0@1 e2',
      'A sql error/refused 23505',
    ]);
    const expected = await played(`${steps}${insert('${each.offset}')}\n    expect: {error: 23505}`);
    expect(expected.actions.filter((action) => action.includes('concludes'))).toHaveLength(3);
    const injected = await played(`${steps}${insert('${each.offset} + 5')}\n    fault: {error: 40001}`);
    expect(injected.actions.filter((action) => action.includes('concludes'))).toHaveLength(3);
  });
});

test.each([
  ['ends an idempotent producer and its queue', true, ['ClusterAuthorizationException', 'KafkaException', null]],
  ['fails one record without idempotence', false, [null, null, null]],
])('CLUSTER_AUTHORIZATION_FAILED %s', async (_, idempotence, later) => {
  const { trace } = await play(
    server,
    `{id: fatal, title: t, teaches: t, topics: {t: {partitions: 1}}, events: {e1: {topic: t, value: v}},
      actors: {P: {producer: {enable.idempotence: ${idempotence}}}},
      steps: [{P: {enqueue: e1}, as: queued}, {P: {produce: e1}, fault: {error: CLUSTER_AUTHORIZATION_FAILED}},
        {P: {ack: queued}}, {P: {produce: e1}}, {restart: P}, {P: {produce: e1}}]}`,
  );
  const errors = trace.flatMap((event) => (event.kind === 'operation' ? [event.error?.code ?? null] : []));
  expect(errors).toEqual(['CLUSTER_AUTHORIZATION_FAILED', ...later]);
});
