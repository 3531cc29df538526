// WRONG: the enrolment is updated even when the submission is a repeat; a redelivery (kill after COMMIT, record twice) raises enrolments.attempts again, so the student loses one of three allowed sittings.
import { consume, tx } from '../lib.mjs';

await consume('exams', 'exam-submissions', (e) =>
  tx(async (q) => {
    await q('INSERT INTO submissions (id, student, exam, score) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING', [
      e.submissionId,
      e.student,
      e.exam,
      e.score,
    ]);
    await q(
      `UPDATE enrolments SET attempts = attempts + 1, best_score = greatest(best_score, $3), updated_at = now()
    WHERE student = $1 AND exam = $2 AND attempts < 3`,
      [e.student, e.exam, e.score],
    );
  }),
);
