// https://github.com/KanishJebaMathewM/Truxify/pull/11744
// The consumer does not remember which events it has handled, so a redelivered record changes the database again.
import { consume, FIXED, firstTime } from '../lib.mjs';

consume('earnings', 'trips', async (db, trip) => {
  if (FIXED && !(await firstTime(db, trip.event_id))) return;
  await db.query(
    `INSERT INTO earnings VALUES ($1, $2)
     ON CONFLICT (driver) DO UPDATE SET total = earnings.total + excluded.total`,
    [trip.driver, trip.fare],
  );
});
