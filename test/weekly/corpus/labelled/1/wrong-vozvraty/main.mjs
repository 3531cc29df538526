// WRONG: the relay makes up the operation id at each send instead of storing it. Fault: kill after the produce, or a failed DELETE. Damage: the wallet gets two credits with different id_operacii and cannot dedup them.
import { randomUUID } from 'node:crypto';
import { consume, poll, producer, tx } from '../lib.mjs';

const send = await producer();
await consume('vozvraty', 'zayavki-na-vozvrat', (m) =>
  tx(async (q) => {
    if (
      (
        await q(
          'INSERT INTO vozvraty (nomer_zayavki, pokupatel, tovar, summa) VALUES ($1,$2,$3,$4) ON CONFLICT (nomer_zayavki) DO NOTHING',
          [m.nomer_zayavki, m.pokupatel, m.tovar, m.summa],
        )
      ).rowCount
    )
      await q('INSERT INTO ochered_otpravki (klyuch, telo) VALUES ($1,$2)', [
        m.pokupatel,
        { pokupatel: m.pokupatel, summa: m.summa, prichina: 'vozvrat' },
      ]);
  }),
);
poll(() =>
  tx(async (q) => {
    const {
      rows: [e],
    } = await q('SELECT * FROM ochered_otpravki ORDER BY id LIMIT 1 FOR UPDATE');
    if (!e) return;
    await send('nachislit-na-koshelek', e.klyuch, { id_operacii: randomUUID(), ...e.telo });
    await q('DELETE FROM ochered_otpravki WHERE id = $1', [e.id]);
  }),
);
