id: parked
title: A record that cannot be read goes to the dead-letter topic
databases: { history: { schema: history } }
topics:
  tickets: { partitions: 1, records: [{ key: ticket-42, value: not json }] }
  tickets.dlq: { partitions: 1 }
groups: { history: { topic: tickets, reset: earliest, dead-letter: tickets.dlq } }
processes:
  history: { program: history, variant: park-unreadable, group: history, database: history, on-unknown: seek-back }
invariants: [no-lost-event, contiguous-checkpoint]
steps:
  - run: history
    fault: { produce: { kind: lost-request, retries: fail } }
  - run: history
    expect: { outcome: rejected }
