import { randomUUID } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { pool, transaction } from '../database.mjs';
import { sendRecord } from '../kafka.mjs';
import { logError, retrying } from '../loops.mjs';

const isNew = async (db, { id }) =>
  (await db.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [id])).rowCount === 1;
const add = (db, { account, amount }) =>
  db.query('UPDATE accounts SET balance = balance + $2 WHERE name = $1', [account, amount]);
const once = (work) => async (message) => {
  const event = JSON.parse(message.value);
  await transaction(async (db) => (await isNew(db, event)) && work(db, event));
};
const book = once(add);
const inTurn = (handle) => async (messages) => {
  for (const message of messages) await retrying(() => handle(message));
};
const isHopeless = (error) => error instanceof SyntaxError || String(error.code).startsWith('22');
const park = ({ value }) => pool.query('INSERT INTO dead_letters VALUES ($1) ON CONFLICT DO NOTHING', [String(value)]);
const orElse = (giveUp) => (message) =>
  book(message).catch((error) => (isHopeless(error) ? giveUp(message) : Promise.reject(error)));

/** Each takes whether it is the corrected twin. */
export const consumers = {
  // The records of a fetch run side by side, and each writes back the balance that it has read.
  'lost-update'(isFixed) {
    const handle = once(async (db, { account, amount }) => {
      const read = `SELECT balance FROM accounts WHERE name = $1 ${isFixed ? 'FOR UPDATE' : ''}`;
      const [{ balance }] = (await db.query(read, [account])).rows;
      await db.query('UPDATE accounts SET balance = $2 WHERE name = $1', [account, balance + amount]);
    });
    return {
      batch: async (messages) => void (await Promise.all(messages.map((each) => retrying(() => handle(each))))),
    };
  },
  // A failed record is left for the next fetch, but the success of a later one covers it.
  batch: (isFixed) => ({
    async batch(messages) {
      let done = 0;
      for (const [at, message] of messages.entries()) {
        if (await book(message).then(() => true, logError)) done = at + 1;
        else if (isFixed) break;
      }
      return done;
    },
  }),
  // At SIGTERM it leaves the rest of the fetch, and commits its end.
  sigterm: (isFixed) => ({
    async batch(messages, isStopping) {
      for (const [at, message] of messages.entries()) {
        if (isStopping()) return isFixed ? at : messages.length;
        await retrying(() => book(message));
      }
    },
  }),
  // Any error of the INSERT is taken for a duplicate.
  swallow: (isFixed) => ({
    batch: inTurn(({ value }) =>
      transaction(async (db) => {
        const event = JSON.parse(value);
        const onError = (error) => (isFixed && error.code !== '23505' ? Promise.reject(error) : false);
        if (await db.query('INSERT INTO inbox VALUES ($1)', [event.id]).catch(onError)) await add(db, event);
      }),
    ),
  }),
  // A look-up that fails counts as an unknown account, and the payment is declined for good.
  declines: (isFixed) => ({
    batch: inTurn(async (message) => {
      const lookUp = pool.query('SELECT FROM accounts WHERE name = $1', [JSON.parse(message.value).account]);
      const { rowCount } = await (isFixed ? lookUp : lookUp.catch(() => ({ rowCount: 0 })));
      const store = (db, { id, account, amount }) =>
        db.query('INSERT INTO payments VALUES ($1, $2, $3, $4)', [id, account, amount, rowCount ? 'paid' : 'declined']);
      await once(store)(message);
    }),
  }),
  // The send is retried from memory, and nobody waits for it.
  'background-send': (isFixed) => ({
    batch: inTurn(async ({ value }) => {
      await (isFixed
        ? sendRecord('out', { value })
        : Promise.race([retrying(() => sendRecord('out', { value })), sleep(200)]));
    }),
  }),
  blocks: (isFixed) => ({ batch: inTurn(isFixed ? orElse(park) : book) }),
  // The offsets are committed at once, and the records wait in memory.
  'blocks-in-memory'() {
    let queue = Promise.resolve();
    return {
      async batch(messages) {
        queue = queue.then(() => inTurn(book)(messages));
      },
    };
  },
  drops: () => ({ batch: inTurn(orElse(() => {})) }),
  // One bad record ends the whole fetch.
  'drops-batch': () => ({
    batch: (messages) =>
      retrying(async () => {
        for (const message of messages) if (!(await orElse(() => 'bad')(message).then((end) => end !== 'bad'))) return;
      }),
  }),
  // The bad record is kept, but the rest of its fetch is not done, and no inbox shows that.
  'parks-one': () => ({
    async batch(messages) {
      for (const message of messages) {
        if (!String(message.value).startsWith('{')) return park(message).then(() => {});
        await add(pool, JSON.parse(message.value));
      }
    },
  }),
  // After three attempts the record goes to a topic, and an error of that send is only logged.
  'dead-letter-write': (isFixed) => ({
    batch: inTurn((message) =>
      retrying(() => book(message), 3).catch(() =>
        sendRecord('in.DLT', { value: message.value }).catch((error) =>
          isFixed ? Promise.reject(error) : logError(error),
        ),
      ),
    ),
  }),
  // It is right: a record that fails three times goes to a topic, in an envelope with a new id.
  'dead-letter-envelope': () => ({
    batch: inTurn((message) =>
      retrying(() => book(message), 3).catch(() =>
        sendRecord('in.DLT', { value: JSON.stringify({ id: randomUUID(), original: String(message.value) }) }),
      ),
    ),
  }),
  // It is right: one transaction and one summary row for each fetch.
  summary: () => ({
    batch: (messages) =>
      retrying(() =>
        transaction(async (db) => {
          const fresh = [];
          for (const event of messages.map(({ value }) => JSON.parse(value)))
            if (await isNew(db, event)) fresh.push(event);
          for (const event of fresh) await add(db, event);
          const total = fresh.reduce((sum, { amount }) => sum + amount, 0);
          if (fresh.length > 0) await db.query('INSERT INTO batches VALUES ($1, $2)', [fresh.length, total]);
        }),
      ).then(() => {}),
  }),
};
