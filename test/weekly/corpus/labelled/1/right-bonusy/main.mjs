// RIGHT: receipts are stored under a unique number; a job locks one, credits it and marks it in one transaction, and retries without limit; credits commute.
import { hostname } from 'node:os';
import { consume, poll, q, retry, tx } from '../lib.mjs';

await retry(() =>
  q(
    `INSERT INTO zapuski_zadaniy VALUES ('nachislenie', now(), $1) ON CONFLICT (zadanie) DO UPDATE SET posledniy_start = now(), uzel = $1`,
    [`${hostname()}:${process.pid}`],
  ),
);
await consume('bonusy', 'cheki', (m, meta) =>
  q(
    'INSERT INTO vhodyashchie (nomer_cheka, dannye, razdel, smeshchenie) VALUES ($1,$2,$3,$4) ON CONFLICT (nomer_cheka) DO NOTHING',
    [m.nomer_cheka, m, meta.partition, meta.offset],
  ),
);
poll(async () => {
  let v;
  try {
    await tx(async (q) => {
      [v] = (
        await q(
          'SELECT * FROM vhodyashchie WHERE obrabotano IS NULL AND sled_popytka <= now() ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED',
        )
      ).rows;
      if (!v) return;
      const bally = Math.floor(v.dannye.summa / 20);
      await q('INSERT INTO nachisleniya (osnovanie, karta, bally) VALUES ($1,$2,$3)', [v.id, v.dannye.karta, bally]);
      await q(
        'INSERT INTO karty (karta, bally) VALUES ($1,$2) ON CONFLICT (karta) DO UPDATE SET bally = karty.bally + $2, data_izm = now()',
        [v.dannye.karta, bally],
      );
      await q('UPDATE vhodyashchie SET obrabotano = now() WHERE id = $1', [v.id]);
    });
  } catch (e) {
    if (!v) throw e;
    await q(
      `UPDATE vhodyashchie SET kol_popytok = kol_popytok + 1, tekst_oshibki = $2, sled_popytka = now() + interval '1 second' WHERE id = $1 AND obrabotano IS NULL`,
      [v.id, e.message],
    );
  }
});
