// RIGHT: the reservation (unique by order), the version-checked stock update and the event commit together; the relay leases an event and marks it after sending its stored id.
import { consume, poll, producer, sql, tx, uuid } from '../lib.mjs';

if (process.argv[2] === 'relay') {
  const send = await producer();
  poll(async () => {
    const [m] = await sql(
      `UPDATE "исходящие" SET "аренда_до" = now() + interval '1 second', "метка_аренды" = $1, "номер_попытки" = "номер_попытки" + 1
      WHERE "ид" = (SELECT "ид" FROM "исходящие" WHERE "статус" = 'новое' AND ("аренда_до" IS NULL OR "аренда_до" < now()) ORDER BY "создано" LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`,
      [uuid()],
    );
    if (!m) return;
    await send('rezervy', m.тело.заказ, { ид: m.ид, ...m.тело });
    await sql(`UPDATE "исходящие" SET "статус" = 'отправлено', "аренда_до" = NULL WHERE "ид" = $1`, [m.ид]);
  });
} else {
  await consume('sklad', 'zakazy', (e) =>
    tx(async (q) => {
      const [t] = await q('SELECT * FROM "остатки" WHERE "артикул" = $1', [e.артикул]);
      const хватило = t.свободно >= e.количество;
      const [r] = await q(
        'INSERT INTO "резервы" ("заказ", "артикул", "количество", "подтверждён") VALUES ($1, $2, $3, $4) ON CONFLICT ("заказ") DO NOTHING RETURNING *',
        [e.заказ, e.артикул, e.количество, хватило],
      );
      if (!r) return;
      if (хватило) {
        const ok = await q(
          'UPDATE "остатки" SET "свободно" = $2, "версия" = "версия" + 1 WHERE "артикул" = $1 AND "версия" = $3 RETURNING 1',
          [e.артикул, t.свободно - e.количество, t.версия],
        );
        if (!ok.length) throw new Error('конфликт версий');
      }
      await q('INSERT INTO "исходящие" ("тело") VALUES ($1)', [
        { резерв: r.номер, заказ: e.заказ, подтверждён: хватило, истекает: r.истекает },
      ]);
    }),
  );
}
