// WRONG: the student's sitting is counted in its own commit before the submission is stored. Fault: kill after that commit, or an error in the following transaction. Damage: only exam_entries.attempts; the student loses one of five allowed sittings.
import { consume, q, tx } from '../lib.mjs';

await consume('grader', 'exam-submissions', async (m) => {
  if ((await q('SELECT 1 FROM submissions WHERE submission_id = $1', [m.submissionId])).rowCount) return;
  const {
    rows: [e],
  } = await q(
    'UPDATE exam_entries SET attempts = attempts + 1, last_attempt_at = now() WHERE student = $1 AND exam = $2 RETURNING *',
    [m.student, m.exam],
  );
  const counted = e.attempts <= e.max_attempts;
  await tx(async (q) => {
    await q('INSERT INTO submissions (submission_id, student, exam, score, counted) VALUES ($1,$2,$3,$4,$5)', [
      m.submissionId,
      m.student,
      m.exam,
      m.score,
      counted,
    ]);
    if (counted)
      await q('UPDATE exam_entries SET best_score = greatest(best_score, $3) WHERE student = $1 AND exam = $2', [
        m.student,
        m.exam,
        m.score,
      ]);
  });
});
