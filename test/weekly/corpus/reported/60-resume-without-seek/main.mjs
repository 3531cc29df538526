// https://github.com/RegioHelden/django-kafka/pull/89
// A record that cannot be handled yet pauses its partition. The position is not moved back, so the partition resumes
// after that record.
import { decode, FIXED, firstTime, keepConsumer, log, sleep, transaction } from '../lib.mjs';

const PAUSE_MS = 1000;

async function addPoints(db, { event_id, member, points }) {
  if (!(await firstTime(db, event_id))) return;
  await db.query(
    'INSERT INTO members VALUES ($1, $2) ON CONFLICT (id) DO UPDATE SET points = members.points + excluded.points',
    [member, points],
  );
}

keepConsumer('loyalty', 'purchases', (consumer) =>
  consumer.run({
    autoCommit: false,
    eachMessage: async ({ topic, partition, message, pause }) => {
      const event = decode(message);
      try {
        if (event) await transaction((db) => addPoints(db, event));
      } catch (error) {
        log(error);
        const resume = pause();
        if (FIXED) consumer.seek({ topic, partition, offset: message.offset });
        sleep(PAUSE_MS).then(resume).catch(log);
        return;
      }
      await consumer.commitOffsets([{ topic, partition, offset: String(Number(message.offset) + 1) }]);
    },
  }),
);
