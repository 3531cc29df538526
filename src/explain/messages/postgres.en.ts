/** Isolation levels and other terms of PostgreSQL's transactions. */
export const postgresWords = {
  'isolation level': {
    name: 'isolation level',
    text: 'The setting that decides what a transaction sees of concurrent transactions. PostgreSQL has three: READ COMMITTED (the default), REPEATABLE READ and SERIALIZABLE. Choose one with BEGIN ISOLATION LEVEL SERIALIZABLE. No level shows uncommitted rows, and a unique constraint stops a duplicate at every level.',
  },
  'read committed': {
    name: 'READ COMMITTED',
    text: "PostgreSQL's default isolation level: each statement sees the rows that were committed before it began. Two transactions can both find no marker and both insert one, unless a unique constraint stops the second. READ UNCOMMITTED behaves the same in PostgreSQL. For the Kafka setting, see read_committed.",
  },
  'repeatable read': {
    name: 'REPEATABLE READ',
    text: 'An isolation level, also called snapshot isolation: the whole transaction sees the data as of its first query. Changing a row that another transaction changed since then fails with 40001. It does not stop two transactions that both find no marker and both insert one, because they write different rows.',
  },
  serializable: {
    name: 'SERIALIZABLE',
    text: 'The strictest isolation level: committed transactions have the same effect as if they had run one at a time. If two of them both find no marker and both insert one, PostgreSQL aborts one with 40001, possibly at COMMIT. The application must retry that whole transaction. The guarantee holds only among transactions that all use this level.',
  },
  savepoint: {
    name: 'savepoint',
    text: 'A named point inside a transaction, set with SAVEPOINT s. After an error, ROLLBACK TO SAVEPOINT s undoes only the work since that point, and the transaction can continue. A savepoint commits nothing: the earlier work still needs a COMMIT.',
  },
  sqlstate: {
    name: 'SQLSTATE',
    text: 'The five-character code of a PostgreSQL error, such as 23505 or 40001. Its first two characters are the error class. Check the code in your handler, because the message depends on the version and language of the server. To look one up, run "inbox-sim explain 23505".',
  },
};

export const sqlStates = {
  /** One text for each of `conditionNames`. */
  codes: {
    '08003': 'The client used a connection that is already closed. The statement did not run; open a new connection.',
    '08006':
      'The connection was lost, and PostgreSQL rolls back its open transaction. If that happened during COMMIT, the transaction may have committed, so a retry must be idempotent.',
    '08007':
      'The client cannot tell whether its COMMIT succeeded. Treat the outcome as unknown, and make the retry idempotent.',
    '22P02':
      'A value cannot be read as the required type, such as "abc" for an integer. A retry with the same data fails again, so set the record aside, for example in a dead-letter topic.',
    '23502':
      'A NOT NULL column got NULL, often because the event lacks a field. A retry with the same data fails again.',
    '23503':
      'A row refers to a row that does not exist, or a referenced row is being deleted. Events that arrive out of order can cause it.',
    '23505':
      'A primary key or a unique constraint already has this value. On the inbox key, it means that the event was already processed; on another key, it may be a real conflict. The error aborts the transaction, which INSERT ... ON CONFLICT DO NOTHING avoids.',
    '23514':
      'A row violates a CHECK constraint, such as balance >= 0. Handle it as a rejected operation, because an immediate retry usually fails again.',
    '25006':
      'A write was sent in a read-only transaction or to a replica. After a failover, reconnect to the new primary.',
    '25P02':
      'An earlier statement of this transaction failed, so PostgreSQL rejects the following ones, and COMMIT rolls back. Find that first error. To continue, send ROLLBACK or ROLLBACK TO SAVEPOINT.',
    '25P03':
      'The session was idle inside a transaction for longer than idle_in_transaction_session_timeout. PostgreSQL rolled the transaction back and closed the connection.',
    '25P04':
      'The transaction took longer than transaction_timeout. PostgreSQL rolled it back and closed the connection.',
    '40001':
      'The transaction conflicts with a concurrent one under REPEATABLE READ or SERIALIZABLE, so PostgreSQL aborted it. Even COMMIT can fail this way. Nothing was stored: retry the whole transaction from BEGIN, and do not commit the offset until it succeeds.',
    '40P01':
      'Transactions waited for each other in a cycle, and PostgreSQL aborted this one. Retry it from BEGIN. To avoid deadlocks, lock rows in the same order everywhere.',
    '42601': 'PostgreSQL cannot parse the statement. This is a bug in the SQL, so a retry does not help.',
    '42703':
      'The statement names a column that does not exist. Check the spelling and the quotes: a string needs single quotes.',
    '42P01': 'The statement names a table that does not exist. Check the spelling, the database and the migrations.',
    '53100': 'The server has no disk space left. The record is not at fault, so retry later instead of skipping it.',
    '53200': 'The server ran out of memory, or of space for locks. Retry later, or with a smaller batch.',
    '53300':
      'The server has reached its connection limit. Retry with a backoff, and check the size of your connection pools.',
    '55P03':
      'Another transaction holds the lock, and the statement used NOWAIT or exceeded lock_timeout. That transaction may still roll back, so retry instead of treating the event as processed.',
    '57014':
      'The statement exceeded statement_timeout, or a client canceled it. The transaction is aborted; roll it back and retry.',
    '57P01':
      'The server ended the session, because of a shutdown or pg_terminate_backend(). An open transaction is rolled back, but a COMMIT in progress may have succeeded. Reconnect and retry.',
    '57P03': 'The server is starting, stopping or recovering, and accepts no connections. Retry with a backoff.',
  },
  /** For any other code, by its first two characters. */
  classes: {
    '08': 'connection exception: the connection failed, so a COMMIT in progress may or may not have succeeded',
    '0A': 'feature not supported: PostgreSQL cannot run this kind of statement',
    '21': 'cardinality violation: a subquery returned several rows, or an upsert affected one row twice',
    '22': 'data exception: a value is invalid, so a retry with the same data fails again',
    '23': 'integrity constraint violation: the change contradicts a constraint of the table',
    '25': 'invalid transaction state: the statement is not allowed at this point of the transaction',
    '3B': 'savepoint exception: the savepoint does not exist, or was released',
    '3F': 'invalid schema name: the schema does not exist',
    '40': 'transaction rollback: PostgreSQL aborted the transaction, usually because of a concurrent one',
    '42': 'syntax error or access rule violation: the SQL, a name in it or a privilege is wrong, so a retry does not help',
    '53': 'insufficient resources: the server lacks disk space, memory or connections, so retry later',
    '55': 'object not in prerequisite state: the object is locked, in use or not ready',
    '57': 'operator intervention: the statement was canceled, or the server is unavailable',
    P0: 'PL/pgSQL error: a function or a trigger raised it',
  },
  ofClass: (name: string, text: string) =>
    `A code of class ${name}, ${text}. The appendix "Error Codes" of the PostgreSQL manual lists all codes.`,
};
