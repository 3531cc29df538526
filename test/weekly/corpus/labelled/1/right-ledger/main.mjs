// RIGHT: inbox row, balances (optimistic version), postings and result event are one transaction; the relay deletes an event only after sending it, with a stored id.
import { randomUUID } from 'node:crypto';
import { consume, poll, producer, tx } from '../lib.mjs';

const send = await producer();
await consume('ledger', 'transfer-requests', (m, meta) =>
  tx(async (q) => {
    if (
      !(
        await q(
          'INSERT INTO processed_messages (message_id, kafka_offset, handled_by) VALUES ($1,$2,$3) ON CONFLICT DO NOTHING',
          [m.messageId, meta.offset, `ledger-${process.pid}`],
        )
      ).rowCount
    )
      return;
    const { rows } = await q('SELECT * FROM accounts WHERE iban = ANY($1) ORDER BY iban', [[m.debtor, m.creditor]]);
    const ok = rows.find((a) => a.iban === m.debtor).balance >= m.amount;
    if (ok)
      for (const a of rows) {
        const delta = a.iban === m.debtor ? -m.amount : m.amount;
        const r = await q(
          'UPDATE accounts SET balance = $2, lock_version = lock_version + 1, updated_at = now() WHERE iban = $1 AND lock_version = $3',
          [a.iban, a.balance + delta, a.lock_version],
        );
        if (!r.rowCount) throw new Error('stale account');
        await q('INSERT INTO postings (reference, iban, amount, balance_after) VALUES ($1,$2,$3,$4)', [
          m.reference,
          a.iban,
          delta,
          a.balance + delta,
        ]);
      }
    await q('INSERT INTO pending_events (key, body) VALUES ($1,$2)', [
      m.reference,
      {
        id: randomUUID(),
        reference: m.reference,
        outcome: ok ? 'booked' : 'insufficient_funds',
        occurredAt: new Date(),
      },
    ]);
  }),
);
poll(() =>
  tx(async (q) => {
    for (const e of (await q('SELECT * FROM pending_events ORDER BY seq LIMIT 10 FOR UPDATE')).rows) {
      await send('transfer-results', e.key, e.body);
      await q('DELETE FROM pending_events WHERE seq = $1', [e.seq]);
    }
  }),
);
