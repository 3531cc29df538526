// https://github.com/icanbwell/fhir-server/pull/2458
// A record that can never be handled has nowhere to go. It is tried for ever, and the records behind it wait.
import { consume, enqueue, FIXED, firstTime, relay } from '../lib.mjs';

// The classes 22 and 23 say that the data is at fault, so another attempt cannot help.
const isPermanent = (error) => /^2[23]/.test(error.code);

consume('registry', 'patients', async (db, patient) => {
  if (!(await firstTime(db, patient.event_id))) return;
  await db.query('SAVEPOINT patient');
  try {
    await db.query(
      `INSERT INTO patients VALUES ($1, $2, $3)
       ON CONFLICT (id) DO UPDATE SET clinic = excluded.clinic, born = excluded.born`,
      [patient.id, patient.clinic, patient.born],
    );
  } catch (error) {
    if (!FIXED || !isPermanent(error)) throw error;
    await db.query('ROLLBACK TO patient');
    await enqueue(db, 'patients-dead', patient.event_id, { ...patient, reason: error.message });
  }
});

relay();
