// WRONG: the statutory register of controlled drugs is written after the main transaction and skipped on redelivery. Fault: kill after the first COMMIT, or its reply lost. Damage: only one missing row in "журнал_операций", the sole record of who dispensed.
import { consume, q, tx } from '../lib.mjs';

await consume('apteka', 'otpusk', async (m) => {
  const p = await tx(async (q) => {
    if (
      !(await q('INSERT INTO "обработанные_сообщения" ("ид") VALUES ($1) ON CONFLICT DO NOTHING', [m.идСообщения]))
        .rowCount
    )
      return null;
    await q('INSERT INTO "продажи" ("рецепт", "препарат", "упаковок") VALUES ($1,$2,$3)', [
      m.рецепт,
      m.препарат,
      m.упаковок,
    ]);
    return (
      await q(
        'UPDATE "препараты" SET "остаток" = "остаток" - $2, "версия" = "версия" + 1 WHERE "название" = $1 RETURNING *',
        [m.препарат, m.упаковок],
      )
    ).rows[0];
  });
  if (p)
    await q('INSERT INTO "журнал_операций" ("пользователь", "сообщение") VALUES ($1,$2)', [
      m.провизор,
      `Отпущен ${m.препарат}, ${m.упаковок} уп., рецепт ${m.рецепт}, остаток ${p.остаток}`,
    ]);
});
