// Holds: the ticket number is unique and the notice commits with the visit; the leased job retries for ever with the stored guid as the idempotency key.
import { call, consume, db, one, poll, tx } from '../lib.mjs';

poll(async () => {
  const u = await one(
    db,
    `UPDATE uvedomleniya SET sostoyanie = 1, kol_popytok = kol_popytok + 1, zanyato_do = now() + interval '1500 ms'
    WHERE guid = (SELECT guid FROM uvedomleniya WHERE sostoyanie < 2 AND (zanyato_do IS NULL OR zanyato_do < now()) ORDER BY priem_id LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`,
  );
  if (!u) return;
  try {
    await call(`${process.env.SMS_URL}/v1/sms`, { telefon: u.telefon, tekst: u.tekst }, { 'Idempotency-Key': u.guid });
  } catch (e) {
    return db.query(
      'UPDATE uvedomleniya SET sostoyanie = 0, posl_oshibka = $2 WHERE guid = $1 AND sostoyanie = 1 AND kol_popytok = $3',
      [u.guid, e.message, u.kol_popytok],
    );
  }
  await db.query(
    'UPDATE uvedomleniya SET sostoyanie = 2, zanyato_do = NULL, data_otpravki = now() WHERE guid = $1 AND sostoyanie < 2',
    [u.guid],
  );
});

await consume('napominaniya', 'zapisi', (z) =>
  tx(async (c) => {
    const p = await one(
      c,
      'INSERT INTO priemy (nomer_talona, vrach, vremya) VALUES ($1, $2, $3) ON CONFLICT (nomer_talona) DO NOTHING RETURNING id',
      [z.nomer_talona, z.vrach, z.vremya],
    );
    if (p)
      await c.query('INSERT INTO uvedomleniya (priem_id, telefon, tekst) VALUES ($1, $2, $3)', [
        p.id,
        z.telefon,
        `Talon ${z.nomer_talona}: ${z.vrach}, ${z.vremya}`,
      ]);
  }),
);
