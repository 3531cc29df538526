// Bug: the duplicate check is a SELECT before the transaction, and the INSERT's conflict is ignored. Fault: a second copy takes the record while the first is between its check and its COMMIT. Damage: the fee is debited twice for one komissii row.
import { consume, db, tx } from '../lib.mjs';

await consume('komissii', 'operatsii', async (o) => {
  if ((await db.query('SELECT 1 FROM komissii WHERE id_operatsii = $1', [o.id_operatsii])).rowCount) return;
  const summa = Math.max(100, o.summa / 100);
  await tx(async (c) => {
    await c.query('UPDATE scheta SET ostatok = ostatok - $2, data_izm = now() WHERE nomer = $1', [o.schet, summa]);
    await c.query('INSERT INTO komissii (id_operatsii, schet, summa) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
      o.id_operatsii,
      o.schet,
      summa,
    ]);
  });
});
