# REPEATABLE READ: runs on a server.
id: a03-one-snapshot
title:
  en: Two statements, one snapshot
  ru: Два запроса — один снимок
teaches:
  en: Under REPEATABLE READ the second statement of a poll still sees the old maximum. What has committed meanwhile comes with the next poll.
  ru: На REPEATABLE READ второй запрос опроса видит прежний максимум. Всё, что закоммичено тем временем, придёт со следующим опросом.

databases:
  orders:
    schema: |
      CREATE TABLE outbox (id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY, event_id text NOT NULL, key text NOT NULL);
    roles: { source: outbox }
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  W2: { database: orders }
  R1: { database: orders, memory: { cursor: 1 } }
invariants:
  - no-lost-event

steps:
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A') RETURNING id
    expect: { rows: [[1]] }
  - R1: { produce: { topic: orders, key: A, value: { event_id: e1 } } }
  - W1: BEGIN
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e2', 'B') RETURNING id
    expect: { rows: [[2]] }
  - R1: BEGIN ISOLATION LEVEL REPEATABLE READ
  - R1: |
      SELECT id FROM generate_series(${cursor}::bigint, (SELECT max(id) FROM outbox)) AS id
      WHERE NOT EXISTS (SELECT FROM outbox WHERE outbox.id = id.id)
    expect: { rows: [] }
  - W2: INSERT INTO outbox (event_id, key) VALUES ('e3', 'C') RETURNING id
    expect: { rows: [[3]] }
  - R1: SELECT max(id) FROM outbox
    as: cursor
    expect: { rows: [[1]] }
    say:
      en: Row 3 is committed, and this snapshot does not have it.
      ru: Строка 3 закоммичена, но в этом снимке её нет.
  - R1: COMMIT
  - W1: COMMIT
    expect: { tag: COMMIT }
  - R1: SELECT id, event_id, key FROM outbox WHERE id > ${cursor} AND id <= (SELECT max(id) FROM outbox) ORDER BY id
    as: batch
    expect: { rows: [[2, e2, B], [3, e3, C]] }
    say:
      en: The next poll has a snapshot of its own.
      ru: У следующего опроса снимок свой.
  - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
    each: batch
end:
  tables: { orders.outbox: [{ event_id: e1 }, { event_id: e2 }, { event_id: e3 }] }
  log: { orders: { 0: [e1, e2, e3] } }
  violates: []
