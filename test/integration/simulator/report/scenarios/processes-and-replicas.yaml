id: processes-and-replicas
title: { en: Processes and replicas, ru: Процессы и реплики }
teaches:
  en: Who waits for whom, who reads what, and how far a replica and a relay of the log have come.
  ru: Кто кого ждёт, кто что читает и как далеко продвинулись реплика и relay журнала.
databases:
  tickets: { schema: tickets }
  near: { replica-of: tickets, lag: 200ms }
  history: { schema: history }
topics: { t: { partitions: 1 } }
events:
  e2:
    {
      topic: t,
      value:
        { event_id: e2, ticket_id: ticket-7, from_status: open, to_status: closed, changed_at: "2026-10-03T08:01:00Z" },
    }
groups: { history: { topic: t, reset: earliest } }
processes:
  relay: { program: relay, variant: cdc, database: tickets, topic: t }
  history: { program: history, group: history, database: history, subscribe: true }
actors:
  W: { database: tickets }
  R: { sessions: { primary: tickets, near: near } }
invariants: [read-your-writes, drained]
steps:
  - W: INSERT INTO tickets VALUES ('ticket-42', 'open')
  - W: BEGIN
  - W: UPDATE tickets SET status = 'resolved' WHERE ticket_id = 'ticket-42'
  - R.primary: UPDATE tickets SET status = 'closed' WHERE ticket_id = 'ticket-42'
    writes: { item: ticket-42, value: closed }
    expect: { blocked: W }
  - W: |
      INSERT INTO outbox (event_id, ticket_id, payload) VALUES ('e1', 'ticket-42',
        '{"event_id": "e1", "ticket_id": "ticket-42", "from_status": "open", "to_status": "resolved", "changed_at": "2026-10-03T08:00:00Z"}')
  - W: COMMIT
    expect: { resumed: { R.primary: 1 } }
  - R.near: SELECT ticket_id, status FROM tickets
    reads: { item: ticket-42, key: ticket_id, value: status }
  - run: relay
  - advance: 6s
  - run: { process: history, until: saveHistory }
  - R.near: SELECT ticket_id, status FROM tickets
    reads: { item: ticket-42, key: ticket_id, value: status }
  - run: history
  - W: DELETE FROM tickets
  - publisher: { produce: e2 }
  - run: history
    fault: { commit: lost-reply }
  - run: history
  - publisher: { produce: e2 }
  - run: history
    fault: { begin: crash-before }
end:
  violates: [read-your-writes]
