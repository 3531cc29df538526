// The variants as inline code, for readers. The language cannot express the others: they differ in their checkpoint,
// their errors or a rollback that has no transaction.

const tryInbox = `INSERT INTO inbox(event_id) VALUES (:event_id)
  ON CONFLICT (event_id) DO NOTHING RETURNING event_id  -- tryInbox`;
const saveHistory =
  'INSERT INTO history_events(event_id, ticket_id, from_status, to_status, changed_at) ' +
  'VALUES (:event_id, :ticket_id, :from_status, :to_status, :changed_at)  -- saveHistory';
const handleOnce = ['BEGIN', tryInbox, 'if row', `  ${saveHistory}`, '  COMMIT', 'else', '  ROLLBACK', 'end'];

export const historyListings: Readonly<Record<string, readonly string[]>> = {
  inbox: [...handleOnce, 'commit offset'],
  'offset-first': ['commit offset', ...handleOnce],
  'unknown-advances': [...handleOnce, 'commit offset', 'on any error', '  commit offset'],
  'no-inbox': ['BEGIN', saveHistory, 'COMMIT', 'commit offset'],
  'save-after-false': ['BEGIN', tryInbox, saveHistory, 'COMMIT', 'commit offset'],
  'split-history-first': ['BEGIN', saveHistory, 'COMMIT', 'BEGIN', tryInbox, 'COMMIT', 'commit offset'],
  'no-rows-is-error': [
    'BEGIN',
    tryInbox,
    'if row',
    `  ${saveHistory}`,
    '  COMMIT',
    'else',
    '  fail',
    'end',
    'commit offset',
  ],
  'split-inbox-first': [
    'BEGIN',
    tryInbox,
    'if row',
    '  COMMIT',
    '  BEGIN',
    `  ${saveHistory}`,
    '  COMMIT',
    'else',
    '  ROLLBACK',
    'end',
    'commit offset',
  ],
  'check-then-insert': [
    'BEGIN',
    'SELECT event_id FROM inbox WHERE event_id = :event_id',
    'if no row',
    '  INSERT INTO inbox(event_id) VALUES (:event_id)',
    '    RETURNING event_id  -- tryInbox',
    `  ${saveHistory}`,
    '  COMMIT',
    'else',
    '  ROLLBACK',
    'end',
    'commit offset',
  ],
};
