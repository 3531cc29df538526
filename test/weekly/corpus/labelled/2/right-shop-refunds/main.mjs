// Holds: the operation key is stored before the bank is called and reused; the status changes once, together with the event; the outbox row is deleted after sending.
import { randomUUID } from 'node:crypto';
import { call, consume, db, one, poll, publish, tx } from '../lib.mjs';

let токен;
poll(() =>
  tx(async (c) => {
    const с = await one(
      c,
      'DELETE FROM "исходящие" WHERE "ид" = (SELECT "ид" FROM "исходящие" ORDER BY 1 LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *',
    );
    if (с) await publish('refunds', с.ключ, с.тело);
  }),
);

await consume('refunds', 'refund-requests', async (з) => {
  await db.query('INSERT INTO "возвраты" ("заявка", "заказ", "сумма") VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [
    з.заявка,
    з.заказ,
    з.сумма,
  ]);
  const в = await one(db, 'SELECT * FROM "возвраты" WHERE "заявка" = $1', [з.заявка]);
  if (в.статус === 'выполнен') return;
  try {
    токен ??= (await call(`${process.env.AUTH_URL}/login`, { логин: 'магазин', пароль: 'тест' })).токен;
    await call(
      `${process.env.BANK_URL}/refunds`,
      { заказ: в.заказ, сумма: в.сумма },
      { Authorization: `Bearer ${токен}`, 'Idempotence-Key': в.ключ_операции, 'X-Request-Id': randomUUID() },
    );
  } catch (e) {
    if (e.status === 401) токен = undefined;
    await db.query('UPDATE "возвраты" SET "число_сбоев" = "число_сбоев" + 1, "текст_ошибки" = $2 WHERE "заявка" = $1', [
      в.заявка,
      e.message,
    ]);
    throw e;
  }
  await tx(async (c) => {
    const r = await c.query(
      `UPDATE "возвраты" SET "статус" = 'выполнен', "дата_выполнения" = now() WHERE "заявка" = $1 AND "статус" = 'новый'`,
      [в.заявка],
    );
    if (r.rowCount)
      await c.query('INSERT INTO "исходящие" ("ключ", "тело") VALUES ($1, $2)', [
        в.заказ,
        { ид_события: randomUUID(), тип: 'ВозвратВыполнен', заявка: в.заявка, сумма: в.сумма },
      ]);
  });
});
