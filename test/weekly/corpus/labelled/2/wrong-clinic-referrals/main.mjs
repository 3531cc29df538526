// Bug: a claimed outbox row has no lease, so nobody takes it again. Fault: a kill after the claim commits, or its lost reply. Damage: the referral's event never reaches the diagnostic centre.
import { db, one, poll, publish, serve, tx } from '../lib.mjs';

serve({
  'POST /referrals': (н) =>
    tx(async (c) => {
      const r = await c.query(
        'INSERT INTO "направления" ("номер", "пациент", "исследование") VALUES ($1, $2, $3) ON CONFLICT ("номер") DO NOTHING',
        [н.номер, н.пациент, н.исследование],
      );
      if (r.rowCount) await c.query('INSERT INTO "очередь_обмена" ("пакет") VALUES ($1)', [н]);
      return [200, { номер: н.номер }];
    }),
});

poll(async () => {
  const с = await one(
    db,
    `UPDATE "очередь_обмена" SET "состояние" = 1, "попыток" = "попыток" + 1
    WHERE "ид" = (SELECT "ид" FROM "очередь_обмена" WHERE "состояние" = 0 ORDER BY "создано" LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`,
  );
  if (!с) return;
  let состояние = 2;
  await publish('referrals', с.пакет.номер, { ид_события: с.ид, ...с.пакет }).catch(() => {
    состояние = 0;
  });
  await db.query('UPDATE "очередь_обмена" SET "состояние" = $2 WHERE "ид" = $1', [с.ид, состояние]);
});
