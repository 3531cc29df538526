// Holds: only a higher revision changes the grade; the event is rebuilt from the stored history with a fixed id and sent before the offset is committed.
import { randomBytes } from 'node:crypto';
import { consume, db, one, publish } from '../lib.mjs';

await consume('gradebook', 'marks', async (m, { headers }) => {
  await db.query(
    `INSERT INTO grades (student, course, revision, score) VALUES ($1, $2, $3, $4) ON CONFLICT (student, course)
    DO UPDATE SET revision = EXCLUDED.revision, score = EXCLUDED.score, updated_at = now() WHERE grades.revision < EXCLUDED.revision`,
    [m.student, m.course, m.revision, m.score],
  );
  const h = await one(db, 'SELECT * FROM grade_history WHERE student = $1 AND course = $2 AND revision = $3', [
    m.student,
    m.course,
    m.revision,
  ]);
  if (!h) return;
  const trace = headers.traceparent?.split('-')[1] ?? randomBytes(16).toString('hex');
  await publish(
    'grade-events',
    m.student,
    {
      eventId: `${m.student}/${m.course}/${m.revision}`,
      student: m.student,
      course: m.course,
      from: h.old_score,
      to: h.new_score,
      occurredAt: h.changed_at,
    },
    { traceparent: `00-${trace}-${randomBytes(8).toString('hex')}-01` },
  );
});
