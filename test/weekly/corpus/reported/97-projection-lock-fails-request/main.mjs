// https://github.com/PaulGrimshaw/dcb-event-store/issues/10
// A request appends an event and updates a projection in one transaction, and locks the projection with NOWAIT. If an
// unrelated request holds the lock, the error is not handled, and a valid request fails.
import { FIXED, log, serve, transaction } from '../lib.mjs';

const isName = (value) => typeof value === 'string' && /^[\w.@-]{1,200}$/.test(value);

async function enroll(db, { student, course }) {
  if (![student, course].every(isName)) return 400;
  const { rows } = await db.query(
    `SELECT position FROM projections WHERE name = 'courses' FOR UPDATE ${FIXED ? '' : 'NOWAIT'}`,
  );
  const position = rows[0].position + 1;
  const { rowCount } = await db.query(
    'INSERT INTO events VALUES ($1, $2, $3) ON CONFLICT (student, course) DO NOTHING',
    [position, student, course],
  );
  if (rowCount === 0) return;
  await db.query('INSERT INTO courses VALUES ($1, 1) ON CONFLICT (id) DO UPDATE SET students = courses.students + 1', [
    course,
  ]);
  await db.query(`UPDATE projections SET position = $1 WHERE name = 'courses'`, [position]);
}

function internalError(error) {
  log(error);
  return 500;
}

serve({ '/enrollments': (enrollment) => transaction((db) => enroll(db, enrollment)).catch(internalError) });
