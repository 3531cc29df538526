// RIGHT: the unique request key, both balances and the outgoing event commit together; an event is deleted only after it was sent, with its stored id.
import { forever, poll, producer, serve, tx, uuid } from '../lib.mjs';

const send = await producer();
poll(() =>
  tx(async (q) => {
    const [m] = await q('DELETE FROM k_otpravke WHERE nomer = (SELECT min(nomer) FROM k_otpravke) RETURNING *');
    if (m) await send('perevody', m.telo.schet_s, m.telo, { 'x-trassirovka': uuid() });
  }),
);
serve({
  'POST /perevody': (b, h) =>
    forever(() =>
      tx(async (q) => {
        const klyuch = h['idempotency-key'];
        if (!klyuch || !(b.summa > 0)) return [400, {}];
        const scheta = await q('SELECT * FROM scheta WHERE nomer IN ($1, $2) ORDER BY nomer FOR UPDATE', [
          b.schet_s,
          b.schet_na,
        ]);
        if (scheta.length !== 2) return [404, {}];
        const [byl] = await q('SELECT guid FROM perevody WHERE klyuch_zaprosa = $1', [klyuch]);
        if (byl) return [200, byl];
        if (Number(scheta.find((s) => s.nomer === b.schet_s).ostatok) < b.summa) return [422, {}];
        const guid = uuid();
        await q('INSERT INTO perevody (guid, klyuch_zaprosa, schet_s, schet_na, summa) VALUES ($1, $2, $3, $4, $5)', [
          guid,
          klyuch,
          b.schet_s,
          b.schet_na,
          b.summa,
        ]);
        for (const [n, d] of [
          [b.schet_s, -b.summa],
          [b.schet_na, b.summa],
        ])
          await q('UPDATE scheta SET ostatok = ostatok + $2, versiya = versiya + 1, izmenen = now() WHERE nomer = $1', [
            n,
            d,
          ]);
        await q('INSERT INTO k_otpravke (telo) VALUES ($1)', [
          { id_sobytiya: uuid(), perevod: guid, ...b, vremya: new Date() },
        ]);
        return [200, { guid }];
      }),
    ),
});
