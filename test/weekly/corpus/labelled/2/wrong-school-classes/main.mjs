// Bug: the class that the pupil leaves is read anew on each try instead of being stored with the order. Fault: a kill after the first COMMIT, or its lost reply. Damage: the event's "источник" is the new class, so the old class keeps the pupil on its roll.
import { consume, db, one, publish, tx } from '../lib.mjs';

await consume('classes', 'orders', async (п) => {
  const { было, приказ } = await tx(async (c) => {
    const было = await one(c, 'SELECT "класс" FROM "ученики" WHERE "код" = $1 FOR UPDATE', [п.ученик]);
    const r = await c.query('INSERT INTO "приказы" ("номер", "ученик") VALUES ($1, $2) ON CONFLICT DO NOTHING', [
      п.приказ,
      п.ученик,
    ]);
    if (r.rowCount)
      await c.query('UPDATE "ученики" SET "класс" = $2, "версия" = "версия" + 1, "изменено" = now() WHERE "код" = $1', [
        п.ученик,
        п.класс,
      ]);
    return { было, приказ: await one(c, 'SELECT * FROM "приказы" WHERE "номер" = $1', [п.приказ]) };
  });
  if (приказ.разослан) return;
  await publish('moves', п.ученик, {
    ид_события: приказ.ид_события,
    ученик: п.ученик,
    источник: было.класс,
    назначение: п.класс,
  });
  await db.query('UPDATE "приказы" SET "разослан" = true WHERE "номер" = $1', [п.приказ]);
});
