// Holds: the payment is unique and commits with the balance; writers are serialised, so the export cursor skips nothing, and it moves after the send. The access log is only diagnostics.
import { db, one, poll, publish, serve, tx } from '../lib.mjs';

serve({
  'POST /topup': async (п) => {
    const начало = Date.now();
    let код = 503;
    try {
      await tx(async (c) => {
        await c.query('SELECT pg_advisory_xact_lock(7001)');
        const r = await c.query(
          'INSERT INTO "пополнения" ("платёж", "карта", "сумма") VALUES ($1, $2, $3) ON CONFLICT ("платёж") DO NOTHING',
          [п.платёж, п.карта, п.сумма],
        );
        if (r.rowCount)
          await c.query('UPDATE "карты_питания" SET "баланс" = "баланс" + $2, "обновлено" = now() WHERE "карта" = $1', [
            п.карта,
            п.сумма,
          ]);
      });
      код = 200;
      return [код, { платёж: п.платёж, принят: true }];
    } finally {
      await db
        .query('INSERT INTO "журнал_запросов" ("путь", "код_ответа", "длительность_мс") VALUES ($1, $2, $3)', [
          '/topup',
          код,
          Date.now() - начало,
        ])
        .catch(() => {});
    }
  },
});

poll(async () => {
  const п = await one(
    db,
    `SELECT * FROM "пополнения" WHERE "пп" > (SELECT "последний" FROM "позиция_выгрузки" WHERE "поток" = 'canteen') ORDER BY "пп" LIMIT 1`,
  );
  if (!п) return;
  await publish('canteen', п.карта, {
    ид_события: `пополнение:${п.платёж}`,
    карта: п.карта,
    сумма: п.сумма,
    принято: п.принято,
  });
  await db.query(`UPDATE "позиция_выгрузки" SET "последний" = greatest("последний", $1) WHERE "поток" = 'canteen'`, [
    п.пп,
  ]);
});
