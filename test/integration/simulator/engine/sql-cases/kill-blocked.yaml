id: kill-blocked
databases: { history: { schema: history } }
topics: { t: { partitions: 1 } }
events:
  {
    e1:
      {
        topic: t,
        key: k,
        value: { event_id: e1, ticket_id: k, from_status: a, to_status: b, changed_at: "2026-10-03T08:00:00Z" },
      },
  }
groups: { history: { topic: t, reset: earliest } }
processes: { history: { program: history, variant: inbox, group: history, database: history } }
actors: { A: { database: history } }
invariants: [one-row-per-event]
steps:
  - publisher: { produce: e1 }
  - A: BEGIN
  - A: INSERT INTO inbox VALUES ('e1')
  - run: history
  - kill-session: history
  - A: ROLLBACK
  - restart: history
  - run: history
    expect: { outcome: applied }
