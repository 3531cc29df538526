# Session-level locks, prepared statements and currval() need a session of their own.
id: a16-leader-with-a-lock
title:
  en: The leader holds a lock of its session
  ru: Лидер держит блокировку своей сессии
teaches:
  en: Of two relays the one with the lock works. It keeps the lock as long as its session lives, and the other one takes over when that ends.
  ru: Из двух relay работает тот, у кого блокировка. Она держится, пока жива его сессия, а когда сессия заканчивается, работу берёт второй.

databases:
  shop: { schema: "CREATE TABLE outbox (seq bigserial PRIMARY KEY, event_id text)" }
actors: { R1: { database: shop }, R2: { database: shop } }
steps:
  - R1: SELECT pg_try_advisory_lock(1) AS leads
    expect: { rows: [[t]] }
  - R2: SELECT pg_try_advisory_lock(1) AS leads
    expect: { rows: [[f]] }
  - R2: SELECT pg_advisory_lock(1)
    expect: { blocked: R1 }
  - crash: R1
  - R2: INSERT INTO outbox (event_id) VALUES ('e1')
  - R2: SELECT currval('outbox_seq_seq')
    expect: { rows: [["1"]] }
  - R2: PREPARE p AS SELECT count(*) FROM outbox
  - R2: EXECUTE p
    expect: { rows: [["1"]] }
