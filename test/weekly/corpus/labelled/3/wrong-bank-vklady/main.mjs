// WRONG: the relay takes only rows with status 0 and nothing frees a claim whose owner is gone; a kill after the claim's COMMIT (or its lost reply) leaves status 1 for ever, and the event of the opened deposit is never sent.
import { consume, forever, poll, producer, sql, tx } from '../lib.mjs';

const send = await producer();
poll(async () => {
  const [m] = await sql(`UPDATE ochered SET status = 1, popytki = popytki + 1, vzyato = now()
    WHERE id = (SELECT id FROM ochered WHERE status = 0 ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`);
  if (!m) return;
  await forever(() => send('vklady-otkryty', m.telo.klient, { id_sobytiya: m.uid, ...m.telo }));
  await forever(() => sql('UPDATE ochered SET status = 2 WHERE id = $1', [m.id]));
});
await consume('vklady', 'zayavleniya', (e) =>
  tx(async (q) => {
    const [v] = await q(
      `INSERT INTO vklady (zayavlenie, klient, summa, data_okonchaniya) VALUES ($1, $2, $3, current_date + $4::int)
    ON CONFLICT (zayavlenie) DO NOTHING RETURNING nomer`,
      [e.zayavlenie, e.klient, e.summa, e.srok_dney],
    );
    if (v) await q('INSERT INTO ochered (telo) VALUES ($1)', [{ vklad: v.nomer, klient: e.klient, summa: e.summa }]);
  }),
);
