// WRONG: the invitation carries the token made in this delivery, not the stored one. Fault: kill after the first COMMIT, or its reply lost. Damage: only tokenSessii of the event, which matches no row, so the patient cannot join.
import { randomUUID } from 'node:crypto';
import { consume, producer, q, tx } from '../lib.mjs';

const send = await producer();
await consume('telemed', 'konsultacii', async (m) => {
  const token = randomUUID();
  const k = await tx(async (q) => {
    await q(
      'INSERT INTO konsultacii (nomer_zapisi, pacient, vrach, nachalo, token_sessii) VALUES ($1,$2,$3,$4,$5) ON CONFLICT (nomer_zapisi) DO NOTHING',
      [m.nomerZapisi, m.pacient, m.vrach, m.nachalo, token],
    );
    return (await q('SELECT * FROM konsultacii WHERE nomer_zapisi = $1', [m.nomerZapisi])).rows[0];
  });
  if (k.priglashenie_otpravleno) return;
  await send('priglasheniya', k.pacient, {
    idSobytiya: `priglashenie-${k.nomer_zapisi}`,
    pacient: k.pacient,
    vrach: k.vrach,
    nachalo: k.nachalo,
    tokenSessii: token,
  });
  await q('UPDATE konsultacii SET priglashenie_otpravleno = now() WHERE id = $1', [k.id]);
});
