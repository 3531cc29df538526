// RIGHT: the appointment (unique by request) and its SMS task commit together; the task is leased, retried without limit and sent under its stored idempotency key.
import { call, consume, poll, sql, tx } from '../lib.mjs';

poll(async () => {
  const [s] = await sql(
    `UPDATE "очередь_смс" SET "состояние" = 1, "занято_до" = now() + interval '1.5 seconds', "попыток" = "попыток" + 1, "обработчик" = $1
    WHERE "код" = (SELECT "код" FROM "очередь_смс" WHERE "состояние" < 2 AND "занято_до" <= now() ORDER BY "код" LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`,
    [`смс-${process.pid}`],
  );
  if (!s) return;
  try {
    await call('POST', '/sms', { телефон: s.телефон, текст: s.текст }, { 'Idempotency-Key': s.ключ });
  } catch (e) {
    return sql('UPDATE "очередь_смс" SET "последняя_ошибка" = $2 WHERE "код" = $1', [s.код, e.message]);
  }
  await sql('UPDATE "очередь_смс" SET "состояние" = 2, "отправлено" = now() WHERE "код" = $1 AND "состояние" < 2', [
    s.код,
  ]);
});
await consume('registratura', 'zayavki', (e) =>
  tx(async (q) => {
    const [z] = await q(
      'INSERT INTO "записи_на_приём" ("заявка", "пациент", "врач", "начало") VALUES ($1, $2, $3, $4) ON CONFLICT ("заявка") DO NOTHING RETURNING "код"',
      [e.заявка, e.пациент, e.врач, e.начало],
    );
    if (z)
      await q('INSERT INTO "очередь_смс" ("запись", "телефон", "текст") VALUES ($1, $2, $3)', [
        z.код,
        e.телефон,
        `Вы записаны: ${e.врач}, ${e.начало}`,
      ]);
  }),
);
