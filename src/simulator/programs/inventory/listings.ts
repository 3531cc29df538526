// The variants as inline code, for readers.

const claim = [
  'INSERT INTO processed_events (event_id, processed_at)',
  '  VALUES (:event_id, now())',
  '  ON CONFLICT (event_id) DO NOTHING RETURNING event_id  -- tryInbox',
];
const check = 'SELECT 1 FROM processed_events WHERE event_id = :event_id';
const mark = ['INSERT INTO processed_events (event_id, processed_at)', '  VALUES (:event_id, now())  -- mark'];
const reserve = [
  'UPDATE inventory SET reserved = reserved + :quantity',
  '  WHERE product_id = :product_id  -- reserve',
];

/** Runs `work` if the `lookup` meets the `condition`, which means that the event is new. */
function handleIfNew(lookup: readonly string[], condition: string, work: readonly string[]): string[] {
  const body = [...work, 'COMMIT'].map((line) => `  ${line}`);
  return ['BEGIN', ...lookup, condition, ...body, 'else', '  ROLLBACK', 'end', 'commit offset'];
}

const selectThenInsert = handleIfNew([check], 'if no row', [...mark, ...reserve]);

export const inventoryListings: Readonly<Record<string, readonly string[]>> = {
  'processed-events': handleIfNew(claim, 'if row', reserve),
  'select-then-insert': selectThenInsert,
  'select-then-insert-no-key': selectThenInsert,
  'reserve-then-mark': handleIfNew([check], 'if no row', [...reserve, 'COMMIT', 'BEGIN', ...claim]),
  'mark-then-reserve': handleIfNew(claim, 'if row', ['COMMIT', 'BEGIN', ...reserve]),
  'reserve-every-time': ['BEGIN', ...reserve, 'COMMIT', 'commit offset'],
};
