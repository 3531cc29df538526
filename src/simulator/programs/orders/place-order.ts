import { withEventId } from '../../../common/model/event-id.ts';
import type { NewRecord } from '../../../common/model/record.ts';
import type { Ports, ProducerClient, SqlClient } from '../ports.ts';
import type { WorkResult } from '../program.ts';
import { requestTexts } from '../request.ts';

/**
 * How the service writes to PostgreSQL and Kafka. A dual write is unsafe, because no transaction covers both systems.
 */
export type WriteStrategy = 'outbox' | 'dual-db-first' | 'dual-broker-first';

type Request = Readonly<Record<string, string>>;

export type OrderPorts = Pick<Ports, 'sql' | 'producer' | 'requests'>;

const saveOrderStatement = `INSERT INTO orders (id, customer_id, status)
VALUES ($1, $2, 'pending')
ON CONFLICT (id) DO NOTHING
RETURNING id`;

const saveOutboxStatement = `INSERT INTO outbox (id, aggregate_type, aggregate_id, event_type, payload)
VALUES (gen_random_uuid(), 'order', $1, 'OrderPlaced', $2)`;

/** Handles the next order request. After a failure, the client may retry with the same order. */
export async function handleNextOrder(ports: OrderPorts, strategy: WriteStrategy): Promise<WorkResult> {
  const request = ports.requests.next();
  if (!request) return 'idle';
  try {
    await handlers[strategy](ports, requestTexts(request));
  } catch {
    // The client gets an error, even if some of the writes succeeded.
  }
  return 'handled';
}

const handlers: Readonly<Record<WriteStrategy, (ports: OrderPorts, request: Request) => Promise<void>>> = {
  outbox: ({ sql }, request) => inTransaction(sql, () => saveWithEvent(sql, request)),
  'dual-db-first': async ({ sql, producer }, request) => {
    await inTransaction(sql, () => saveOrder(sql, request));
    await producer.send(toOrderPlacedRecord(request, producer));
  },
  'dual-broker-first': async ({ sql, producer }, request) => {
    await producer.send(toOrderPlacedRecord(request, producer));
    await inTransaction(sql, () => saveOrder(sql, request));
  },
};

/** Saves the order and its event in the caller's transaction. A retry of an existing order adds no second event. */
async function saveWithEvent(sql: SqlClient, request: Request): Promise<void> {
  if (!(await saveOrder(sql, request))) return;
  await sql.query('saveOutbox', saveOutboxStatement, [orderIdOf(request), JSON.stringify(request)]);
}

/** Returns whether the order is new. */
async function saveOrder(sql: SqlClient, request: Request): Promise<boolean> {
  const { rows } = await sql.query('saveOrder', saveOrderStatement, [orderIdOf(request), request.customer_id ?? null]);
  return rows.length === 1;
}

async function inTransaction(sql: SqlClient, work: () => Promise<unknown>): Promise<void> {
  await sql.begin();
  try {
    await work();
    await sql.commit();
  } catch (error) {
    await sql.rollback().catch(() => {});
    throw error;
  }
}

/** A dual write stores no event id, so the event uses the order's id. */
function toOrderPlacedRecord(request: Request, { topic, eventId }: ProducerClient): NewRecord {
  const id = orderIdOf(request);
  const value = JSON.stringify({ event_type: 'OrderPlaced', ...request });
  return withEventId<NewRecord>({ topic, partition: null, key: id, value, headers: [] }, eventId, id);
}

function orderIdOf({ order_id = '' }: Request): string {
  return order_id;
}
