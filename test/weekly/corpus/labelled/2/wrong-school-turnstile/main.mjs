// Bug: the attendance row is written after the transaction that holds the inbox row. Fault: a kill after that COMMIT, or an error on the later INSERT. Damage: one zhurnal_log row is missing, so the pupil is reported absent.
import { consume, db, tx } from '../lib.mjs';

await consume('poseshchaemost', 'turniket', async (p) => {
  const novyy = await tx(async (c) => {
    if (!(await c.query('INSERT INTO obrabotannye VALUES ($1) ON CONFLICT DO NOTHING', [p.id_prokhoda])).rowCount)
      return false;
    await c.query('UPDATE ucheniki SET v_shkole = $2, izmeneno = now() WHERE kod = $1', [
      p.uchenik,
      p.napravlenie === 'vkhod',
    ]);
    return true;
  });
  if (novyy)
    await db.query('INSERT INTO zhurnal_log (uchenik, sobytie, vremya) VALUES ($1, $2, $3)', [
      p.uchenik,
      p.napravlenie,
      p.vremya,
    ]);
});
