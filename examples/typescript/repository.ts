import type pg from 'pg';
import type { Repository, TicketEvent } from './process.js';

export class SqlRepository implements Repository {
  /** After a failed BEGIN or ROLLBACK, the connection must not return to the pool. */
  isBroken = false;

  constructor(private readonly client: pg.PoolClient) {}

  begin(): Promise<void> {
    return this.control('BEGIN');
  }

  async tryInbox(eventId: string): Promise<boolean> {
    const marker = await this.client.query(
      'INSERT INTO inbox(event_id) VALUES ($1) ON CONFLICT (event_id) DO NOTHING RETURNING event_id',
      [eventId],
    );
    return marker.rowCount !== 0;
  }

  async saveHistory(event: TicketEvent): Promise<void> {
    await this.client.query(
      'INSERT INTO history_events(event_id, ticket_id, from_status, to_status, changed_at) VALUES ($1, $2, $3, $4, $5)',
      [event.event_id, event.ticket_id, event.from_status, event.to_status, event.changed_at],
    );
  }

  async commit(): Promise<void> {
    await this.client.query('COMMIT');
  }

  rollback(): Promise<void> {
    return this.control('ROLLBACK');
  }

  private async control(statement: string): Promise<void> {
    try {
      await this.client.query(statement);
    } catch (error) {
      this.isBroken = true;
      throw error;
    }
  }
}
