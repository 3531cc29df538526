// WRONG: the contract's legal edition number is raised before the duplicate check, and committed anyway. Fault: the request repeated, or the COMMIT's reply lost. Damage: only "Версия", which now names an edition that no signed agreement has.
import { retry, serve, tx } from '../lib.mjs';

serve({
  'POST /soglasheniya': (b) =>
    retry(
      () =>
        tx(async (q) => {
          const {
            rows: [d],
          } = await q(
            'UPDATE "КредитныеДоговоры" SET "Версия" = "Версия" + 1, "ДатаИзменения" = now() WHERE "Номер" = $1 RETURNING "Версия"',
            [b.договор],
          );
          const r = await q(
            'INSERT INTO "ДопСоглашения" ("Заявление", "Договор", "ВерсияДоговора", "Ставка", "СрокМесяцев") VALUES ($1,$2,$3,$4,$5) ON CONFLICT ("Заявление") DO NOTHING',
            [b.заявление, b.договор, d.Версия, b.ставка, b.срокМесяцев],
          );
          if (r.rowCount)
            await q('UPDATE "КредитныеДоговоры" SET "Ставка" = $2, "СрокМесяцев" = $3 WHERE "Номер" = $1', [
              b.договор,
              b.ставка,
              b.срокМесяцев,
            ]);
          return [200, { заявление: b.заявление, результат: 'оформлено' }];
        }),
      4,
    ),
});
