// WRONG: the doctor's event is produced after the commit and only when the row was new. Fault: kill after the COMMIT, or its reply lost. Damage: the result is stored but its event, even a critical one, is never sent.
import { consume, producer, q, retry } from '../lib.mjs';

const send = await producer();
await consume('laboratoriya', 'rezultaty', async (m) => {
  const {
    rows: [r],
  } = await q(
    `INSERT INTO "результаты" ("проба", "карта", "показатель", "значение", "критично")
    SELECT $1, $2, "показатель", $4::numeric, $4::numeric > "верхняя_граница" FROM "нормы" WHERE "показатель" = $3 ON CONFLICT ("проба") DO NOTHING RETURNING *`,
    [m.проба, m.карта, m.показатель, m.значение],
  );
  if (r)
    await retry(() =>
      send('vracham', r.карта, {
        ид: r.ид,
        тип: r.критично ? 'КритическоеЗначение' : 'РезультатГотов',
        проба: r.проба,
        карта: r.карта,
        время: r.получено,
      }),
    );
});
