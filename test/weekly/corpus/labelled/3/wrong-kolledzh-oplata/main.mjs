// WRONG: the event's remaining debt is "debt as read minus the payment" also for a repeat, when it is already subtracted; after a kill following the COMMIT the only event sent reports too small a debt, while the tables are right.
import { consume, producer, sql, tx } from '../lib.mjs';

const send = await producer();
await consume('buhgalteriya', 'platezhi', async (e) => {
  const sobytie = await tx(async (q) => {
    const [d] = await q('SELECT dolg FROM dogovory WHERE nomer = $1 FOR UPDATE', [e.dogovor]);
    const ostatok = d.dolg - e.summa;
    const novyy = await q(
      'INSERT INTO platezhi (kvitanciya, dogovor, summa) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING RETURNING 1',
      [e.kvitanciya, e.dogovor, e.summa],
    );
    if (novyy.length) await q('UPDATE dogovory SET dolg = $2, obnovlen = now() WHERE nomer = $1', [e.dogovor, ostatok]);
    const [p] = await q('SELECT * FROM platezhi WHERE kvitanciya = $1', [e.kvitanciya]);
    return p.opublikovan
      ? null
      : { id_sobytiya: p.uid, dogovor: e.dogovor, summa: e.summa, meta: { vremya: p.prinyat, saldo: ostatok } };
  });
  if (!sobytie) return;
  await send('oplata-uchtena', e.dogovor, sobytie);
  await sql('UPDATE platezhi SET opublikovan = now() WHERE kvitanciya = $1', [e.kvitanciya]);
});
