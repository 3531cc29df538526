id: case-d15-zombie-past-the-memory
title:
  en: A zombie writes past the sink's memory
  ru: Зомби пишет, когда приёмник уже забыл
teaches:
  en: "A consumer that has lost its partition can still write. A sink that remembers only its last blocks takes the late one for new. State that moves in the same transaction as the block, or an inbox, refuses it."
  ru: "Консюмер, потерявший partition, всё ещё может писать. Приёмник, который помнит только последние блоки, примет опоздавший за новый. Состояние в той же транзакции, что и блок, или inbox его не пропустят."

databases:
  shop:
    schema: |
      CREATE TABLE inbox (consumer text, event_id text, PRIMARY KEY (consumer, event_id));
      CREATE TABLE biz (seq bigint GENERATED ALWAYS AS IDENTITY, event_id text);
      CREATE TABLE progress (part int PRIMARY KEY, next bigint NOT NULL);
    roles: { marker: inbox, effect: biz }
    rows: { progress: [[0, 0]] }
topics:
  payments: { partitions: 1 }
events:
  e0: { topic: payments, key: order-1, value: { event_id: e0 } }
  e1: { topic: payments, key: order-1, value: { event_id: e1 } }
  e2: { topic: payments, key: order-1, value: { event_id: e2 } }
groups:
  g: { topic: payments, reset: earliest, committed: { 0: 0 } }
actors:
  C1: { database: shop, group: g, subscribe: true }
  C2: { database: shop, group: g, subscribe: true }
invariants:
  - one-row-per-event
  - no-lost-event
  - contiguous-checkpoint

steps:
  - producer: { produce: e0 }
  - producer: { produce: e1 }
  - producer: { produce: e2 }
  - C1: join
  - C2: join
  - advance: 6s
    expect: { assignment: { g: { C1: [0], C2: [] } } }
    say:
      en: The first rebalance waits three seconds, and three more because C2 has come.
      ru: Первая ребалансировка ждёт три секунды и ещё три, потому что пришёл C2.
  - C1: { fetch: 1 }
    as: block
    expect: { records: [e0] }
  - C1: SELECT next FROM progress WHERE part = 0
    as: state
    expect: { rows: [[0]] }
    say:
      en: C1 reads the state, e0 is the next block, and the working thread stalls before the insert.
      ru: C1 читает состояние — следующий блок e0 — и рабочий поток застревает перед вставкой.
  - advance: 5min
    expect: { assignment: { g: { C2: [0] } } }
    say:
      en: C1 has not called poll for max.poll.interval.ms. Its client leaves the group by itself, and C2 takes over.
      ru: C1 не вызывал poll дольше max.poll.interval.ms. Клиент сам выходит из группы, partition получает C2.
  - C2: fetch
    as: batch
    expect: { records: [e0, e1, e2] }

branches:
  window:
    title:
      en: the sink remembers its last two blocks
      ru: приёмник помнит два последних блока
    steps:
      - C2: INSERT INTO biz (event_id) SELECT ${each.event} WHERE ${each.event} NOT IN (SELECT event_id FROM biz ORDER BY seq DESC LIMIT 2)
        each: batch
        concludes: applied
        expect: { count: 3 }
      - C2: { commit-offset: { partition: 0, offset: 3 } }
      - C1: INSERT INTO biz (event_id) SELECT ${block.first.event} WHERE ${block.first.event} NOT IN (SELECT event_id FROM biz ORDER BY seq DESC LIMIT 2)
        concludes: applied
        expect: { count: 1 }
        say:
          en: C1 wakes and inserts e0. The window holds e1 and e2, and e0 looks new.
          ru: C1 просыпается и вставляет e0. В окне e1 и e2, и e0 выглядит новым.
      - C1: { commit-offset: { partition: 0, offset: 1 } }
        expect:
          { client: not-sent, server: nothing, error: CommitFailedException, offsets: { g: { payments: { 0: 3 } } } }
        say:
          en: "Only now C1 learns of it: its own client refuses the commit. The row stays."
          ru: "Только теперь C1 узнаёт об этом: commit отклоняет его же клиент. Строка остаётся."
    end:
      tables:
        shop.biz: [{ event_id: e0 }, { event_id: e1 }, { event_id: e2 }, { event_id: e0 }]
        shop.inbox: []
        shop.progress: [[0, 0]]
      log: { payments: { 0: [e0, e1, e2] } }
      offsets: { g: { payments: { 0: 3 } } }
      lag: { g: { payments: { 0: 0 } } }
      assignment: { g: { C2: [0] } }
      violates: [one-row-per-event]
  same-transaction:
    title:
      en: block and state move in one transaction
      ru: блок и состояние меняются в одной транзакции
    steps:
      - C2: BEGIN
      - C2: INSERT INTO biz (event_id) VALUES (${each.event})
        each: batch
      - C2: UPDATE progress SET next = 3 WHERE part = 0 AND next = 0
        expect: { count: 1 }
      - C2: COMMIT
        concludes: { outcome: applied, record: "${batch}" }
      - C2: { commit-offset: { partition: 0, offset: 3 } }
      - C1: BEGIN
      - C1: INSERT INTO biz (event_id) VALUES (${block.first.event})
      - C1: UPDATE progress SET next = 1 WHERE part = 0 AND next = ${state}
        expect: { count: 0 }
        say:
          en: "The state that C1 has read is no longer there: 0 rows, and the block is rolled back with it."
          ru: "Прочитанного состояния уже нет: 0 строк, и блок откатывается вместе с ним."
      - C1: ROLLBACK
      - C1: { commit-offset: { partition: 0, offset: 1 } }
        expect: { client: not-sent, server: nothing, error: CommitFailedException }
    end:
      tables:
        shop.biz: [{ event_id: e0 }, { event_id: e1 }, { event_id: e2 }]
        shop.inbox: []
        shop.progress: [[0, 3]]
      log: { payments: { 0: [e0, e1, e2] } }
      offsets: { g: { payments: { 0: 3 } } }
      lag: { g: { payments: { 0: 0 } } }
      assignment: { g: { C2: [0] } }
      violates: []
  inbox:
    title:
      en: "control: an inbox"
      ru: "контроль: inbox"
    steps:
      - C2: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${each.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz (event_id) SELECT event_id FROM mark"
        each: batch
        concludes: applied
        expect: { count: 3 }
      - C2: { commit-offset: { partition: 0, offset: 3 } }
      - C1: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${block.first.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz (event_id) SELECT event_id FROM mark"
        concludes: already-applied
        expect: { count: 0 }
        say:
          en: An inbox keeps every event and has no window. C1 writes nothing.
          ru: Inbox помнит каждое событие, окна у него нет. C1 ничего не записывает.
      - C1: { commit-offset: { partition: 0, offset: 1 } }
        expect: { client: not-sent, server: nothing, error: CommitFailedException }
    end:
      tables:
        shop.biz: [{ event_id: e0 }, { event_id: e1 }, { event_id: e2 }]
        shop.inbox: [[g, e0], [g, e1], [g, e2]]
        shop.progress: [[0, 0]]
      log: { payments: { 0: [e0, e1, e2] } }
      offsets: { g: { payments: { 0: 3 } } }
      lag: { g: { payments: { 0: 0 } } }
      assignment: { g: { C2: [0] } }
      violates: []
