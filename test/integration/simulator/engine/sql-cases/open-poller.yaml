id: open-poller
databases:
  db:
    schema: CREATE TABLE outbox (event_id text PRIMARY KEY, created_at timestamptz NOT NULL DEFAULT now())
actors:
  R: { database: db }
  W: { database: db }
steps:
  - R: BEGIN
  - R: SELECT event_id FROM outbox WHERE created_at < now()
    expect: { rows: [] }
  - advance: 1m
  - W: INSERT INTO outbox (event_id) VALUES ('e1')
  - advance: 1m
branches:
  stuck:
    steps:
      - R: SELECT event_id FROM outbox WHERE created_at < now()
        expect: { rows: [] }
      - R: COMMIT
      - R: SELECT event_id FROM outbox WHERE created_at < now()
        expect: { rows: [[e1]] }
  stuck-with-keyword:
    steps:
      - R: SELECT event_id FROM outbox WHERE created_at < CURRENT_TIMESTAMP
        expect: { rows: [] }
  moving-clock:
    steps:
      - R: SELECT event_id FROM outbox WHERE created_at < statement_timestamp()
        expect: { rows: [[e1]] }
      - R: SELECT statement_timestamp() - now()
        expect: { rows: [["00:02:00"]] }
