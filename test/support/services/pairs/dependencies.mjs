import { pool, transaction } from '../database.mjs';
import { publish } from '../kafka.mjs';
import { every, logError, retrying } from '../loops.mjs';

/** Long enough for a stub to answer on a busy machine. */
const callTimeout = Number(process.env.CALL_TIMEOUT ?? 5000);

/** Returns the status of the response. */
async function post(path, payment) {
  const { status } = await fetch(process.env.PAYMENTS_URL + path, {
    method: 'POST',
    headers: { 'content-type': 'application/json', 'idempotency-key': payment.id },
    body: JSON.stringify(payment),
    signal: AbortSignal.timeout(callTimeout),
  });
  return status;
}

const isTemporary = (status) => status === 429 || status >= 500;

/** Repeats the call after an error or a status that `mustRetry`, and returns the final status. */
function postUntil(path, payment, mustRetry = isTemporary) {
  return retrying(async () => {
    const status = await post(path, payment);
    if (mustRetry(status)) throw new Error(`HTTP ${status}`);
    return status;
  });
}

const toResult = (status) => (status === 200 ? 'paid' : 'declined');
const charge = async (payment) => toResult(await postUntil('/charges', payment));

async function isNew(db, { id }) {
  const { rowCount } = await db.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [id]);
  return rowCount === 1;
}

const store = (db, { id, account, amount }, status) =>
  db.query('INSERT INTO payments VALUES ($1, $2, $3, $4)', [id, account, amount, status]);

/** A consumer that stores each payment once, with the status that `settle` returns. It skips a payment without one. */
function paying(settle) {
  return {
    async record({ value }, commit) {
      const payment = JSON.parse(value);
      const status = await settle(payment);
      if (status)
        await retrying(() => transaction(async (db) => (await isNew(db, payment)) && store(db, payment, status)));
      await commit();
    },
  };
}

/** A consumer that applies each valid payment in one transaction. */
function applying(apply, isValid = () => true) {
  return {
    async record({ value }, commit) {
      await retrying(async () => {
        const payment = JSON.parse(value);
        if (isValid(payment)) await transaction((db) => apply(db, payment));
      });
      await commit();
    },
  };
}

const debit = (db, { account, amount }) =>
  db.query('UPDATE accounts SET balance = balance - $2 WHERE name = $1', [account, amount]);

