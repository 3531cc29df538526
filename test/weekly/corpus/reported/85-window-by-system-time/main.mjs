// https://github.com/Stratio/sparta/issues/541
// Totals per minute should follow the time in each event, but follow the system clock. Events that waited in the topic
// while the consumer was stopped are all counted in the minute in which it returns.
import { consume, FIXED, firstTime, log } from '../lib.mjs';

const isName = (value) => typeof value === 'string' && /^[\w.-]{1,200}$/.test(value);
const isTime = (value) => typeof value === 'string' && /^[12]\d{3}-/.test(value) && !Number.isNaN(Date.parse(value));

consume('rollup', 'sales', async (db, { event_id, shop, amount, sold_at }) => {
  if (!isName(event_id) || !isName(shop) || !Number.isSafeInteger(amount) || !isTime(sold_at)) {
    return log(`skipping the invalid sale ${event_id}`);
  }
  if (!(await firstTime(db, event_id))) return;
  await db.query(
    `INSERT INTO sales_per_minute VALUES ($1, date_trunc('minute', $2::timestamptz), $3)
     ON CONFLICT (shop, minute) DO UPDATE SET amount = sales_per_minute.amount + $3`,
    [shop, FIXED ? new Date(sold_at) : new Date(), amount],
  );
});
