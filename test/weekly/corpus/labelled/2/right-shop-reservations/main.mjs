// Holds: the decision is taken once under the stock row's lock and commits with its event; the relay sends in order and marks afterwards, and a resend keeps its id.
import { consume, db, one, poll, publish, tx } from '../lib.mjs';

if (process.argv[2] === 'otpravka')
  poll(async () => {
    const s = await one(
      db,
      `UPDATE iskhodyashchie SET popytka = popytka + 1 WHERE uid = (SELECT uid FROM iskhodyashchie WHERE st = 'N' ORDER BY poryadok LIMIT 1) RETURNING *`,
    );
    if (!s) return;
    await publish(
      'rezervy',
      s.klyuch,
      { uid: s.uid, ...s.dannye },
      { popytka: String(s.popytka), 'vremya-otpravki': new Date().toISOString() },
    );
    await db.query(`UPDATE iskhodyashchie SET st = 'S' WHERE uid = $1`, [s.uid]);
  });
else
  await consume('sklad', 'zakazy', (z) =>
    tx(async (c) => {
      const o = await one(c, 'SELECT svobodno FROM ostatki WHERE artikul = $1 FOR UPDATE', [z.artikul]);
      const est = o.svobodno >= z.kolvo;
      const r = await one(
        c,
        `INSERT INTO rezervy (nomer_zakaza, artikul, kolvo, kod_statusa, deystvuet_do) VALUES ($1, $2, $3, $4, $5) ON CONFLICT (nomer_zakaza) DO NOTHING RETURNING *`,
        [z.nomer_zakaza, z.artikul, z.kolvo, est ? 1 : 4, est ? new Date(Date.now() + 72 * 3600e3) : null],
      );
      if (!r) return;
      if (est)
        await c.query(
          'UPDATE ostatki SET svobodno = svobodno - $2, v_rezerve = v_rezerve + $2, versiya = versiya + 1 WHERE artikul = $1',
          [z.artikul, z.kolvo],
        );
      await c.query('INSERT INTO iskhodyashchie (klyuch, dannye) VALUES ($1, $2)', [
        z.artikul,
        { rezerv_id: r.id, nomer_zakaza: r.nomer_zakaza, kod_statusa: r.kod_statusa, deystvuet_do: r.deystvuet_do },
      ]);
    }),
  );
