export const fields = ['event_id', 'ticket_id', 'from_status', 'to_status', 'changed_at'] as const;
export type TicketEvent = Record<(typeof fields)[number], string>;

/** The repository runs one transaction at a time. A failed call raises an exception. */
export interface Repository {
  begin(): Promise<void>;
  /** Inserts the event's inbox row. Returns false for a duplicate. */
  tryInbox(eventId: string): Promise<boolean>;
  saveHistory(event: TicketEvent): Promise<void>;
  commit(): Promise<void>;
  rollback(): Promise<void>;
}

/** Writes the inbox and history rows in one transaction. If it throws, the outcome is unknown. */
export async function processHistoryOnce(repo: Repository, event: TicketEvent): Promise<'applied' | 'already-applied'> {
  await repo.begin();
  let committed = false;
  try {
    if (!(await repo.tryInbox(event.event_id))) return 'already-applied';
    await repo.saveHistory(event);
    // After a failed commit the rows may still be stored. The inbox deduplicates the redelivery.
    await repo.commit();
    committed = true;
    return 'applied';
  } finally {
    // Its error must not replace the outcome.
    if (!committed) await repo.rollback().catch(() => {});
  }
}
