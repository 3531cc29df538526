// RIGHT: reservation (natural key), stock and outbox row commit together; an expired lease is taken again and the event resent with the same id; one event per key, so order is no issue.
import { randomUUID } from 'node:crypto';
import { consume, poll, producer, q, tx } from '../lib.mjs';

const send = await producer();
const me = `склад-${randomUUID().slice(0, 8)}`;
await consume('sklad', 'zakazy', (m) =>
  tx(async (q) => {
    const {
      rows: [r],
    } = await q(
      'INSERT INTO "резервы" ("заказ", "артикул", "количество") VALUES ($1,$2,$3) ON CONFLICT ("заказ", "артикул") DO NOTHING RETURNING *',
      [m.заказ, m.артикул, m.количество],
    );
    if (!r) return;
    await q(
      'UPDATE "остатки" SET "доступно" = "доступно" - $2, "в_резерве" = "в_резерве" + $2, "изменено" = now() WHERE "артикул" = $1',
      [m.артикул, m.количество],
    );
    await q('INSERT INTO "исходящие" ("ключ", "тело") VALUES ($1,$2)', [
      m.заказ,
      { тип: 'ТоварЗарезервирован', резерв: r.код, ...m, действуетДо: r.действует_до },
    ]);
  }),
);
poll(async () => {
  const {
    rows: [e],
  } = await q(
    `UPDATE "исходящие" SET "состояние" = 'в работе', "обработчик" = $1, "захвачено_до" = now() + interval '1.5 seconds', "число_попыток" = "число_попыток" + 1
    WHERE "ид" = (SELECT "ид" FROM "исходящие" WHERE "состояние" = 'новое' OR ("состояние" = 'в работе' AND "захвачено_до" < now()) ORDER BY "создано" LIMIT 1 FOR UPDATE SKIP LOCKED) RETURNING *`,
    [me],
  );
  if (!e) return;
  try {
    await send('rezervy', e.ключ, { идСобытия: e.ид, ...e.тело });
  } catch (err) {
    return q('UPDATE "исходящие" SET "последняя_ошибка" = $2 WHERE "ид" = $1', [e.ид, err.message]);
  }
  await q(`UPDATE "исходящие" SET "состояние" = 'отправлено', "захвачено_до" = NULL WHERE "ид" = $1`, [e.ид]);
});
