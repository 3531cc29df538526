// RIGHT: each command is one transaction behind an inbox upsert and a course lock; a redelivery only bumps the inbox's diagnostic counter.
import { consume, tx } from '../lib.mjs';

await consume('registrar', 'enrolment-commands', (m) =>
  tx(async (q) => {
    const {
      rows: [seen],
    } = await q(
      'INSERT INTO inbox (command_id) VALUES ($1) ON CONFLICT (command_id) DO UPDATE SET deliveries = inbox.deliveries + 1, last_seen = now() RETURNING deliveries',
      [m.commandId],
    );
    if (seen.deliveries > 1) return;
    const {
      rows: [c],
    } = await q('SELECT capacity FROM courses WHERE code = $1 FOR UPDATE', [m.course]);
    const hasRoom = async () =>
      (await q(`SELECT 1 FROM enrolments WHERE course = $1 AND state = 'enrolled'`, [m.course])).rowCount < c.capacity;
    if (m.action === 'enrol') {
      await q('INSERT INTO enrolments (course, pupil, state) VALUES ($1,$2,$3)', [
        m.course,
        m.pupil,
        (await hasRoom()) ? 'enrolled' : 'waitlisted',
      ]);
      return;
    }
    await q(`UPDATE enrolments SET state = 'withdrawn', modified = now() WHERE course = $1 AND pupil = $2`, [
      m.course,
      m.pupil,
    ]);
    if (await hasRoom())
      await q(
        `UPDATE enrolments SET state = 'enrolled', modified = now() WHERE id = (SELECT min(id) FROM enrolments WHERE course = $1 AND state = 'waitlisted')`,
        [m.course],
      );
  }),
);
