// What a search says about an entry besides its verdict.

import { writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { exploreScenario, runScenario } from '../../../src/index.ts';
import { cli } from '../../support/cli.ts';
import { outbox, relay } from './kafka/services.ts';
import { notes, runService, withService } from './network/service.ts';

const failing = `${notes}invariants: [{ name: no-notes, sql: SELECT FROM notes, message: A note exists. }]\n`;
const kafka = "new (require('kafkajs').Kafka)({ brokers: ['kafka.invalid:9092'], logLevel: 0 })";

function explore(code: string, yaml: string, ...options: string[]) {
  return withService(code, {}, ({ worker = '' }) => {
    writeFileSync(join(dirname(worker), 'scenario.yaml'), yaml);
    const args = ['explore', 'scenario.yaml', '--quick', '--entry', 'worker=main.cjs', '--faults', 'none', ...options];
    return cli(args, { cwd: dirname(worker) });
  });
}

describe('the log of a service', () => {
  const code = String.raw`console.log('started');
    for (const attempt of [1, 2]) console.warn('poll failed:', new RangeError('too far'));
    console.error('no luck \u001b[31m\u0007');
    require('node:fs').writeSync(1, '{"level":50,"time":1,"err":{"message":"broken"},"msg":"send failed"}\n');
    require('node:fs').writeSync(1, '{"level":30,"msg":"error rate is 0"}\n');
    await note(1);`;

  test('gives its errors to a counterexample', async () => {
    const { out } = await explore(code, failing);
    expect(/ {3}Errors in the log.*?\n(?=Replay)/s.exec(out)?.[0]).toMatchInlineSnapshot(`
      "   Errors in the log of worker:
           main.cjs:2: poll failed: RangeError: too far (×4)
           main.cjs:3: no luck \\u{7} (×2)
           main.cjs:4: send failed: broken (×2)
      "
    `);
    const { counterexample } = JSON.parse((await explore(code, failing, '--format', 'json')).out);
    expect(counterexample.loggedErrors[0]).toEqual({
      process: 'worker',
      location: 'main.cjs:2',
      text: 'poll failed: RangeError: too far',
      count: 4,
    });
  });

  test('says why it exits at startup', async () => {
    const { code: exitCode, err } = await explore("console.log('TOKEN is not set'); process.exit(1);", notes);
    expect([exitCode, err]).toEqual([1, expect.stringContaining('The end of its log:\n  TOKEN is not set\n')]);
  });
});

test('a crash warning keeps the lines of its error', { tags: 'slow' }, async () => {
  const code = String.raw`await note(1).catch(() => { throw new Error('one\ntwo'); });`;
  const { text } = await withService(code, {}, (entries) =>
    exploreScenario({ yaml: `${notes}invariants: [drained]` }, { entries, faults: ['error'], quick: true }),
  );
  expect(text).toMatch(/"Error: one\n {3}two"/);
});

test('one message names every group that the scenario lacks', async () => {
  const code = `for (const groupId of ['a', 'b']) {
    const consumer = ${kafka}.consumer({ groupId });
    await consumer.subscribe({ topic: groupId === 'a' ? 'orders' : 'refunds' });
    await consumer.run({ eachMessage: async () => {} });
    await note(groupId);
  }`;
  expect(String(await runService(code)).replace(/=\S*service\//g, '=')).toMatchInlineSnapshot(
    `"worker reads orders, refunds in the groups "a", "b", but the scenario does not say so. Merge these lines into the scenario. Where a name exists, update it and keep its other keys: topics: refunds: { partitions: 1 } groups: a: { topic: orders, reset: earliest } b: { topic: refunds, reset: earliest } processes: worker-consumer: { program: handler, database: app, group: a } worker-consumer2: { program: handler, database: app, group: b } Give each new process a step, such as "run: worker-consumer", and pass --entry worker-consumer=main.cjs --entry worker-consumer2=main.cjs"`,
  );
});

test('a service gets the same metrics of its process in every run', async () => {
  const code = `const os = require('node:os');
    await note([process.memoryUsage().heapUsed, process.memoryUsage.rss(), process.cpuUsage(), os.loadavg(), os.freemem()]);`;
  expect(await runService(code)).toEqual([[2 ** 25, 2 ** 27, { user: 0, system: 0 }, [0, 0, 0], 2 ** 32]]);
});

test.each([
  ['UNIQUE INDEX IF NOT EXISTS notes_pkey ON notes (id)', ['CREATE']],
  ['UNIQUE INDEX CONCURRENTLY IF NOT EXISTS notes_pkey ON public.notes (id)', ['CREATE']],
  ['UNIQUE INDEX IF NOT EXISTS other ON notes (note)', expect.stringContaining('which inbox-sim does not run')],
])('CREATE %s works only if the index exists', async (statement, expected) => {
  expect(await runService(`await note((await notePool.query('CREATE ${statement}')).command);`)).toEqual(expected);
});

describe('records without an event id', () => {
  const sendAll = (message: string) => `
    const producer = ${kafka}.producer();
    await producer.connect();
    const { rows } = await notePool.query('SELECT event_id FROM outbox WHERE NOT sent');
    for (const { event_id: id } of rows) await producer.send({ topic: 'orders', messages: [${message}] });
    await notePool.query('UPDATE outbox SET sent = true');`;
  const yaml = outbox.replaceAll('relay', 'worker');

  test.each([
    ['{ value: id }', 'value'],
    ["{ key: id, value: 'paid' }", 'key'],
    ["{ value: '{}', headers: { ref: id } }", 'header.ref'],
    ['{ value: JSON.stringify({ meta: { ref: id } }) }', 'value.meta.ref'],
  ])('end a search of %s with the key that makes it pass', async (message, path) => {
    const { code, err } = await explore(sendAll(message), yaml);
    expect([code, err.split('\n').at(-2)]).toEqual([3, `  event-id: ${path}`]);
    const located = yaml.replace('partitions: 1', `partitions: 1, event-id: ${path}`);
    expect((await explore(sendAll(message), located)).code).toBe(0);
  });

  test('are a bug if only a fault causes them', { tags: 'slow' }, async () => {
    const code = sendAll('{ value: JSON.stringify({ event_id: id }) }').replace(
      '}] });',
      "}] }).catch(() => producer.send({ topic: 'orders', messages: [{ value: id }] }));",
    );
    const { verdict, violated } = await withService(code, {}, (entries) =>
      exploreScenario({ yaml }, { entries, faults: ['error'], quick: true }),
    );
    expect({ verdict, violated }).toEqual({ verdict: 'violated', violated: ['no-lost-event'] });
  });
});

test.each([
  ['await note(1);', []],
  ["require('node:http').createServer().listen(0); await note(1);", ['a service gets no HTTP requests']],
  ['await Promise.all([note(1), note(2, new pg.Pool({ host: "db.invalid" }))]);', ['a process gets each reply']],
])('a pass of "%s" prints only the assumptions that limited it', async (code, expected) => {
  const yaml = failing.replace('FROM notes', 'FROM notes WHERE id < 0');
  const service = `setInterval(() => {}, 2 ** 30); ${code}`;
  const { out } = await explore(service, yaml);
  const printed = [...out.matchAll(/^ {3}- (.*)/gm)].map(([, text]) => text);
  const forTimer = ['a timer of more than', 'an operation that outlasts'];
  expect(printed).toEqual([...expected, ...forTimer].map((start) => expect.stringContaining(start)));
  expect(out).toContain('All assumptions: docs/reference/testing/assumptions.md');
  expect(JSON.parse((await explore(service, yaml, '--format', 'json')).out).assumptions).toHaveLength(9);
});

describe('a backlog of rows that the schema inserts', { tags: 'slow' }, () => {
  const yaml = `${outbox.replace('sent boolean', 'id serial UNIQUE, code int GENERATED ALWAYS AS (1) STORED, payload jsonb, sent boolean')}survives: [backlog]`;

  test('passes a correct relay', async () => {
    const { verdict, text } = await exploreScenario({ yaml }, { entries: relay(), faults: [] });
    expect([verdict, text]).toEqual(['held', expect.stringContaining('backlog  held: 25 inputs at once')]);
  });

  test.each([10, 40])('fails a relay that sends %d rows and marks all', async (size) => {
    const code = `
      const producer = ${kafka}.producer();
      await producer.connect();
      setInterval(async () => {
        const { rows } = await notePool.query('SELECT event_id FROM outbox WHERE NOT sent ORDER BY id LIMIT ${size}');
        if (rows.length === 0) return;
        await producer.send({ topic: 'orders', messages: rows.map((row) => ({ value: JSON.stringify(row) })) });
        await notePool.query('UPDATE outbox SET sent = true');
      }, 1000);`;
    const scenario = { yaml: yaml.replaceAll('relay', 'worker') };
    const { text, replayed } = await withService(code, {}, async (entries) => {
      const result = await exploreScenario(scenario, { entries, faults: [] });
      const { trace } = await runScenario(scenario, { entries, replay: result.counterexample?.token ?? '' });
      return {
        text: result.text,
        replayed: trace.invariants.filter(({ verdict }) => verdict === 'violated').map(({ name }) => name),
      };
    });
    expect([text, replayed]).toEqual([expect.stringContaining(`a backlog of ${size + 1} events`), ['no-lost-event']]);
  });
});
