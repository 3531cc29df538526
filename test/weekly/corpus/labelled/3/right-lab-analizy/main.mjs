// RIGHT: a result (unique by barcode) and its feed entry commit together under a lock, so entries commit in order; the cursor moves only after the entry was sent with its stored id.
import { poll, producer, serve, tx } from '../lib.mjs';

const send = await producer();
poll(
  () =>
    tx(async (q) => {
      const [k] = await q(`SELECT "позиция" FROM "курсоры" WHERE "получатель" = 'мис' FOR UPDATE`);
      const [s] = await q('SELECT * FROM "лента" WHERE "позиция" > $1 ORDER BY "позиция" LIMIT 1', [k.позиция]);
      if (!s) return;
      await send(
        'rezultaty',
        s.данные.штрихкод,
        { событие: s.событие, ...s.данные },
        { 'sent-at': new Date().toISOString() },
      );
      await q(`UPDATE "курсоры" SET "позиция" = $1, "обновлён" = now() WHERE "получатель" = 'мис'`, [s.позиция]);
    }),
  300,
);
serve({
  'PUT /rezultaty': (b) =>
    tx(async (q) => {
      await q('SELECT pg_advisory_xact_lock(7)');
      const отклонение = b.значение > b.норма_до;
      const r = await q(
        'INSERT INTO "результаты" ("штрихкод", "показатель", "значение", "отклонение") VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING RETURNING 1',
        [b.штрихкод, b.показатель, b.значение, отклонение],
      );
      if (r.length)
        await q('INSERT INTO "лента" ("данные") VALUES ($1)', [
          { штрихкод: b.штрихкод, показатель: b.показатель, значение: b.значение, отклонение },
        ]);
      return [200, { штрихкод: b.штрихкод }];
    }),
});
