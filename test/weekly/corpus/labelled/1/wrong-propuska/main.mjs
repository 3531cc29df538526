// WRONG: the status of the turnstile system's answer is never checked. Fault: the PUT answered with an error. Damage: the pass is marked as synchronised but was never accepted; only that one call is missing.
import { call, consume, poll, q, request, tx } from '../lib.mjs';

await consume('propuska', 'zachisleniya', (m) =>
  tx(async (q) => {
    const {
      rows: [u],
    } = await q(
      'INSERT INTO "ученики" ("приказ", "фио", "класс") VALUES ($1,$2,$3) ON CONFLICT ("приказ") DO NOTHING RETURNING "ид"',
      [m.приказ, m.ученик, m.класс],
    );
    if (u) await q('INSERT INTO "пропуска" ("карта", "ученик_ид") VALUES ($1,$2)', [m.карта, u.ид]);
  }),
);
let token;
poll(async () => {
  for (const p of (
    await q(
      'SELECT p.*, u."фио" FROM "пропуска" p JOIN "ученики" u ON u."ид" = p."ученик_ид" WHERE "синхронизирован" IS NULL ORDER BY "карта"',
    )
  ).rows) {
    token ??= (await call(`${process.env.SKUD_URL}/login`, { логин: 'школа', пароль: 'test' })).token;
    const res = await request(
      `${process.env.SKUD_URL}/access-tokens/${p.карта}`,
      { владелец: p.фио, годенДо: p.годен_до },
      { authorization: `Bearer ${token}` },
      'PUT',
    );
    await res.text();
    await q('UPDATE "пропуска" SET "синхронизирован" = now() WHERE "карта" = $1', [p.карта]);
  }
});
