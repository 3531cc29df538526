id: case-a13-poison-at-the-head
title:
  en: Poison at the head of the batch
  ru: Отравленные строки в начале пачки
teaches:
  en: A relay that takes the oldest rows first and leaves failing rows pending stops at them for ever. Parking frees the rest, and asks what happens to the order within a key.
  ru: Relay, который берёт самые старые строки и оставляет неудачные ждать, встаёт на них навсегда. Парковка освобождает остальные и ставит вопрос о порядке внутри ключа.

databases:
  orders:
    schema: |
      CREATE TABLE outbox (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id text NOT NULL UNIQUE,
        key text NOT NULL,
        attempts integer NOT NULL DEFAULT 0,
        published_at timestamptz,
        parked_at timestamptz
      );
    roles: { source: { table: outbox, pending: [published_at, parked_at] } }
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  R1: { database: orders }
  Op: { database: orders }
invariants:
  - no-lost-event
  - drained
  - name: healthy-rows-move
    sql: SELECT event_id FROM outbox WHERE published_at IS NULL AND parked_at IS NULL AND attempts = 0
    message:
      en: A healthy row has never been tried.
      ru: Здоровую строку ни разу не пробовали опубликовать.

steps:
  - broker: { refuse: { event: e1, error: INVALID_RECORD } }
  - broker: { refuse: { event: e2, error: INVALID_RECORD } }
    say:
      en: e1 and e2 can never be published as they are.
      ru: e1 и e2 в их нынешнем виде опубликовать нельзя.

