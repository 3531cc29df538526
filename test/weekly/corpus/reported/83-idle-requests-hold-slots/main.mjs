// https://github.com/osbuild/osbuild-composer/issues/2046
// Only a few requests may wait on the job queue at once, and each worker makes one request for each type of job.
// Requests for a type without jobs can hold all slots, so jobs of the other type wait until those requests time out.
import { FIXED, log, poll, post, serve, sleep, transaction } from '../lib.mjs';

const TYPES = ['resolve', 'build'];
const WORKERS = 2;
const SLOTS = 2;
const REQUEST_TIMEOUT = 5000;

let freeSlots = SLOTS;
const waiting = [];

async function withSlot(work) {
  if (freeSlots > 0) freeSlots--;
  else await new Promise((resolve) => waiting.push(resolve));
  try {
    return await work();
  } finally {
    if (waiting.length > 0) waiting.shift()();
    else freeSlots++;
  }
}

const addJob = (db, image, type, distro) =>
  db.query('INSERT INTO jobs (image, type, distro) VALUES ($1, $2, $3) ON CONFLICT DO NOTHING', [image, type, distro]);

/** Takes a job for 10 seconds. After that, it is due again unless it is done. */
async function claim(db, types) {
  const { rows } = await db.query(
    `UPDATE jobs SET due_at = now() + interval '10 seconds' WHERE (image, type) IN (
       SELECT image, type FROM jobs WHERE NOT done AND type = ANY ($1) AND due_at <= now()
       ORDER BY due_at LIMIT 1 FOR UPDATE SKIP LOCKED)
     RETURNING *`,
    [types],
  );
  return rows[0];
}

const requestJob = (wantedTypes) =>
  withSlot(async () => {
    for (const end = Date.now() + REQUEST_TIMEOUT; Date.now() < end; await sleep(200)) {
      const job = await transaction((db) => claim(db, wantedTypes()));
      if (job) return job;
    }
  });

async function run({ image, type, distro }) {
  await post(`${process.env.BUILDER_URL}/${type}`, `${image}/${type}`, { image, distro });
  await transaction(async (db) => {
    await db.query('UPDATE jobs SET done = true WHERE image = $1 AND type = $2', [image, type]);
    if (type === 'resolve') await addJob(db, image, 'build', distro);
  });
}

/** Keeps one request open, and runs at most one job of each type. */
function work(types) {
  const idle = new Set(types);
  poll(async () => {
    if (idle.size === 0) return;
    const job = await requestJob(() => [...idle]);
    if (!job) return;
    idle.delete(job.type);
    run(job)
      .catch(log)
      .finally(() => idle.add(job.type));
  });
}

for (const types of FIXED ? [TYPES] : TYPES.map((type) => [type])) {
  for (let worker = 0; worker < WORKERS; worker++) work(types);
}

serve({
  '/images': async ({ id, distro }) => {
    if (typeof id !== 'string' || typeof distro !== 'string') return 400;
    await transaction((db) => addJob(db, id, 'resolve', distro));
  },
});