/** Services that mishandle what a dependency answers, or an unusual record. Each takes whether it is the fixed version. */
export const dependencies = {
  'declines-429': (isFixed) =>
    paying(async (payment) =>
      toResult(await postUntil('/charges', payment, isFixed ? isTemporary : (status) => status >= 500)),
    ),
  'declines-timeout': (isFixed) =>
    paying(isFixed ? charge : (payment) => post('/charges', payment).then(toResult, () => 'declined')),
  // Correct: a webhook would settle the payment.
  'awaits-webhook': () =>
    paying(async (payment) => {
      const status = await post('/charges', payment).catch(() => 504);
      return isTemporary(status) ? 'pending' : toResult(status);
    }),
  // Correct: the notification may be left out.
  'best-effort': () =>
    paying(async (payment) => {
      await post('/notifications', payment).catch(logError);
      return 'paid';
    }),
  // The second call gets only three attempts.
  'second-path': (isFixed) =>
    paying(async (payment) => {
      const status = await charge(payment);
      let attempts = 0;
      await postUntil(
        `/charges/${payment.id}/capture`,
        payment,
        (code) => isTemporary(code) && (isFixed || ++attempts < 3),
      );
      return status;
    }),
  'retries-400': (isFixed) =>
    paying(async (payment) =>
      toResult(await postUntil('/charges', payment, isFixed ? isTemporary : (status) => status !== 200)),
    ),
  'skips-400': () => paying(async (payment) => (await charge(payment)) === 'paid' && 'paid'),
  // After one refusal, a circuit breaker discards every payment.
  'open-breaker'(isFixed) {
    let isOpen = false;
    return paying(async (payment) => {
      if (isOpen) return null;
      const status = await charge(payment);
      isOpen = !isFixed && status !== 'paid';
      return status;
    });
  },
  // The relay stops at an event that is too large. The fixed version moves it to the dead letters.
  'too-large'(isFixed) {
    const send = ({ payload }) =>
      publish('out', payload.id, payload).catch((error) => {
        if (!isFixed || error.type !== 'MESSAGE_TOO_LARGE') throw error;
        return pool.query('INSERT INTO dead_letters VALUES ($1) ON CONFLICT DO NOTHING', [payload]);
      });
    return {
      request: (payment) =>
        transaction(async (db) => {
          await store(db, payment, 'paid');
          await db.query('INSERT INTO outbox (payload) VALUES ($1)', [payment]);
          return 201;
        }),
      relay: () =>
        every(50, async () => {
          for (const row of (await pool.query('SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY id')).rows) {
            await send(row);
            await pool.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [row.id]);
          }
        }),
    };
  },
  // The event has a generated id, which differs from that of the baseline.
  'unchecked-send': (isFixed) => ({
    request: (payment) =>
      transaction(async (db) => {
        await store(db, payment, 'paid');
        await db.query('INSERT INTO outbox (payload) VALUES ($1)', [
          { ...payment, eventId: crypto.randomUUID(), createdAt: new Date() },
        ]);
        return 201;
      }),
    relay: () =>
      every(50, async () => {
        for (const { id, payload } of (await pool.query('SELECT * FROM outbox WHERE sent_at IS NULL ORDER BY id'))
          .rows) {
          await publish('out', payload.id, payload).catch(async () => {
            if (isFixed) await pool.query('INSERT INTO dead_letters VALUES ($1) ON CONFLICT DO NOTHING', [payload]);
          });
          await pool.query('UPDATE outbox SET sent_at = now() WHERE id = $1', [id]);
        }
      }),
  }),
  'no-validation': (isFixed) =>
    applying(
      async (db, payment) => (await isNew(db, payment)) && debit(db, payment),
      (payment) => !isFixed || payment?.id !== undefined,
    ),
  // Only a copy that follows its original at once is recognized.
  'last-id'(isFixed) {
    return applying(async (db, payment) => {
      if (!(await isNew(db, payment))) return;
      if (!isFixed) await db.query('DELETE FROM inbox WHERE event_id <> $1', [payment.id]);
      await store(db, payment, 'paid');
    });
  },
  // The same, with the id in the row of a total.
  'last-id-in-row': () =>
    applying(async (db, { id, account, amount }) => {
      const add = 'UPDATE payments SET id = $1, amount = amount + $3 WHERE account = $2 AND id <> $1';
      const open = 'INSERT INTO payments SELECT $1, $2, $3 WHERE NOT EXISTS (SELECT FROM payments)';
      for (const statement of [add, open]) await db.query(statement, [id, account, amount]);
    }),
  // The column of the id is not named like one.
  'last-id-as-status': () =>
    applying(async (db, { id, account, amount }) => {
      const add = 'UPDATE payments SET status = $1, amount = amount + $3 WHERE account = $2 AND status <> $1';
      const open = 'INSERT INTO payments SELECT NULL, $2, $3, $1 WHERE NOT EXISTS (SELECT FROM payments)';
      for (const statement of [add, open]) await db.query(statement, [id, account, amount]);
    }),
  'last-write-wins': (isFixed) =>
    applying(async (db, payment) => {
      if (isFixed && !(await isNew(db, payment))) return;
      await db.query('UPDATE accounts SET balance = $2 WHERE name = $1', [payment.account, payment.amount]);
    }),
  webhook: (isFixed) => ({
    request: (payment) =>
      transaction(async (db) => {
        if (!isFixed || (await isNew(db, payment))) await debit(db, payment);
        return 200;
      }),
  }),
  // Keeps the lowest balance. The comparison is in the code, and the write takes the row lock only after it.
  'stale-write': (isFixed) => ({
    request: ({ account, amount }) =>
      transaction(async (db) => {
        const { rows } = await db.query(`SELECT balance FROM accounts WHERE name = $1 ${isFixed ? 'FOR UPDATE' : ''}`, [
          account,
        ]);
        if (amount < rows[0].balance)
          await db.query('UPDATE accounts SET balance = $2 WHERE name = $1', [account, amount]);
        return 200;
      }),
  }),
};
