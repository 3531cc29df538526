// Bug: the idempotency key includes the attempt number. Fault: a lost reply from the acquirer, or a kill after the call. Damage: the card is charged twice, under two keys.
import { call, db, one, poll, serve } from '../lib.mjs';

serve({
  'POST /oplaty': async (o) => {
    await db.query(
      'INSERT INTO oplaty (nomer_zakaza, karta, summa) VALUES ($1, $2, $3) ON CONFLICT (nomer_zakaza) DO NOTHING',
      [o.nomer_zakaza, o.karta, o.summa],
    );
    return [202, { nomer_zakaza: o.nomer_zakaza }];
  },
});

poll(async () => {
  const o = await one(
    db,
    `UPDATE oplaty SET popytok = popytok + 1, sled_popytka = now() + interval '1500 ms'
    WHERE id = (SELECT id FROM oplaty WHERE status = 0 AND sled_popytka <= now() ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`,
  );
  if (!o) return;
  try {
    await call(
      `${process.env.EKV_URL}/spisanie`,
      { karta: o.karta, summa: o.summa },
      { 'Idempotency-Key': `${o.nomer_zakaza}-${o.popytok}` },
    );
  } catch (e) {
    return db.query('UPDATE oplaty SET oshibka = $2 WHERE id = $1', [o.id, e.message]);
  }
  await db.query('UPDATE oplaty SET status = 2, data_oplaty = now() WHERE id = $1', [o.id]);
});
