/** Kafka and PostgreSQL terms that the lessons use without defining them. */
export const basics = {
  serve: {
    name: 'serve',
    text: 'The command that exposes the simulated broker on a TCP port, so that your service can use it with its own Kafka client. A rule such as "commit-offset past 1: lost-reply" injects a fault into the next matching request. The fault affects only one request, so the client may retry and hide it. "inbox-sim serve --help" lists the options.',
  },
  'record key': {
    name: 'record key',
    text: 'The value from which a producer chooses the partition, such as a ticket_id. Records with the same key go to the same partition as long as the number of partitions stays the same. Different events can share a key, so it cannot identify duplicates.',
  },
  payload: {
    name: 'payload',
    text: 'The body of an event, usually JSON. The service stores it in the outbox row, and the relay sends it as the value of a record. A correct relay sends the same payload on every retry.',
  },
  seek: {
    name: 'seek',
    text: 'A consumer call that moves its position to a given offset. It does not change the committed offset. A seek back rereads skipped records, unless retention has deleted them.',
  },
  retry: {
    name: 'retry',
    text: 'The client repeats a request after an error or a timeout. If only the reply was lost, the server receives the request twice. A retry is safe only if the receiver recognizes duplicates.',
  },
  crash: {
    name: 'crash',
    text: 'A process dies without running any error handler. It loses its memory, and PostgreSQL rolls back its open transaction. Committed rows and offsets survive, and the process continues from them after a restart.',
  },
  'unique constraint': {
    name: 'unique constraint',
    text: 'A PRIMARY KEY or UNIQUE constraint rejects a second row with the same value (error 23505). It also works between concurrent transactions: the second INSERT waits until the first transaction ends. That is why the inbox has a primary key on event_id.',
  },
  'foreign key': {
    name: 'foreign key',
    text: 'A REFERENCES constraint requires a matching row in another table (error 23503). In the history schema it rejects a history row that has no marker. It does not prevent a marker without a history row.',
  },
  'race condition': {
    name: 'race condition',
    text: "The result depends on the order of concurrent operations. For example, SELECT does not see another consumer's uncommitted marker, so both consumers treat the event as new. A unique constraint stops the second one.",
  },
  'source of truth': {
    name: 'source of truth',
    text: 'The database of the service that owns the data and accepts the writes, also called the write side. Projections and replicas are copies and can lag. A read from the write side shows a committed change at once.',
  },
  polling: {
    name: 'polling',
    text: 'A relay queries the outbox on a timer and sends a batch of unpublished rows. A new event waits for the next poll. The alternative is CDC.',
  },
  debezium: {
    name: 'Debezium',
    text: 'An open-source CDC tool that often serves as an outbox relay. It receives committed changes through a replication slot and sends them to Kafka. By default it can repeat events after a crash, so consumers still need an inbox. inbox-sim does not run Debezium; the relay variant cdc models the same approach.',
  },
};
