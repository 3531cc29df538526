// Bug: the letter carries the token just generated, not the stored one. Fault: a kill after the INSERT commits, or a lost request to the mailer. Damage: the only letter has a token that is not in the database, so the card cannot be activated.
import { randomUUID } from 'node:crypto';
import { call, consume, db, one } from '../lib.mjs';

await consume('activation', 'cards', async (к) => {
  const токен = randomUUID();
  await db.query(`INSERT INTO "активации" VALUES ($1, $2, $3, now() + interval '7 days') ON CONFLICT DO NOTHING`, [
    к.карта,
    к.почта,
    токен,
  ]);
  if ((await one(db, 'SELECT "письмо_ушло" FROM "активации" WHERE "карта" = $1', [к.карта])).письмо_ушло) return;
  await call(
    `${process.env.MAIL_URL}/send`,
    { кому: к.почта, шаблон: 'активация_карты', токен },
    { 'Idempotency-Key': `activate-${к.карта}` },
  );
  await db.query('UPDATE "активации" SET "письмо_ушло" = true WHERE "карта" = $1', [к.карта]);
});
