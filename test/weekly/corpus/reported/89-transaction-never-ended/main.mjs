// https://github.com/ballerina-platform/module-ballerinax-kafka/pull/366
// A producer begins a Kafka transaction, but does not register it with the enclosing unit of work. The transaction is
// then neither committed nor aborted, although the unit of work succeeds.
import { kafkajs } from '../../../../support/services/drivers.cjs';
import { enqueue, FIXED, leadRelay, log, poll, serve, transaction } from '../lib.mjs';

const isName = (value) => typeof value === 'string' && /^[\w.@-]{1,200}$/.test(value);

const kafka = new kafkajs.Kafka({
  brokers: process.env.KAFKA_BROKERS.split(','),
  logLevel: kafkajs.logLevel.ERROR,
  requestTimeout: 5000,
  retry: { initialRetryTime: 200, maxRetryTime: 2000, retries: 3 },
});
let producer;
let open;

/** The participants commit before the database does, so a failure in between only repeats events. */
async function unitOfWork(work) {
  const participants = [];
  try {
    return await transaction(async (db) => {
      const result = await work(db, participants);
      for (const participant of participants) await participant.commit();
      return result;
    });
  } catch (error) {
    for (const participant of participants) await participant.rollback().catch(log);
    // The producer may be fenced. Its successor also aborts a transaction that is still open.
    producer?.disconnect().catch(log);
    producer = undefined;
    throw error;
  }
}

async function send({ topic, key, payload }, participants) {
  if (!producer) {
    open = undefined;
    producer = kafka.producer({
      transactionalId: 'shipments-relay',
      idempotent: true,
      maxInFlightRequests: 1,
      createPartitioner: kafkajs.Partitioners.DefaultPartitioner,
    });
    await producer.connect();
  }
  if (!open?.isActive()) {
    const begun = await producer.transaction();
    if (FIXED) participants.push({ commit: () => begun.commit(), rollback: async () => begun.abort() });
    open = begun;
  }
  await open.send({ topic, messages: [{ key, value: JSON.stringify(payload) }] });
}

async function relayBatch(db, participants) {
  if (!(await leadRelay(db))) return;
  const { rows } = await db.query('SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY id LIMIT 20');
  for (const row of rows) {
    await send(row, participants);
    await db.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [row.id]);
  }
}

async function ship(db, { id, customer }) {
  if (![id, customer].every(isName)) return 400;
  const { rowCount } = await db.query('INSERT INTO shipments VALUES ($1, $2) ON CONFLICT DO NOTHING', [id, customer]);
  if (rowCount === 1) await enqueue(db, 'shipments', id, { event_id: `shipped-${id}`, shipment: id, customer });
}

serve({ '/shipments': (shipment) => transaction((db) => ship(db, shipment)) });
poll(() => unitOfWork(relayBatch));
