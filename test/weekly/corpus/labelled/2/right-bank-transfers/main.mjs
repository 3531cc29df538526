// Holds: the inbox row, both balances and both postings commit together; a version conflict rolls everything back and is retried.
import os from 'node:os';
import { consume, one, tx } from '../lib.mjs';

await consume('transfers', 'transfers', (п, м) =>
  tx(async (c) => {
    const новое = await c.query('INSERT INTO "входящие" VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING', [
      п.ид,
      м.partition,
      м.offset,
      `${os.hostname()}:${process.pid}`,
    ]);
    if (!новое.rowCount) return;
    for (const [номер, сумма] of [
      [п.откуда, -п.сумма],
      [п.куда, п.сумма],
    ].sort()) {
      const было = await one(c, 'SELECT "версия" FROM "счета" WHERE "номер" = $1', [номер]);
      const стало = await one(
        c,
        `UPDATE "счета" SET "остаток" = "остаток" + $2, "версия" = "версия" + 1, "изменён" = now()
      WHERE "номер" = $1 AND "версия" = $3 RETURNING "остаток"`,
        [номер, сумма, было.версия],
      );
      if (!стало) throw new Error('конфликт версий');
      await c.query('INSERT INTO "проводки" ("перевод", "счёт", "сумма", "остаток_после") VALUES ($1, $2, $3, $4)', [
        п.ид,
        номер,
        сумма,
        стало.остаток,
      ]);
    }
  }),
);
