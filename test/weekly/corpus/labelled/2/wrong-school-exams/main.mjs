// Bug: the enrollment is updated even when the submission is a duplicate. Fault: a redelivery or a kill after COMMIT. Damage: enrollments.attempts is 2, so the student loses one of three sittings.
import { consume, one, tx } from '../lib.mjs';

await consume('exams', 'submissions', (s) =>
  tx(async (c) => {
    const e = await one(c, 'SELECT * FROM enrollments WHERE student = $1 AND exam = $2 FOR UPDATE', [
      s.student,
      s.exam,
    ]);
    if (e.attempts >= e.max_attempts) return;
    await c.query('INSERT INTO submissions (id, student, exam, score) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING', [
      s.submissionId,
      s.student,
      s.exam,
      s.score,
    ]);
    await c.query(
      'UPDATE enrollments SET attempts = attempts + 1, best_score = greatest(best_score, $3), updated_at = now() WHERE student = $1 AND exam = $2',
      [s.student, s.exam, s.score],
    );
  }),
);
