// https://github.com/krok-o/krok/issues/120
// The id of a webhook must be unique, so every redelivery ends in an error. A webhook that was stored, but whose
// build was not started, can never be made up for.
import { enqueue, FIXED, relay, serve, transaction } from '../lib.mjs';

const store = (db, { delivery, repository }) =>
  db.query(`INSERT INTO webhooks VALUES ($1, $2) ${FIXED ? 'ON CONFLICT DO NOTHING' : ''}`, [delivery, repository]);

async function startBuild(db, { delivery, repository, branch }) {
  const { rowCount } = await db.query('INSERT INTO builds VALUES ($1, $2) ON CONFLICT DO NOTHING', [delivery, branch]);
  if (rowCount === 1) await enqueue(db, 'builds', repository, { event_id: `build-${delivery}`, repository, branch });
}

serve({
  '/hooks': async (hook) => {
    await transaction((db) => store(db, hook));
    await transaction((db) => startBuild(db, hook));
  },
});

relay();
