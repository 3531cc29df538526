id: failing-two-knobs
title: A relay with two mistakes in one
teaches: Knobs can be set so that several variants of a program come together.

databases:
  tickets:
    schema: tickets
    rows:
      outbox:
        - { event_id: e1, ticket_id: ticket-42, payload: '{"event_id": "e1"}' }
topics:
  tickets: { partitions: 1 }
processes:
  relay: { program: relay, database: tickets, topic: tickets, strategy: id-cursor, mark: before-send }
invariants: [no-lost-event]

steps:
  - run: relay
    fault: { produce: crash-before }
end:
  violates: []
