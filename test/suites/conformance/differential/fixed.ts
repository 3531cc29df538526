import type { Schedule } from '../../../support/random-schedules/schedule.ts';

/** Schedules in which the embedded engine once differed from a server, each named after the bug. */
export const fixed: readonly (readonly [what: string, steps: readonly string[]])[] = [
  [
    'a cycle through a wait for a safe snapshot stays blocked',
    [
      '0 BEGIN ISOLATION LEVEL SERIALIZABLE READ ONLY DEFERRABLE',
      '0 LOCK TABLE inventory IN SHARE MODE',
      '1 BEGIN ISOLATION LEVEL SERIALIZABLE',
      '1 SELECT 1',
      '1 DELETE FROM inventory',
      '0 SELECT 1',
    ],
  ],
  [
    'a table without a key: its row is found again after a deadlock of another session',
    [
      '0 BEGIN',
      '1 BEGIN',
      "0 UPDATE leases SET gone = true WHERE name = 'l1' AND NOT gone",
      "1 UPDATE inventory SET reserved = 1 WHERE product_id = 'p2'",
      "0 UPDATE inventory SET reserved = 2 WHERE product_id = 'p2'",
      "1 UPDATE leases SET gone = true WHERE name = 'l1' AND NOT gone",
    ],
  ],
  [
    'a lock on the key of a row that another session has changed and not yet committed',
    [
      '0 BEGIN',
      '1 BEGIN',
      '2 BEGIN',
      "0 UPDATE inventory SET reserved = reserved + 1 WHERE product_id = 'p1' RETURNING reserved",
      "1 SELECT reserved FROM inventory WHERE product_id = 'p1' FOR KEY SHARE",
      "2 UPDATE inventory SET reserved = reserved + 1 WHERE product_id = 'p1' RETURNING reserved",
      '0 COMMIT',
      "1 SELECT reserved FROM inventory WHERE product_id = 'p1' FOR UPDATE",
      "2 DELETE FROM inventory WHERE product_id = 'p1'",
    ],
  ],
  [
    'a session that shares the lock of a row does not queue for it',
    [
      '0 BEGIN',
      '1 BEGIN',
      '2 BEGIN',
      "0 UPDATE inventory SET reserved = reserved + 1 WHERE product_id = 'p1' AND reserved < 1",
      "1 SELECT reserved FROM inventory WHERE product_id = 'p1' FOR KEY SHARE",
      "2 DELETE FROM inventory WHERE product_id = 'p1'",
      "1 SELECT reserved FROM inventory WHERE product_id = 'p1' FOR UPDATE",
      '0 COMMIT',
      '1 COMMIT',
    ],
  ],
  [
    'a lock from before a savepoint stays when the later change is undone',
    [
      '0 BEGIN',
      "0 SELECT reserved FROM inventory WHERE product_id = 'p1' FOR UPDATE",
      '1 BEGIN',
      '0 SAVEPOINT a',
      "0 UPDATE inventory SET reserved = reserved + 1 WHERE product_id = 'p1' RETURNING reserved",
      "1 DELETE FROM inventory WHERE product_id = 'p1'",
      '0 ROLLBACK TO a',
    ],
  ],
  [
    'a row that was locked and then changed is locked as strongly as before',
    [
      '0 BEGIN',
      '1 BEGIN',
      "0 SELECT reserved FROM inventory WHERE product_id = 'p1' FOR UPDATE",
      "0 UPDATE inventory SET reserved = reserved + 1 WHERE product_id = 'p1'",
      "1 SELECT reserved FROM inventory WHERE product_id = 'p2' FOR SHARE",
      '0 SELECT 1',
      "1 SELECT reserved FROM inventory WHERE product_id = 'p1' FOR KEY SHARE",
      '0 COMMIT',
    ],
  ],
  [
    'a key that was changed after a lock',
    [
      '0 BEGIN',
      '1 BEGIN',
      "0 SELECT reserved FROM inventory WHERE product_id = 'p1' FOR UPDATE",
      "0 UPDATE inventory SET product_id = 'p9' WHERE product_id = 'p1'",
      "1 SELECT reserved FROM inventory WHERE product_id = 'p2' FOR SHARE",
      "0 UPDATE inventory SET reserved = 9 WHERE product_id = 'p9'",
      "1 SELECT reserved FROM inventory WHERE product_id = 'p1' FOR KEY SHARE",
      '0 COMMIT',
    ],
  ],
  [
    'an UPDATE of a key that stays the same does not lock the key',
    [
      '2 BEGIN',
      '0 BEGIN',
      "2 DELETE FROM inventory WHERE product_id = 'p1'",
      "0 SELECT reserved FROM inventory WHERE product_id = 'p1' FOR KEY SHARE",
      "1 UPDATE inventory SET product_id = 'p1' WHERE product_id = 'p1'",
    ],
  ],
  [
    'a statement waits for the first of several sessions that share a lock',
    [
      '1 BEGIN',
      '0 BEGIN',
      "0 SELECT event_id FROM inbox WHERE event_id = 'e3' FOR UPDATE",
      '0 COMMIT',
      "1 SELECT reserved FROM inventory WHERE product_id = 'p1' FOR KEY SHARE",
      '0 BEGIN',
      "0 SELECT reserved FROM inventory WHERE product_id = 'p1' FOR KEY SHARE",
      '0 SAVEPOINT a',
      '2 BEGIN',
      '1 SAVEPOINT a',
      "2 UPDATE inventory SET reserved = reserved + 1 WHERE product_id = 'p1' RETURNING reserved",
      "2 DELETE FROM inventory WHERE product_id = 'p1'",
      '0 COMMIT',
    ],
  ],
  [
    'a locking read visits the rows in the order that they had before it waited',
    [
      '0 BEGIN',
      "0 UPDATE inventory SET reserved = reserved + 5 WHERE product_id = 'p1'",
      '1 BEGIN',
      '1 SELECT product_id, reserved FROM inventory WHERE reserved < 9 ORDER BY reserved, product_id LIMIT 1 FOR UPDATE',
      '0 COMMIT',
      '2 BEGIN',
      "2 UPDATE inventory SET reserved = 1 WHERE product_id = 'p2'",
      '1 COMMIT',
    ],
  ],
  [
    'a locking read without an order, too',
    [
      '0 BEGIN',
      "0 UPDATE inventory SET reserved = reserved + 5 WHERE product_id = 'p1'",
      '1 SELECT product_id FROM inventory LIMIT 1 FOR UPDATE',
      '0 COMMIT',
    ],
  ],
  [
    'a key that is written again while a session waits for the row that had it',
    [
      "0 INSERT INTO inbox VALUES ('e3')",
      '0 BEGIN',
      '1 BEGIN',
      "1 DELETE FROM inbox WHERE event_id = 'e3'",
      "0 INSERT INTO history_events VALUES ('e3', 't', 'open', 'done', now())",
      "1 INSERT INTO inbox VALUES ('e3')",
      '1 COMMIT',
    ],
  ],
  [
    'an UPDATE visits the rows of a subquery in the order of its plan',
    [
      '0 BEGIN',
      "0 UPDATE inventory SET reserved = 1 WHERE product_id = 'p1'",
      '1 UPDATE inventory SET reserved = 2 WHERE product_id IN (SELECT product_id FROM inventory ORDER BY reserved LIMIT 3)',
      "0 UPDATE inventory SET reserved = 1 WHERE product_id = 'p2'",
    ],
  ],
  [
    'FOR KEY SHARE does not see an update that was committed while it waited',
    [
      '0 BEGIN',
      "0 DELETE FROM inventory WHERE product_id = 'p1'",
      '1 SELECT * FROM inventory ORDER BY product_id FOR KEY SHARE',
      "0 UPDATE inventory SET reserved = 1 WHERE product_id = 'p2'",
    ],
  ],
];

/** A step is written as the number of its session and its statement. */
export function scheduleOf(steps: readonly string[]): Schedule {
  return steps.map((step) => ({ session: Number(step.charAt(0)), text: step.slice(2) }));
}
