import type { RowsCommitted } from './store-event.ts';

/** A handler module reports no outcomes, so the invariants infer its progress from these facts about each operation. */
export interface ModuleWork {
  /** Whether the handler function is running for a record, and no timer led to the operation. */
  readonly isInHandler: boolean;
  /** The rows that the operation committed. */
  readonly commits: readonly RowsCommitted[];
}
