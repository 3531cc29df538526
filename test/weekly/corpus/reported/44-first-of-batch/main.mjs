// https://github.com/spring-projects/spring-kafka/issues/4070
// The consumer runs in batch mode, but its listener takes a single event. The listener gets the first event of each
// batch, and the offset of the whole batch is committed.
import { decode, FIXED, firstTime, keepConsumer, retry, transaction } from '../lib.mjs';

async function onReview(db, review) {
  if (!(await firstTime(db, review.event_id))) return;
  await db.query(
    `INSERT INTO ratings VALUES ($1, 1, $2)
     ON CONFLICT (product) DO UPDATE SET reviews = ratings.reviews + 1, stars = ratings.stars + excluded.stars`,
    [review.product, review.stars],
  );
}

keepConsumer('ratings', 'reviews', (consumer) =>
  consumer.run({
    eachBatch: async ({ batch, heartbeat }) => {
      const reviews = batch.messages.map(decode).filter(Boolean);
      for (const review of FIXED ? reviews : reviews.slice(0, 1)) {
        await retry(() => transaction((db) => onReview(db, review)), heartbeat);
        await heartbeat();
      }
    },
  }),
);
