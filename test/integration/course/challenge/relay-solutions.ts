// Solutions of wake-the-relay.

const relay = (...lines: string[]) => ({ 'code:relay': lines.join('\n') });
const listen = 'LISTEN outbox';
const unsent = 'SELECT event_id, customer, amount FROM outbox WHERE NOT sent';
const sendAll = ['for each row', 'send', 'UPDATE outbox SET sent = true WHERE event_id = :event_id', 'end'];
const wait = 'wait for notification';

export const sleepingRelaySolutions = {
  right: {
    'LISTEN first, and no limit': relay(listen, unsent, ...sendAll, wait),
    'a relay that notifies itself after each row': relay(
      listen,
      `${unsent} LIMIT 1`,
      ...sendAll.toSpliced(-1, 0, 'NOTIFY outbox'),
      wait,
    ),
    'a timeout only after an error': relay(listen, unsent, ...sendAll, wait, 'on any error', `${wait} or 5s`),
  },
  wrong: {
    'a late LISTEN': relay(unsent, ...sendAll, listen, wait),
    'a sleep after a full batch': relay(listen, `${unsent} LIMIT 10`, ...sendAll, wait),
    'a sleep before the first query': relay(listen, wait, unsent, ...sendAll),
    'a sleep after an error': relay(listen, unsent, ...sendAll, wait, 'on any error', wait),
    'a LISTEN in the transaction of the query': relay('BEGIN', listen, unsent, ...sendAll, 'COMMIT', wait),
    'another channel': relay('LISTEN orders', unsent, ...sendAll, wait),
    'a second wait that takes the notification': relay(listen, unsent, ...sendAll, wait, wait),
    'no sleep': relay(unsent, ...sendAll),
    'a timeout that hides the late LISTEN': relay(unsent, ...sendAll, listen, `${wait} or 5s`),
    'a relay that always notifies itself': relay(listen, unsent, ...sendAll, 'NOTIFY outbox', wait),
    'a sleep that is never reached': relay(listen, unsent, ...sendAll, 'SELECT 1', 'if no row', wait, 'end'),
    'orders that are deleted after an error': relay(
      listen,
      unsent,
      ...sendAll,
      wait,
      'on any error',
      'WITH dropped AS (DELETE FROM outbox WHERE NOT sent RETURNING event_id)',
      'DELETE FROM orders WHERE event_id IN (SELECT event_id FROM dropped)',
    ),
  },
};
