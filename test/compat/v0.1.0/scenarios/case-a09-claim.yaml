id: case-a09-claim
title:
  en: A claim, and what it costs
  ru: Claim и его цена
teaches:
  en: "A relay that claims its rows with UPDATE ... RETURNING shares them with nobody: the other waits and gets none. But a claim that outlives its owner keeps the row for ever, unless claims expire."
  ru: "Relay, который забирает строки через UPDATE ... RETURNING, ни с кем их не делит: второй ждёт и не получает ничего. Но claim, переживший владельца, держит строку навсегда, если у него нет срока."

databases:
  orders:
    schema: |
      CREATE TABLE outbox (
        id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id text NOT NULL,
        key text NOT NULL,
        claimed_at timestamptz,
        published_at timestamptz
      );
    # A row that somebody has claimed is in no poll's sight.
    roles: { source: { table: outbox, pending: [published_at, claimed_at] } }
topics:
  orders: { partitions: 1 }
actors:
  W1: { database: orders }
  R1: { database: orders }
  R2: { database: orders }
invariants:
  - no-lost-event
  - drained

steps:
  - W1: INSERT INTO outbox (event_id, key) VALUES ('e1', 'order-7')
  - R1: BEGIN
  - R1: UPDATE outbox SET claimed_at = now() WHERE published_at IS NULL AND claimed_at IS NULL RETURNING event_id, key
    as: batch
    expect: { rows: [[e1, order-7]] }
  - R2: UPDATE outbox SET claimed_at = now() WHERE published_at IS NULL AND claimed_at IS NULL RETURNING event_id, key
    expect: { blocked: R1, rows: [], count: 0 }
    say:
      en: R2 has found the same row, and waits for what becomes of it.
      ru: R2 нашёл ту же строку и ждёт, чем с ней кончится.
  - R1: COMMIT
    expect: { tag: COMMIT, resumed: { R2: 0 } }

branches:
  publishes:
    title: { en: R1 publishes, ru: R1 публикует }
    steps:
      - R1: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R1: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
        each: batch
        expect: { count: 1 }
    end:
      tables:
        orders.outbox: [{ event_id: e1, claimed_at: "2026-10-03 09:00:00+00", published_at: "2026-10-03 09:00:00+00" }]
      log: { orders: { 0: [e1] } }
      violates: []
  crash-after-claim:
    title: { en: R1 dies after the claim, ru: R1 падает после claim }
    steps:
      - crash: R1
      - restart: R1
      - R1: UPDATE outbox SET claimed_at = now() WHERE published_at IS NULL AND claimed_at IS NULL RETURNING event_id, key
        expect: { rows: [] }
        say:
          en: The claim is committed and belongs to nobody who lives.
          ru: Claim закоммичен, а живого владельца у него нет.
      - advance: 1h
      - R2: UPDATE outbox SET claimed_at = now() WHERE published_at IS NULL AND claimed_at IS NULL RETURNING event_id, key
        expect: { rows: [] }
    end:
      tables:
        orders.outbox: [{ event_id: e1, claimed_at: "2026-10-03 09:00:00+00", published_at: ~ }]
      log: { orders: { 0: [] } }
      violates: [no-lost-event]
  claims-expire:
    title: { en: R1 dies and its claim expires, ru: "R1 падает, и срок claim истекает" }
    steps:
      - crash: R1
      - advance: 1m
      - R2: UPDATE outbox SET claimed_at = NULL WHERE published_at IS NULL AND claimed_at < now() - interval '30 seconds'
        expect: { count: 1 }
        say:
          en: Whoever polls frees what has been claimed for more than 30 seconds.
          ru: Каждый, кто опрашивает таблицу, освобождает то, что занято дольше 30 секунд.
      - R2: UPDATE outbox SET claimed_at = now() WHERE published_at IS NULL AND claimed_at IS NULL RETURNING event_id, key
        as: batch
        expect: { rows: [[e1, order-7]] }
      - R2: { produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } } }
        each: batch
      - R2: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
        each: batch
        expect: { count: 1 }
    end:
      tables:
        orders.outbox: [{ event_id: e1, claimed_at: "2026-10-03 09:01:00+00", published_at: "2026-10-03 09:01:00+00" }]
      log: { orders: { 0: [e1] } }
      violates: []
