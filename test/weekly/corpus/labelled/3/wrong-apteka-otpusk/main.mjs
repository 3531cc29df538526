// WRONG: the legally required register of controlled drugs is written after the transaction, only on first sight; a kill after that COMMIT (or its lost reply) loses the row in zhurnal_operaciy.
import { consume, forever, sql, tx } from '../lib.mjs';

await consume('apteka', 'recepty', async (e) => {
  const ostatok = await tx(async (q) => {
    if (
      !(await q('INSERT INTO obrabotannye (klyuch) VALUES ($1) ON CONFLICT DO NOTHING RETURNING 1', [e.recept])).length
    )
      return null;
    return (
      await q('UPDATE preparaty SET ostatok = ostatok - $2, versiya = versiya + 1 WHERE kod = $1 RETURNING ostatok', [
        e.preparat,
        e.upakovok,
      ])
    )[0].ostatok;
  });
  if (ostatok === null) return;
  await forever(() =>
    sql(
      'INSERT INTO zhurnal_operaciy (osnovanie, polzovatel, soobshchenie) VALUES ($1, $2, $3) ON CONFLICT (osnovanie) DO NOTHING',
      [e.recept, e.farmacevt, `Otpusk ${e.preparat}: ${e.upakovok} up., ostatok ${ostatok}`],
    ),
  );
});
