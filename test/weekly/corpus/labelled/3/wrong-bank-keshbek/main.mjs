// WRONG: the relay makes the event's id when it sends; after a kill following the produce the same cashback goes out under a second id, its only identity, and is credited twice.
import { poll, producer, serve, sql, traceparent, tx, uuid } from '../lib.mjs';

const send = await producer();
poll(() =>
  tx(async (q) => {
    const [n] = await q('SELECT * FROM "начисления" WHERE NOT "выгружено" ORDER BY "код" LIMIT 1 FOR UPDATE');
    if (!n) return;
    await send(
      'bonusy',
      n.клиент,
      { идСобытия: uuid(), тип: 'НачислитьБонусы', клиент: n.клиент, баллы: n.баллы, время: new Date() },
      { traceparent: traceparent() },
    );
    await q('UPDATE "начисления" SET "выгружено" = true WHERE "код" = $1', [n.код]);
  }),
);
serve({
  'POST /pokupki': async (b) => {
    await sql(
      'INSERT INTO "начисления" ("операция", "клиент", "баллы") VALUES ($1, $2, $3) ON CONFLICT ("операция") DO NOTHING',
      [b.операция, b.клиент, Math.floor(b.сумма * 0.03)],
    );
    return [202, { операция: b.операция }];
  },
});
