import { PgliteServer } from '../../../src/servers/postgres/pglite/pglite-server.ts';
import { timed } from './process.mjs';

const schema = `
CREATE TABLE inbox (event_id text PRIMARY KEY);
CREATE TABLE history_events (event_id text PRIMARY KEY REFERENCES inbox (event_id), v int);
CREATE TABLE inventory (product_id text PRIMARY KEY, reserved int);
INSERT INTO inventory SELECT 'p' || n, 0 FROM generate_series(1, 20) n;
`;
const read = "SELECT reserved FROM inventory WHERE product_id = 'p1'";
const write = "UPDATE inventory SET reserved = reserved + 1 WHERE product_id = 'p20'";
const statements = 40;

async function timeOfOne(execute) {
  const all = await timed(async () => {
    for (let at = 0; at < statements; at++) await execute(at);
  });
  return all / statements;
}

/** Two sessions have open transactions with two rows each. A statement runs in the same session or in the other one. */
export async function sessions({ repeat }) {
  const database = await new PgliteServer().createDatabase('shop', schema);
  const [a, b] = ['A', 'B'].map((name) => database.session(name));
  return repeat(async () => {
    for (const session of [a, b]) {
      await session.begin();
      await session.execute('INSERT INTO inbox VALUES ($1)', [session.name]);
      await session.execute('INSERT INTO history_events VALUES ($1, 1)', [session.name]);
    }
    const reading = await timeOfOne(() => b.execute(read));
    const switching = await timeOfOne((at) => [a, b][at % 2].execute(read));
    await b.rollback();
    const writing = await timeOfOne(() => a.execute(write));
    await a.rollback();
    return { 'switch-read': [switching, reading], 'switch-write': [switching, writing] };
  });
}
