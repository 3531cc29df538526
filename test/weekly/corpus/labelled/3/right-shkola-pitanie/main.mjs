// RIGHT: records are stored once by their id (a repeat only counts the delivery); a job debits the account and closes the stored record in one transaction, in order.
import { consume, poll, sql, tx } from '../lib.mjs';

poll(() =>
  tx(async (q) => {
    const [v] = await q('SELECT * FROM vhodyashchie WHERE obrabotano = 0 ORDER BY npp LIMIT 1 FOR UPDATE');
    if (!v) return;
    const [s] = await q('UPDATE licevye_scheta SET balans = balans - $2 WHERE uchenik = $1 RETURNING balans', [
      v.dannye.uchenik,
      v.dannye.cena,
    ]);
    await q('INSERT INTO spisaniya (uchenik, menyu, summa, balans_posle) VALUES ($1, $2, $3, $4)', [
      v.dannye.uchenik,
      v.dannye.menyu,
      v.dannye.cena,
      s.balans,
    ]);
    await q('UPDATE vhodyashchie SET obrabotano = 1, data_obrabotki = now() WHERE npp = $1', [v.npp]);
  }),
);
await consume('pitanie', 'stolovaya', (e) =>
  sql(
    `INSERT INTO vhodyashchie (id_soobshcheniya, dannye) VALUES ($1, $2)
  ON CONFLICT (id_soobshcheniya) DO UPDATE SET kol_dostavok = vhodyashchie.kol_dostavok + 1, polucheno = now()`,
    [e.id_prohoda, e],
  ),
);
