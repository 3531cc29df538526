// RIGHT: the shipment is stored once per order, the carrier is called under its stored idempotency key until the result is saved, and status and history change together, once.
import { call, consume, sql, tx, uuid } from '../lib.mjs';

let sessiya;
async function perevozchik(put, telo, klyuch) {
  sessiya ??= (await call('POST', '/v2/vhod', { login: 'magazin', parol: 'test' })).token;
  try {
    return await call('POST', put, telo, {
      Authorization: `Bearer ${sessiya}`,
      'Idempotency-Key': klyuch,
      'X-Request-Id': uuid(),
    });
  } catch (e) {
    sessiya = undefined;
    throw e;
  }
}
await consume('dostavka', 'zakazy-sobrany', async (e) => {
  await sql('INSERT INTO otpravleniya (zakaz, adres, ves_g) VALUES ($1, $2, $3) ON CONFLICT (zakaz) DO NOTHING', [
    e.zakaz,
    e.adres,
    e.ves_g,
  ]);
  const [o] = await sql('SELECT * FROM otpravleniya WHERE zakaz = $1', [e.zakaz]);
  if (o.kod_statusa !== 10) return;
  const otvet = await perevozchik('/v2/zayavki', { zakaz: o.zakaz, adres: o.adres, ves_g: o.ves_g }, o.uid);
  await tx(async (q) => {
    const r = await q(
      'UPDATE otpravleniya SET kod_statusa = 20, stoimost = $2, peredano = now() WHERE uid = $1 AND kod_statusa = 10 RETURNING 1',
      [o.uid, otvet.stoimost],
    );
    if (r.length) await q('INSERT INTO istoriya_statusov (otpravlenie, bylo, stalo) VALUES ($1, 10, 20)', [o.uid]);
  });
});
