id: case-a01-id-order-is-not-commit-order
title:
  en: Id order is not commit order
  ru: Порядок id — не порядок commit
teaches:
  en: The number is taken at INSERT, visibility comes at COMMIT. A reader that keeps the highest id leaves out a row that commits late, without any error.
  ru: Номер берётся при INSERT, видимость наступает при COMMIT. Читатель, который хранит наибольший id, пропускает строку с поздним commit, и ошибки нет.

databases:
  orders:
    schema: ./outbox.sql
    # Without `pending`: a cursor relay asks for no column, so only the log says what was published.
    roles: { source: outbox }
  billing:
    schema: ./consumer.sql
    roles: { marker: inbox, effect: biz }
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  W1: { database: orders }
  W2: { database: orders }
  R1: { database: orders, memory: { cursor: 0 } }
  R2: { database: orders, memory: { cursor: 0 } }
  C1: { database: billing, group: billing }
invariants:
  - no-lost-event

steps:
  - W1: BEGIN
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'order-7') RETURNING id
    expect: { rows: [[1]] }
  - W2: BEGIN
  - W2: INSERT INTO outbox (event_id, key) VALUES ('e2', 'order-7') RETURNING id
    expect: { rows: [[2]], blocked: false }
  - W2: COMMIT
    expect: { tag: COMMIT }
    say:
      en: Row 2 is visible, row 1 is not.
      ru: Строка 2 видна, строка 1 — нет.

branches:
  cursor:
    title: { en: a relay with a cursor, ru: relay с курсором }
    invariants: [one-row-per-event]
    steps:
      - R1: SELECT id, event_id, key FROM outbox WHERE id > ${cursor} ORDER BY id
        as: batch
        expect: { rows: [[2, e2, order-7]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: SELECT ${batch.last.id}::bigint
        as: cursor
        expect: { rows: [[2]] }
      - W1: COMMIT
        expect: { tag: COMMIT }
      - R1: SELECT id, event_id, key FROM outbox WHERE id > ${cursor} ORDER BY id
        expect: { rows: [] }
        say:
          en: Nothing, now and for ever. e1 has id 1, and the cursor stands at 2.
          ru: Ничего, ни сейчас, ни потом. У e1 id 1, а курсор стоит на 2.
      - C1: fetch
        as: batch
        expect: { records: [e2] }
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${each.event})
        each: batch
      - C1: INSERT INTO biz (event_id) VALUES (${each.event})
        each: batch
        concludes: applied
      - C1: { commit-offset: 1 }
    end:
      tables:
        orders.outbox: [{ id: 1, event_id: e1 }, { id: 2, event_id: e2 }]
        billing.inbox: [[billing, e2]]
        billing.biz: [[e2]]
      log: { orders: { 0: [e2] } }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [no-lost-event]
  flag:
    title: { en: a relay that asks for a flag, ru: "relay, который смотрит на флаг" }
    invariants: [one-row-per-event, key-order]
    steps:
      - R1: SELECT id, event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id
        as: batch
        expect: { rows: [[2, e2, order-7]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE id = ${each.id}
        each: batch
        expect: { count: 1 }
      - W1: COMMIT
        expect: { tag: COMMIT }
      - R1: SELECT id, event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id
        as: batch
        expect: { rows: [[1, e1, order-7]] }
        say:
          en: The row is found whatever its id. It comes behind e2.
          ru: Строка находится при любом id. Но приходит она после e2.
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE id = ${each.id}
        each: batch
        expect: { count: 1 }
      - C1: fetch
        as: batch
        expect: { records: [e2, e1] }
      - C1: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${each.event})
        each: batch
      - C1: INSERT INTO biz (event_id) VALUES (${each.event})
        each: batch
        concludes: applied
      - C1: { commit-offset: 2 }
    end:
      tables:
        orders.outbox:
          - { id: 1, event_id: e1, published_at: "2026-10-03 09:00:00+00" }
          - { id: 2, event_id: e2, published_at: "2026-10-03 09:00:00+00" }
        billing.inbox: [[billing, e2], [billing, e1]]
        billing.biz: [[e2], [e1]]
      log: { orders: { 0: [e2, e1] } }
      offsets: { billing: { orders: { 0: 2 } } }
      # W1 inserted e1 first and committed it last: by their commits the two are in order.
      violates: []
  second-reader:
    title: { en: a second reader starts later, ru: второй читатель стартует позже }
    steps:
      - R1: SELECT id, event_id, key FROM outbox WHERE id > ${cursor} ORDER BY id
        as: batch
        expect: { rows: [[2, e2, order-7]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: SELECT ${batch.last.id}::bigint
        as: cursor
      - W1: COMMIT
      - R2: SELECT id, event_id FROM outbox WHERE id > ${cursor} ORDER BY id
        as: batch
        expect: { rows: [[1, e1], [2, e2]] }
      - R2: SELECT ${batch.last.id}::bigint
        as: cursor
        expect: { rows: [[2]] }
        say:
          en: Both readers stand at 2. One has seen one event, the other two.
          ru: Оба читателя стоят на 2. Один видел одно событие, другой — два.
      - R1: SELECT ${cursor}
        expect: { rows: [[2]] }
    end:
      tables:
        orders.outbox: [{ id: 1, event_id: e1 }, { id: 2, event_id: e2 }]
        billing.inbox: []
        billing.biz: []
      log: { orders: { 0: [e2] } }
      offsets: { billing: { orders: { 0: 0 } } }
      violates: [no-lost-event]
