import type { CommandOperation } from '../../common/model/names.ts';

/** What each operation does, including the named statements of programs. */
export const operations: Readonly<Record<string, string> & Record<CommandOperation, string>> = {
  begin: 'Opens a transaction in PostgreSQL.',
  commit: 'Commits the transaction. Without a reply, the client cannot tell whether the data is stored.',
  rollback: 'Rolls the transaction back.',
  sql: 'Any SQL statement that has no operation name of its own.',
  tryInbox: 'Inserts the event id into the inbox. The result shows whether the event is new or a duplicate.',
  saveHistory: "Inserts the event's row into history_events.",
  poll: 'Selects the outbox rows to publish next.',
  mark: 'Marks an outbox row as published (relay), or an event as processed (inventory).',
  saveOrder: 'Inserts the order.',
  saveOutbox: 'Inserts the order event into the outbox.',
  reserve: 'Updates the stock to reserve the ordered quantity.',
  fetch: 'Asks the broker for the next records.',
  'commit-offset': "Asks the broker to store the group's offset.",
  produce: 'Asks the broker to append a record to a partition.',
  join: 'Asks the coordinator to add the consumer to its group.',
  leave: 'Tells the coordinator that the consumer is leaving its group.',
  'init-transactions': 'Asks the transaction coordinator for a new epoch, which fences earlier producers with this id.',
  'begin-transaction': 'Begins a Kafka transaction. It sends no request, so the only possible fault is a crash.',
  'send-offsets': "Adds the group's offsets to the open Kafka transaction.",
  'commit-transaction':
    'Asks the coordinator to commit the Kafka transaction. Without a reply, the outcome is unknown.',
  'abort-transaction': 'Asks the coordinator to abort the Kafka transaction.',
  'read-changes': 'Reads committed changes from a replication slot.',
  confirm: 'Confirms a position to the replication slot, so that earlier changes are not sent again.',
  wait: "A poller's wait for a notification. With lost-reply, its connection breaks while it waits.",
  respond: "An endpoint's response to its client. With lost-reply, the client never gets it.",
  effect: 'A call to an external system, for example to send an email or charge a card.',
};
