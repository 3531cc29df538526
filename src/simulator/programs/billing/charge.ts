import { type HandlerResult, tryRollback } from '../history/process-once.ts';
import type { ConsumedRecord, Ports, SqlClient } from '../ports.ts';
import { requireEventId } from '../require-event-id.ts';

/** Whether billing stores event ids to detect duplicates. */
export type Deduplication = 'events' | 'nothing';

const insertMarkerStatement = `INSERT INTO processed_events (event_id, processed_at)
VALUES ($1, now())
ON CONFLICT (event_id) DO NOTHING
RETURNING event_id`;

/** `chargeOnce` as inline code, for readers. */
export const billingListings: Readonly<Record<Deduplication, readonly string[]>> = {
  events: [
    'BEGIN',
    'INSERT INTO processed_events (event_id, processed_at)',
    '  VALUES (:event_id, now())',
    '  ON CONFLICT (event_id) DO NOTHING RETURNING event_id  -- tryInbox',
    'if row',
    '  effect charge',
    '  COMMIT',
    'else',
    '  ROLLBACK',
    'end',
    'commit offset',
  ],
  nothing: ['effect charge', 'commit offset'],
};

/**
 * Charges for the order in `record`. The charge is a call to an external system, so a rollback cannot undo it. It runs
 * before the deduplication marker is committed: a crash in between then causes a second charge rather than a missing
 * one.
 */
export async function chargeOnce(
  { sql, effects, consumer }: Pick<Ports, 'sql' | 'effects' | 'consumer'>,
  record: ConsumedRecord,
  deduplication: Deduplication,
): Promise<HandlerResult> {
  try {
    const eventId = requireEventId(record, consumer.eventId);
    const charge = () => effects.perform('charge', eventId);
    if (deduplication === 'nothing') {
      await charge();
      return { outcome: 'applied' };
    }
    return await chargeIfNew(sql, eventId, charge);
  } catch (error) {
    return { outcome: 'unknown', error };
  }
}

async function chargeIfNew(sql: SqlClient, eventId: string, charge: () => Promise<void>): Promise<HandlerResult> {
  await sql.begin();
  try {
    const { rows } = await sql.query('tryInbox', insertMarkerStatement, [eventId]);
    if (rows.length === 0) {
      await tryRollback(sql);
      return { outcome: 'already-applied' };
    }
    await charge();
    await sql.commit();
    return { outcome: 'applied' };
  } catch (error) {
    await tryRollback(sql);
    throw error;
  }
}
