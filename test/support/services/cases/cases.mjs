import { randomUUID } from 'node:crypto';
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { pg } from '../drivers.cjs';
import { doubling } from './doubling.mjs';
import { people, relay, withOrders, withOutbox } from './parts.mjs';
import { right } from './right.mjs';
import { troubled } from './troubled.mjs';

/** As kafka-go does, it looks for its topic in the list of all topics, and never names it to the broker. */
function listing(topic) {
  return async (ask, send) => {
    const { kafka } = await import('../kafka.mjs');
    const admin = kafka.admin();
    await admin.connect();
    const topics = await admin.listTopics().finally(() => admin.disconnect());
    await relay(ask, (_, record) =>
      topics.includes(topic()) ? send(topic(), record) : Promise.reject(new Error('[3] Unknown Topic Or Partition')),
    );
  };
}

/** The broker creates the topic, but reports it as unknown in its first reply. This producer does not ask again. */
function withoutRetries(onError) {
  return async ({ id, user }) => {
    const { kafka } = await import('../kafka.mjs');
    const producer = kafka.producer({ retry: { retries: 0 } });
    await producer.connect();
    await producer.send({ topic: 'out', messages: [{ key: user, value: JSON.stringify({ id }) }] }).catch(onError);
    await producer.disconnect();
  };
}

function burn(milliseconds) {
  for (const end = performance.now() + milliseconds; performance.now() < end;);
}

/** What is wrong with each shows without a fault, or is neither a loss nor a double. */
const others = {
  'no-relay': { ...withOutbox, relay: undefined },
  'marks-only': { ...withOutbox, relay: (ask) => relay(ask, async () => {}) },
  'never-marks': {
    ...withOutbox,
    relay: (ask, send) => relay((text, ...values) => (text.startsWith('UPDATE') ? [] : ask(text, ...values)), send),
  },
  'topic-in-env': { ...withOutbox, relay: listing(() => process.env.EVENTS) },
  'topic-in-code': { ...withOutbox, relay: listing(() => 'order-events') },
  'crashes-without-topic': { ...withOrders, before: withoutRetries(() => process.exit(1)) },
  'gives-up-on-topic': { ...withOrders, before: withoutRetries(() => {}) },
  replication: {
    ...withOutbox,
    relay: () => new pg.Client({ replication: 'true' }).on('error', () => {}).connect(),
  },
  // Its offset commits go out as OffsetCommit v1, as those of sarama up to 1.40 do.
  'old-commit': {
    ...withOrders,
    commits: false,
    before() {
      const [host, port] = process.env.KAFKA_BROKERS.split(':');
      const request = Buffer.from('0000000e0008000100000000000000000000', 'hex');
      connect(Number(port), host)
        .on('error', () => {})
        .end(request);
    },
  },
  // PostgreSQL never accepts the second record.
  poison: { ...withOrders, input: [people[0], { id: 'e2', user: 'a\u0000b', n: 3 }, { ...people[1], id: 'e3' }] },
  // Of the runs that share the file MARK_FILE, only one at a time stores the second order.
  'by-chance': {
    ...withOrders,
    async handle(ask, event) {
      const file = `${process.env.MARK_FILE}.${event.id}`;
      const count = existsSync(file) ? Number(readFileSync(file, 'utf8')) : 0;
      writeFileSync(file, String(count + 1));
      if (event.id === 'e1' || count % 2 === 0) await withOrders.handle(ask, event);
    },
  },
  // Its start reads a topic of snapshots, and then leaves it.
  'reads-at-start': {
    ...withOrders,
    async start() {
      const { kafka } = await import('../kafka.mjs');
      const reader = kafka.consumer({ groupId: randomUUID(), maxWaitTimeInMs: 50 });
      const hasFetched = new Promise((resolve) => reader.on(reader.events.FETCH, resolve));
      await reader.connect();
      await reader.subscribe({ topic: 'snapshots' });
      await Promise.all([reader.run({ eachMessage() {} }), hasFetched]);
      await reader.disconnect();
    },
  },
  // A job copies each order into the mailbox, and never notes that it has.
  'copies-for-ever': {
    ...withOrders,
    sql: `${withOrders.sql} CREATE TABLE mailbox (customer text);`,
    jobPeriod: 100,
    job: (ask) => ask('INSERT INTO mailbox SELECT customer FROM orders'),
  },
  'slow-start': { ...withOrders, start: () => burn(4000) },
  'endless-start': { ...withOrders, start: () => burn(600_000) },
  // After one error it hangs for ever, and the process stays alive.
  wedge: { ...withOrders, onError: () => new Promise(() => {}) },
  'reads-triggers': {
    ...withOrders,
    async start(ask) {
      const rows = await ask("SELECT tgname FROM pg_trigger WHERE tgrelid = 'orders'::regclass");
      if (rows.length > 0) throw new Error('unknown triggers');
    },
  },
  // A failed row waits for its back-off, while the next row of the same order goes out.
  overtakes: {
    hasInbox: true,
    input: [people[0]],
    sql: `CREATE TABLE orders (customer text);
      CREATE TABLE outbox (id bigserial PRIMARY KEY, event_id uuid, customer text, step text, sent_at timestamptz, due timestamptz DEFAULT now());`,
    async relay(ask, send) {
      for (const { id, event_id, customer, step } of await ask(
        'SELECT * FROM outbox WHERE sent_at IS NULL AND due <= now() ORDER BY id',
      )) {
        const mark = await send('out', { key: customer, value: JSON.stringify({ event_id, step }) }).then(
          () => 'sent_at = now()',
          () => "due = now() + interval '1 second'",
        );
        await ask(`UPDATE outbox SET ${mark} WHERE id = $1`, id);
      }
    },
    async handle(ask, { user }) {
      await ask('INSERT INTO orders VALUES ($1)', user);
      for (const step of ['created', 'paid'])
        await ask('INSERT INTO outbox VALUES (DEFAULT, $1, $2, $3)', randomUUID(), user, step);
    },
  },
};

export const cases = { ...doubling, ...right, ...troubled, ...others };
