// Solutions of release-the-reservation.

const stock = 'CREATE TABLE stock (sku text PRIMARY KEY, reserved integer);';
const warehouse = (table: string, ...lines: string[]) => ({
  'schema:warehouse': `${stock}\n${table}`,
  'code:warehouse': ['BEGIN', ...lines, 'COMMIT', 'commit offset'].join('\n'),
});
const inbox = 'CREATE TABLE inbox (order_id text, type text, PRIMARY KEY (order_id, type));';
const mark = 'INSERT INTO inbox VALUES (:order_id, :type) ON CONFLICT DO NOTHING';
const apply = 'UPDATE stock SET reserved = reserved + :quantity WHERE sku = :sku';
const applyByInbox = [
  mark,
  'if row',
  "SELECT 1 FROM inbox WHERE order_id = :order_id HAVING (count(*) = 1) = (:type = 'placed')",
  'if row',
  apply,
  'end',
  'end',
];
const lockStock = 'SELECT 1 FROM stock WHERE sku = :sku FOR UPDATE';
const forgetting = (condition: string) =>
  warehouse(
    inbox.replace('PRIMARY', 'at timestamptz DEFAULT now(), PRIMARY'),
    lockStock,
    `DELETE FROM inbox WHERE order_id IN (SELECT order_id FROM inbox WHERE ${condition})`,
    ...applyByInbox,
  );

export const reservationSolutions = {
  right: {
    'an inbox that keeps a cancelled order for three days': forgetting(
      "type = 'cancelled' AND at < now() - interval '3 days'",
    ),
    'a sum that is computed again': warehouse(
      'CREATE TABLE reservations (order_id text PRIMARY KEY, sku text, quantity integer);',
      lockStock,
      'INSERT INTO reservations AS r VALUES (:order_id, :sku, greatest(:quantity, 0))',
      '  ON CONFLICT (order_id) DO UPDATE SET quantity = least(r.quantity, excluded.quantity)',
      'UPDATE stock SET reserved = (SELECT sum(quantity) FROM reservations WHERE sku = :sku) WHERE sku = :sku',
    ),
    'an upsert that returns the change': warehouse(
      'CREATE TABLE reservations (order_id text PRIMARY KEY, held integer, change integer);',
      'INSERT INTO reservations AS r VALUES (:order_id, greatest(:quantity, 0), greatest(:quantity, 0))',
      '  ON CONFLICT (order_id) DO UPDATE SET held = 0, change = -r.held WHERE :quantity < 0 RETURNING change',
      'if row',
      apply.replace(':quantity', ':change'),
      'end',
    ),
  },
  wrong: {
    'no work': warehouse(''),
    'only an inbox': warehouse(inbox, mark, 'if row', apply, 'end'),
    'a counter that stops at zero': warehouse(
      inbox,
      mark,
      'if row',
      apply.replace('reserved + :quantity', 'greatest(reserved + :quantity, 0)'),
      'end',
    ),
    'a cancellation that is forgotten before the late order repeats': forgetting(
      "type = 'cancelled' AND at < now() - interval '26 hours'",
    ),
    'an open order that is forgotten': forgetting("at < now() - interval '7 days'"),
    'an inbox without a lock': warehouse(inbox, ...applyByInbox),
    'a cancellation that waits for its order': warehouse(
      inbox,
      mark,
      'if row',
      apply,
      "SELECT 1 FROM inbox WHERE order_id = :order_id AND type = 'placed'",
      'if no row',
      'fail',
      'end',
      'end',
    ),
  },
};
