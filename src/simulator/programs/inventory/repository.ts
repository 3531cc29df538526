import { isJsonNumber, isJsonObject, parseJson } from '../../../common/model/json.ts';
import { isWellFormedText } from '../../../common/model/record.ts';
import { parseRowCount } from '../../../common/model/sql.ts';
import type { SqlClient } from '../ports.ts';

export interface OrderPlaced {
  readonly eventId: string;
  readonly productId: string;
  readonly quantity: number;
}

/** Database access for the inventory consumer. Each method rejects on failure. */
export interface InventoryRepository {
  begin(): Promise<void>;
  /**
   * Checks for the event's deduplication marker with a plain SELECT, which does not see another transaction's
   * uncommitted row.
   */
  isProcessed(eventId: string): Promise<boolean>;
  /** Inserts the event's deduplication marker. Rejects on a duplicate if the table has a primary key. */
  insertProcessed(eventId: string): Promise<void>;
  /** Inserts the event's deduplication marker. Returns false if the marker already exists. */
  claim(eventId: string): Promise<boolean>;
  /** Adds the order's quantity to the product's reserved stock. Rejects if the product does not exist. */
  reserve(order: OrderPlaced): Promise<void>;
  commit(): Promise<void>;
  rollback(): Promise<void>;
}

const selectStatement = 'SELECT 1 FROM processed_events WHERE event_id = $1';

const insertStatement = 'INSERT INTO processed_events (event_id, processed_at) VALUES ($1, now())';

const claimStatement = `INSERT INTO processed_events (event_id, processed_at)
VALUES ($1, now())
ON CONFLICT (event_id) DO NOTHING
RETURNING event_id`;

const reserveStatement = 'UPDATE inventory SET reserved = reserved + $1 WHERE product_id = $2';

export function sqlInventoryRepository(sql: SqlClient): InventoryRepository {
  return {
    begin: () => sql.begin(),
    isProcessed: async (eventId) => (await sql.query('sql', selectStatement, [eventId])).rows.length > 0,
    insertProcessed: async (eventId) => {
      await sql.query('mark', insertStatement, [eventId]);
    },
    claim: async (eventId) => (await sql.query('tryInbox', claimStatement, [eventId])).rows.length === 1,
    reserve: async ({ quantity, productId }) => {
      const { tag } = await sql.query('reserve', reserveStatement, [String(quantity), productId]);
      if (parseRowCount(tag) === 0) throw new Error(`there is no product "${productId}"`);
    },
    commit: () => sql.commit(),
    rollback: () => sql.rollback(),
  };
}

/** Parses a record's JSON value. @throws Error if it is not a valid event. */
export function decodeOrderPlaced(eventId: string, value: string | null): OrderPlaced {
  const payload = parseJson(value);
  if (!isJsonObject(payload)) throw new Error('the value is not a JSON object');
  const productId = payload.product_id;
  const quantity = isJsonNumber(payload.quantity) ? Number(payload.quantity) : 0;
  if (typeof productId !== 'string' || !isWellFormedText(productId))
    throw new Error('the value has no text "product_id"');
  if (!Number.isSafeInteger(quantity) || quantity < 1) {
    throw new Error('the value has no whole number "quantity" above 0');
  }
  return { eventId, productId, quantity };
}
