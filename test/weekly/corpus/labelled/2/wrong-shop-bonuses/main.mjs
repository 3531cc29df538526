// Bug: the relay makes the event id at each send. Fault: a kill after the produce, or an error when marking the row. Damage: two credit events with different ids, so the points are credited twice.
import { randomUUID } from 'node:crypto';
import { consume, one, poll, publish, tx } from '../lib.mjs';

poll(() =>
  tx(async (c) => {
    const с = await one(
      c,
      'SELECT * FROM "к_отправке" WHERE "отправлено_в" IS NULL ORDER BY "ид" LIMIT 1 FOR UPDATE SKIP LOCKED',
    );
    if (!с) return;
    await publish('bonuses', с.получатель, { ид_события: randomUUID(), время: new Date().toISOString(), ...с.данные });
    await c.query('UPDATE "к_отправке" SET "отправлено_в" = now() WHERE "ид" = $1', [с.ид]);
  }),
);

await consume('bonuses', 'receipts', (ч) =>
  tx(async (c) => {
    const r = await c.query('INSERT INTO "чеки" VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
      ч.чек,
      ч.покупатель,
      ч.сумма,
    ]);
    if (r.rowCount)
      await c.query('INSERT INTO "к_отправке" ("получатель", "данные") VALUES ($1, $2)', [
        ч.покупатель,
        { тип: 'НачислитьБаллы', покупатель: ч.покупатель, баллы: Math.floor(ч.сумма / 20) },
      ]);
  }),
);