branches:
  oldest-first:
    title: { en: failing rows stay pending, ru: неудачные строки остаются ждать }
    steps:
      - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A'), ('e2', 'B'), ('e3', 'C'), ('e4', 'D')
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2
        as: batch
        expect: { rows: [[e1, A], [e2, B]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
        expect: { error: INVALID_RECORD }
      - R1: UPDATE outbox SET attempts = attempts + 1 WHERE event_id = ${each.event_id}
        each: batch
        expect: { count: 2 }
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL ORDER BY id LIMIT 2
        as: batch
        expect: { rows: [[e1, A], [e2, B]] }
        say:
          en: The next poll gets the same two rows, and so will every poll after it.
          ru: Следующий опрос получает те же две строки, и так будет всегда.
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
        expect: { error: INVALID_RECORD }
      - R1: UPDATE outbox SET attempts = attempts + 1 WHERE event_id = ${each.event_id}
        each: batch
        expect: { count: 2 }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, attempts: 2, published_at: ~, parked_at: ~ }
          - { event_id: e2, attempts: 2, published_at: ~, parked_at: ~ }
          - { event_id: e3, attempts: 0, published_at: ~, parked_at: ~ }
          - { event_id: e4, attempts: 0, published_at: ~, parked_at: ~ }
      log: { orders: { 0: [] } }
      violates: [drained, healthy-rows-move]
  parking:
    title: { en: failing rows are parked, ru: неудачные строки паркуются }
    steps:
      - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A'), ('e2', 'B'), ('e3', 'C'), ('e4', 'D')
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id LIMIT 2
        as: batch
        expect: { rows: [[e1, A], [e2, B]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
        expect: { error: INVALID_RECORD }
      - R1: UPDATE outbox SET attempts = attempts + 1, parked_at = now() WHERE event_id = ${each.event_id}
        each: batch
        expect: { count: 2 }
        say:
          en: A row that can never be published is parked at once. Somebody must look at it.
          ru: Строка, которую нельзя опубликовать никогда, паркуется сразу. На неё должен взглянуть человек.
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id LIMIT 2
        as: batch
        expect: { rows: [[e3, C], [e4, D]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
        each: batch
        expect: { count: 2 }
    end:
      tables:
        orders.outbox:
          - { event_id: e1, attempts: 1, published_at: ~, parked_at: "2026-10-03 09:00:00+00" }
          - { event_id: e2, attempts: 1, published_at: ~, parked_at: "2026-10-03 09:00:00+00" }
          - { event_id: e3, attempts: 0, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e4, attempts: 0, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
      log: { orders: { 0: [e3, e4] } }
      violates: [no-lost-event]
  parking-breaks-a-key:
    title: { en: "e3 has the key of e1, and overtakes it", ru: "у e3 ключ e1, и она обгоняет его" }
    invariants: [key-order]
    steps:
      - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A'), ('e2', 'B'), ('e3', 'A'), ('e4', 'D')
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id LIMIT 2
        as: batch
        expect: { rows: [[e1, A], [e2, B]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
        expect: { error: INVALID_RECORD }
      - R1: UPDATE outbox SET attempts = attempts + 1, parked_at = now() WHERE event_id = ${each.event_id}
        each: batch
        expect: { count: 2 }
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id LIMIT 2
        as: batch
        expect: { rows: [[e3, A], [e4, D]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
        say:
          en: e3 is published while the older event of its key is parked.
          ru: e3 публикуется, пока более старое событие её ключа припарковано.
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
        each: batch
      - broker: { accept: { event: e1 } }
      - broker: { accept: { event: e2 } }
      - Op: UPDATE outbox SET parked_at = NULL WHERE parked_at IS NOT NULL
        expect: { count: 2 }
        say:
          en: The operator has repaired the rows and redrives them.
          ru: Оператор исправил строки и отправляет их снова.
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id LIMIT 2
        as: batch
        expect: { rows: [[e1, A], [e2, B]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
        each: batch
    end:
      tables:
        orders.outbox:
          - { event_id: e1, attempts: 1, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e2, attempts: 1, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e3, attempts: 0, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e4, attempts: 0, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
      log: { orders: { 0: [e3, e4, e1, e2] } }
      violates: [key-order]
  parking-holds-the-key:
    title:
      {
        en: a parked row holds back the rest of its key,
        ru: припаркованная строка держит остальные строки своего ключа,
      }
    invariants: [key-order]
    steps:
      - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'A'), ('e2', 'B'), ('e3', 'A'), ('e4', 'D')
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id LIMIT 2
        as: batch
        expect: { rows: [[e1, A], [e2, B]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
        expect: { error: INVALID_RECORD }
      - R1: UPDATE outbox SET attempts = attempts + 1, parked_at = now() WHERE event_id = ${each.event_id}
        each: batch
        expect: { count: 2 }
      - R1: |
          SELECT event_id, key FROM outbox AS row
          WHERE published_at IS NULL AND parked_at IS NULL
            AND NOT EXISTS (SELECT FROM outbox AS parked
                            WHERE parked.key = row.key AND parked.id < row.id AND parked.parked_at IS NOT NULL)
          ORDER BY id LIMIT 2
        as: batch
        expect: { rows: [[e4, D]] }
        say:
          en: Only keys without a parked row move. e3 waits for e1.
          ru: Движутся только ключи без припаркованных строк. e3 ждёт e1.
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
        each: batch
      - broker: { accept: { event: e1 } }
      - broker: { accept: { event: e2 } }
      - Op: UPDATE outbox SET parked_at = NULL WHERE parked_at IS NOT NULL
        expect: { count: 2 }
      - R1: SELECT event_id, key FROM outbox WHERE published_at IS NULL AND parked_at IS NULL ORDER BY id LIMIT 3
        as: batch
        expect: { rows: [[e1, A], [e2, B], [e3, A]] }
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
        each: batch
    end:
      tables:
        orders.outbox:
          - { event_id: e1, attempts: 1, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e2, attempts: 1, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e3, attempts: 0, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
          - { event_id: e4, attempts: 0, published_at: "2026-10-03 09:00:00+00", parked_at: ~ }
      log: { orders: { 0: [e4, e1, e2, e3] } }
      violates: []
