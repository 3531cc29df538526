// Holds: the numerator lock serialises requests, and the check, number, contract, audit row and event are one transaction; an expired lease resends the same event id.
import { randomUUID } from 'node:crypto';
import { db, one, poll, publish, serve, tx } from '../lib.mjs';

serve({
  'PUT /vklady': (z) =>
    tx(async (c) => {
      await c.query(`SELECT 1 FROM numeratory WHERE vid = 'vklad' FOR UPDATE`);
      let d = await one(c, 'SELECT * FROM dogovory WHERE zayavka = $1', [z.zayavka]);
      if (!d) {
        const n = await one(
          c,
          `UPDATE numeratory SET posl_nomer = posl_nomer + 1 WHERE vid = 'vklad' RETURNING posl_nomer`,
        );
        d = await one(
          c,
          `INSERT INTO dogovory (zayavka, nomer_dog, klient, summa, stavka, data_okonch) VALUES ($1, $2, $3, $4, $5, current_date + make_interval(months => $6)) RETURNING *`,
          [z.zayavka, `VK/${n.posl_nomer}`, z.klient, z.summa, z.srok_mes >= 12 ? 14.5 : 13, z.srok_mes],
        );
        await c.query(`INSERT INTO audit_deystviy (obekt, deystvie, id_zaprosa) VALUES ($1, 'otkrytie', $2)`, [
          d.id,
          randomUUID(),
        ]);
        await c.query('INSERT INTO ochered_otpravki (klyuch, soobshchenie) VALUES ($1, $2)', [
          d.klient,
          { id_sobytiya: randomUUID(), dogovor: d.id, nomer_dog: d.nomer_dog, summa: d.summa },
        ]);
      }
      return [200, { nomer_dog: d.nomer_dog }];
    }),
});

const ya = `relay-${process.pid}`;
poll(async () => {
  const s = await one(
    db,
    `UPDATE ochered_otpravki SET vladelets = $1, arenda_do = now() + interval '1200 ms', nomer_zakhvata = nomer_zakhvata + 1
    WHERE id = (SELECT id FROM ochered_otpravki WHERE NOT otpravleno AND (arenda_do IS NULL OR arenda_do < now()) ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`,
    [ya],
  );
  if (!s) return;
  await publish('vklady', s.klyuch, s.soobshchenie);
  await db.query('UPDATE ochered_otpravki SET otpravleno = true WHERE id = $1', [s.id]);
});
