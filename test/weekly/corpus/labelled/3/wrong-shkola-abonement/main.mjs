// WRONG: the pass is extended whether or not the payment is new; a redelivery (kill after COMMIT, record twice) moves "истекает" by another paid period, which nobody paid for.
import { consume, tx } from '../lib.mjs';

await consume('abonementy', 'oplaty', (e) =>
  tx(async (q) => {
    await q(
      'INSERT INTO "оплаты" ("платёж", "ученик", "сумма") VALUES ($1, $2, $3) ON CONFLICT ("платёж") DO NOTHING',
      [e.платёж, e.ученик, e.сумма],
    );
    await q(
      `INSERT INTO "абонементы" ("ученик", "секция", "истекает") VALUES ($1, $2, now() + make_interval(days => $3))
    ON CONFLICT ("ученик", "секция") DO UPDATE SET "истекает" = greatest("абонементы"."истекает", now()) + make_interval(days => $3), "изменён" = now()`,
      [e.ученик, e.секция, e.дней],
    );
  }),
);
