id: f02-cache-aside
title:
  en: A cache-aside race
  ru: Гонка cache-aside
teaches:
  en: A slow reader can put an old value into the cache after the writer has evicted it.
  ru: Медленный читатель может положить в кэш старое значение уже после того, как писатель его удалил.

databases:
  main:
    schema: CREATE TABLE tickets (id text PRIMARY KEY, status text)
    rows: { tickets: [[ticket-42, open]] }
  redis:
    schema: CREATE TABLE tickets (id text PRIMARY KEY, status text, expires_at timestamptz)
actors:
  reader: { sessions: { db: main, cache: redis } }
  writer: { sessions: { db: main, cache: redis } }
invariants:
  - name: no-stale
    sql: SELECT c.id FROM redis.tickets c JOIN main.tickets m USING (id) WHERE c.status <> m.status
    message: { en: The cache is stale., ru: Кэш устарел. }
  - copy-matches-source: { copy: redis.tickets, source: main.tickets, key: id, allow-missing: true }
steps:
  - reader.cache: SELECT status FROM tickets WHERE id = 'ticket-42'
    expect: { count: 0 }
  - reader.db: SELECT status FROM tickets WHERE id = 'ticket-42'
    as: status
  - writer.db: UPDATE tickets SET status = 'resolved' WHERE id = 'ticket-42'
  - writer.cache: DELETE FROM tickets WHERE id = 'ticket-42'
  - reader.cache: INSERT INTO tickets VALUES ('ticket-42', ${status}, now() + interval '5 min')
branches:
  stale:
    end: { violates: [no-stale, copy-matches-source] }
  delayed-delete:
    always-shown: true
    steps:
      - advance: 1s
      - writer.cache: DELETE FROM tickets WHERE id = 'ticket-42'
