# Any engine runs it: the lock is one of a transaction that stays open. That of a session is refused by name; that it goes with
# its backend too is proved on a server, in test/integration/servers/postgres/server/notifications-and-locks.test.ts.
id: a16-two-leaders
title:
  en: Two leaders
  ru: Два лидера
teaches:
  en: A lock goes with its backend, and the belief "I hold it" stays in the memory of the client. An epoch protects the table. What is in the log stays there.
  ru: Блокировка исчезает вместе с backend, а уверенность «она у меня» остаётся в памяти клиента. Эпоха защищает таблицу. Но того, что уже в логе, она не отменит.

databases:
  orders:
    schema: |
      CREATE TABLE outbox (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, event_id text NOT NULL, key text NOT NULL, published_at timestamptz
      );
      CREATE TABLE leadership (epoch int NOT NULL);
    roles: { source: { table: outbox, pending: published_at } }
    rows: { leadership: [[0]] }
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  R1: { sessions: { lock: orders, work: orders } }
  R2: { sessions: { lock: orders, work: orders } }
invariants:
  - no-lost-event
  - drained

steps:
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'order-7')
  - R1.lock: BEGIN
  - R1.lock: SELECT pg_try_advisory_xact_lock(42) AS leader
    as: role
    expect: { rows: [[t]] }
  - R1.work: UPDATE leadership SET epoch = epoch + 1 RETURNING epoch
    as: term
    expect: { rows: [[1]] }
  - R2.lock: BEGIN
  - R2.lock: SELECT pg_try_advisory_xact_lock(42) AS leader
    expect: { rows: [[f]], blocked: false }
  - R2.lock: ROLLBACK
  - kill-session: R1.lock
    say:
      en: The server ends the session that holds the lock. R1 has nothing to ask it, and does not notice.
      ru: Сервер обрывает сессию, которая держит блокировку. R1 ни о чём её не спрашивает и ничего не замечает.
  - R2.lock: BEGIN
  - R2.lock: SELECT pg_try_advisory_xact_lock(42) AS leader
    as: role
    expect: { rows: [[t]] }
  - R2.work: UPDATE leadership SET epoch = epoch + 1 RETURNING epoch
    as: term
    expect: { rows: [[2]] }
  - R1.work: SELECT ${role} AS leader, event_id, key FROM outbox WHERE published_at IS NULL
    as: batch
    expect: { rows: [[t, e1, order-7]] }
    say:
      en: To R1 it is still the leader.
      ru: Для самого себя R1 по-прежнему лидер.
  - R2.work: SELECT ${role} AS leader, event_id, key FROM outbox WHERE published_at IS NULL
    as: batch
    expect: { rows: [[t, e1, order-7]] }
  - R1: { produce: { topic: orders, key: "${batch.key}", value: { event_id: "${batch.event_id}" } } }
  - R2: { produce: { topic: orders, key: "${batch.key}", value: { event_id: "${batch.event_id}" } } }

branches:
  no-fencing:
    title: { en: both mark the row, ru: оба отмечают строку }
    steps:
      - R1.work: UPDATE outbox SET published_at = now() WHERE event_id = ${batch.event_id}
        expect: { count: 1 }
      - R2.work: UPDATE outbox SET published_at = now() WHERE event_id = ${batch.event_id}
        expect: { count: 1 }
      - R2.lock: COMMIT
    end:
      tables:
        orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:00+00" }]
        orders.leadership: [[2]]
      log: { orders: { 0: [e1, e1] } }
      violates: []
  epoch:
    title: { en: the mark asks for the epoch, ru: отметка проверяет эпоху }
    steps:
      - R1.work: UPDATE outbox SET published_at = now() WHERE event_id = ${batch.event_id} AND ${term} = (SELECT epoch FROM leadership)
        expect: { count: 0 }
        say:
          en: R1 learns that its term is over. Its record is in the log all the same.
          ru: R1 узнаёт, что его срок вышел. Но его запись уже в логе.
      - R2.work: UPDATE outbox SET published_at = now() WHERE event_id = ${batch.event_id} AND ${term} = (SELECT epoch FROM leadership)
        expect: { count: 1 }
      - R2.lock: COMMIT
    end:
      tables:
        orders.outbox: [{ event_id: e1, published_at: "2026-10-03 09:00:00+00" }]
        orders.leadership: [[2]]
      log: { orders: { 0: [e1, e1] } }
      violates: []
