// RIGHT: the payment is booked once under its unique number; every delivery finishes an unfinished fiscal receipt with the stored idempotency key, and the offset is committed only afterwards; a login has no business effect.
import { randomUUID } from 'node:crypto';
import { call, consume, q, tx } from '../lib.mjs';

await consume('prodlenka', 'oplaty', async (m) => {
  const p = await tx(async (q) => {
    const {
      rows: [n],
    } = await q(
      'INSERT INTO platezhi (nomer_platezha, dogovor, summa) VALUES ($1,$2,$3) ON CONFLICT (nomer_platezha) DO NOTHING RETURNING *',
      [m.nomerPlatezha, m.dogovor, m.summa],
    );
    if (!n) return (await q('SELECT * FROM platezhi WHERE nomer_platezha = $1', [m.nomerPlatezha])).rows[0];
    const {
      rows: [d],
    } = await q(
      `UPDATE dogovory SET dolg = dolg - $2, sostoyanie = CASE WHEN dolg <= $2 THEN 'oplachen' ELSE 'est_dolg' END WHERE nomer = $1 RETURNING dolg`,
      [m.dogovor, m.summa],
    );
    await q('INSERT INTO istoriya_dolga (platezh_id, bylo, stalo) VALUES ($1,$2,$3)', [n.id, d.dolg + m.summa, d.dolg]);
    return n;
  });
  if (p.chek_probit) return;
  const { token } = await call(`${process.env.KASSA_URL}/api/vhod`, { login: 'shkola-57', parol: 'test' });
  await call(
    `${process.env.KASSA_URL}/api/cheki`,
    { dogovor: p.dogovor, summa: p.summa, predmet: 'Gruppa prodlennogo dnya' },
    { authorization: `Bearer ${token}`, 'Idempotence-Key': p.klyuch_cheka, 'X-Request-Id': randomUUID() },
  );
  await q('UPDATE platezhi SET chek_probit = now() WHERE id = $1 AND chek_probit IS NULL', [p.id]);
});
