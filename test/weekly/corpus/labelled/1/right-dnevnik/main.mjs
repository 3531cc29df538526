// RIGHT: marks are upserted only by a higher revision and history is unique per revision; the event is built from the stored history row on every delivery, so it is never lost and a resend has the same id and body.
import { randomUUID } from 'node:crypto';
import { consume, producer, tx } from '../lib.mjs';

const send = await producer();
await consume('dnevnik', 'ocenki', async (m) => {
  const h = await tx(async (q) => {
    const key = [m.ученик, m.урок, m.редакция];
    await q(
      'INSERT INTO "ИсторияОценок" ("Ученик", "Урок", "Редакция", "Балл", "Автор") VALUES ($1,$2,$3,$4,$5) ON CONFLICT DO NOTHING',
      [...key, m.балл, m.учитель],
    );
    await q(
      `INSERT INTO "Оценки" AS o ("Ученик", "Урок", "Редакция", "Балл") VALUES ($1,$2,$3,$4) ON CONFLICT ("Ученик", "Урок")
      DO UPDATE SET "Балл" = excluded."Балл", "Редакция" = excluded."Редакция", "ДатаИзменения" = now() WHERE o."Редакция" < excluded."Редакция"`,
      [...key, m.балл],
    );
    return (await q('SELECT * FROM "ИсторияОценок" WHERE "Ученик" = $1 AND "Урок" = $2 AND "Редакция" = $3', key))
      .rows[0];
  });
  await send(
    'roditelyam',
    h.Ученик,
    {
      идентификатор: h.Ссылка,
      ученик: h.Ученик,
      урок: h.Урок,
      балл: h.Балл,
      редакция: h.Редакция,
      выставлена: h.Период,
    },
    { 'x-trace-id': randomUUID() },
  );
});
