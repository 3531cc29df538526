// RIGHT: the gapless number is taken under a lock in the invoice's own transaction; the event is built from the stored row, with its stored id, on every delivery.
import { consume, producer, traceparent, tx } from '../lib.mjs';

const send = await producer();
await consume('scheta', 'otgruzki', async (e) => {
  const s = await tx(async (q) => {
    const [n] = await q(`SELECT "последний" FROM "нумератор" WHERE "серия" = 'СЧ' FOR UPDATE`);
    const [old] = await q('SELECT * FROM "счета" WHERE "отгрузка" = $1', [e.отгрузка]);
    if (old) return old;
    await q(`UPDATE "нумератор" SET "последний" = "последний" + 1 WHERE "серия" = 'СЧ'`);
    return (
      await q('INSERT INTO "счета" ("номер", "отгрузка", "покупатель", "сумма") VALUES ($1, $2, $3, $4) RETURNING *', [
        `СЧ-${String(n.последний + 1).padStart(6, '0')}`,
        e.отгрузка,
        e.покупатель,
        e.сумма,
      ])
    )[0];
  });
  await send(
    'scheta-vystavleny',
    s.отгрузка,
    { идСобытия: s.ид, номер: s.номер, покупатель: s.покупатель, сумма: s.сумма, оплатитьДо: s.оплатить_до },
    { traceparent: traceparent() },
  );
});
