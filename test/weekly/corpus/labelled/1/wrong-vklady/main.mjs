// WRONG: the duplicate check is a plain SELECT and the later insert ignores a conflict. Fault: a second copy takes over the record while the first is past the check. Damage: vklady.ostatok is credited twice.
import { consume, tx } from '../lib.mjs';

await consume('vklady', 'popolneniya', (m) =>
  tx(async (q) => {
    if ((await q('SELECT 1 FROM provedennye_operacii WHERE kod_operacii = $1', [m.kod_operacii])).rowCount) return;
    await q('UPDATE vklady SET ostatok = ostatok + $2, data_izmeneniya = now() WHERE nomer = $1', [m.vklad, m.summa]);
    await q('INSERT INTO provedennye_operacii (kod_operacii, vklad, summa) VALUES ($1,$2,$3) ON CONFLICT DO NOTHING', [
      m.kod_operacii,
      m.vklad,
      m.summa,
    ]);
  }),
);
