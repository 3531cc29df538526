// RIGHT: a grade changes only for a higher revision, and a trigger writes its history in the same statement; the consumer's position is only for monitoring.
import { consume, tx } from '../lib.mjs';

await consume('gradebook', 'marks', (e, m) =>
  tx(async (q) => {
    await q(
      `INSERT INTO grades (student, assignment, score, revision, teacher) VALUES ($1, $2, $3, $4, $5)
    ON CONFLICT (student, assignment) DO UPDATE SET score = excluded.score, revision = excluded.revision, teacher = excluded.teacher, updated_at = now()
    WHERE grades.revision < excluded.revision`,
      [e.student, e.assignment, e.score, e.revision, e.teacher],
    );
    await q(
      `INSERT INTO consumer_progress VALUES ('marks', $1, $2, now()) ON CONFLICT (topic, partition_no)
    DO UPDATE SET last_offset = greatest(consumer_progress.last_offset, excluded.last_offset), seen_at = now()`,
      [m.partition, m.offset],
    );
  }),
);
