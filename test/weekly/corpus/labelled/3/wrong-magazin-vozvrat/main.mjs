// WRONG: the handler retries its transaction without repeating the check for a duplicate; when the reply to COMMIT is lost, a second gift certificate with a new code is issued for one return.
import { consume, forever, sql, tx, uuid } from '../lib.mjs';

await consume('sertifikaty', 'vozvraty', async (e) => {
  if ((await sql('SELECT 1 FROM "принятые_сообщения" WHERE "ид" = $1', [e.ид])).length) return;
  await forever(() =>
    tx(async (q) => {
      await q('INSERT INTO "принятые_сообщения" ("ид") VALUES ($1) ON CONFLICT DO NOTHING', [e.ид]);
      await q(
        `INSERT INTO "токены" ("значение", "владелец", "номинал", "годен_до") VALUES ($1, $2, $3, now() + interval '1 year')`,
        [uuid(), e.покупатель, e.сумма],
      );
    }),
  );
});
