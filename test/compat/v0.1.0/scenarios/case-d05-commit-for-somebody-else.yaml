id: case-d05-commit-for-somebody-else
title:
  en: A commit for somebody else's partition
  ru: Commit за чужую partition
teaches:
  en: "The broker asks whether a commit comes from a member with the current generation, never whether the member owns the partition. A late commit of the former owner moves the group back, or past what nobody has finished."
  ru: "Брокер проверяет, что commit пришёл от участника с текущим generation, но не спрашивает, чья это partition. Поздний commit прежнего владельца отбрасывает группу назад или проводит её мимо незавершённого."

databases:
  shop:
    schema: |
      CREATE TABLE inbox (consumer text, event_id text, PRIMARY KEY (consumer, event_id));
      CREATE TABLE biz (event_id text);
    roles: { marker: inbox, effect: biz }
topics:
  # C1 keeps partition 0, so that it stays a member with work of its own; the case is about partition 1.
  payments: { partitions: 2 }
events:
  e0: { topic: payments, partition: 1, key: order-1, value: { event_id: e0 } }
  e1: { topic: payments, partition: 1, key: order-1, value: { event_id: e1 } }
  e2: { topic: payments, partition: 1, key: order-1, value: { event_id: e2 } }
  e3: { topic: payments, partition: 1, key: order-1, value: { event_id: e3 } }
  e4: { topic: payments, partition: 1, key: order-1, value: { event_id: e4 } }
  e5: { topic: payments, partition: 1, key: order-1, value: { event_id: e5 } }
  e6: { topic: payments, partition: 1, key: order-1, value: { event_id: e6 } }
  e7: { topic: payments, partition: 1, key: order-1, value: { event_id: e7 } }
groups:
  g: { topic: payments, reset: earliest, committed: { 0: 0, 1: 0 } }
actors:
  C1: { database: shop, group: g, subscribe: true }
  C2: { database: shop, group: g, subscribe: true }
  S1:
    database: shop
    group: g
    subscribe: true
    consumer: { group.instance.id: s1, session.timeout.ms: 10min }
invariants:
  - one-row-per-event
  - no-lost-event
  - contiguous-checkpoint

steps:
  - producer: { produce: e0 }
  - producer: { produce: e1 }
  - producer: { produce: e2 }
  - producer: { produce: e3 }
  - producer: { produce: e4 }
  - producer: { produce: e5 }
  - producer: { produce: e6 }
  - producer: { produce: e7 }

branches:
  behind:
    title:
      en: the late commit is behind the owner's
      ru: поздний commit позади нового владельца
    steps:
      - C1: join
      - advance: 3s
        expect: { assignment: { g: { C1: [0, 1] } } }
      - C1: { fetch: 4 }
        as: batch
        expect: { records: [e0, e1, e2, e3] }
        say:
          en: C1 hands four records of partition 1 to its workers.
          ru: C1 отдаёт рабочим потокам четыре записи partition 1.
      - C2: join
      - advance: 3s
        say:
          en: The next heartbeat tells C1 that the group rebalances.
          ru: Следующий heartbeat сообщает C1, что в группе ребалансировка.
      - C1: fetch
        expect: { records: [], assignment: { g: { C1: [0], C2: [1] } } }
        say:
          en: C1 polls and joins anew. Partition 1 belongs to C2 now, and the workers of C1 are still at it.
          ru: C1 вызывает poll и вступает заново. Partition 1 теперь у C2, а потоки C1 всё ещё с ней работают.
      - C2: { fetch: 8 }
        as: batch
        expect: { records: [e0, e1, e2, e3, e4, e5, e6, e7] }
      - C2: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${each.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark"
        each: batch
        concludes: applied
        expect: { count: 8 }
      - C2: { commit-offset: { partition: 1, offset: 8 } }
        expect: { offsets: { g: { payments: { 0: 0, 1: 8 } } } }
      - C1: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${each.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark"
        each: batch
        concludes: already-applied
        expect: { count: 0 }
        say:
          en: The workers of C1 finish. The inbox knows all four events.
          ru: Потоки C1 закончили. Все четыре события inbox уже знает.
      - C1: { commit-offset: { partition: 1, offset: 4 } }
        expect: { client: ok, server: done, offsets: { g: { payments: { 1: 4 } } }, lag: { g: { payments: { 1: 4 } } } }
        say:
          en: "C1 commits 4 for a partition that it does not own. It is a member with the current generation: accepted, and 8 has become 4."
          ru: "C1 подтверждает 4 за partition, которой не владеет. Он участник с текущим generation — commit принят, 8 превратилось в 4."
      - restart: C2
      - C2: join
      - advance: 3s
        expect: { assignment: { g: { C1: [0], C2: [1] } } }
      - C2: { fetch: 8 }
        as: batch
        expect: { records: [e4, e5, e6, e7] }
        say:
          en: C2 noticed nothing until its restart. Now it reads from 4.
          ru: До рестарта C2 ничего не замечал. Теперь он читает с 4.
      - C2: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${each.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark"
        each: batch
        concludes: already-applied
        expect: { count: 0 }
    end:
      tables:
        shop.inbox: [[g, e0], [g, e1], [g, e2], [g, e3], [g, e4], [g, e5], [g, e6], [g, e7]]
        shop.biz: [[e0], [e1], [e2], [e3], [e4], [e5], [e6], [e7]]
      log: { payments: { 0: [], 1: [e0, e1, e2, e3, e4, e5, e6, e7] } }
      offsets: { g: { payments: { 0: 0, 1: 4 } } }
      lag: { g: { payments: { 0: 0, 1: 4 } } }
      assignment: { g: { C1: [0], C2: [1] } }
      violates: []
  ahead:
    title:
      en: the late commit is ahead of the owner's
      ru: поздний commit впереди нового владельца
    steps:
      - C1: join
      - advance: 3s
        expect: { assignment: { g: { C1: [0, 1] } } }
      - C1: { fetch: 4 }
        as: batch
        expect: { records: [e0, e1, e2, e3] }
      - C2: join
      - advance: 3s
      - C1: fetch
        expect: { records: [], assignment: { g: { C1: [0], C2: [1] } } }
        say:
          en: On the revoke C1 drops what is queued, e0 to e2. A worker is in the middle of e3.
          ru: При отзыве C1 выбрасывает очередь, e0–e2. Рабочий поток посреди e3.
      - C2: { fetch: 4 }
        as: batch
        expect: { records: [e0, e1, e2, e3] }
      - C2: INSERT INTO biz VALUES (${batch.first.event})
        concludes: { outcome: applied, record: "${batch.first}" }
      - C2: { commit-offset: { partition: 1, offset: 1 } }
        expect: { offsets: { g: { payments: { 1: 1 } } } }
      - C1: INSERT INTO biz VALUES (${batch.last.event})
        concludes: { outcome: applied, record: "${batch.last}" }
      - C1: { commit-offset: { partition: 1, offset: 4 } }
        expect: { client: ok, server: done, offsets: { g: { payments: { 1: 4 } } } }
        say:
          en: C1 is done with e3 and commits 4, over e1 and e2, which C2 has only fetched.
          ru: C1 закончил e3 и подтверждает 4 — поверх e1 и e2, которые C2 только прочитал.
      - crash: C2
      - restart: C2
      - C2: join
      - advance: 45s
        expect: { assignment: { g: { C1: [0], C2: [1] } } }
        say:
          en: The group waits for the member that died, until session.timeout.ms is over.
          ru: Группа ждёт погибшего участника, пока не истечёт session.timeout.ms.
      - C2: { fetch: 8 }
        as: batch
        expect: { records: [e4, e5, e6, e7] }
      - C2: INSERT INTO biz VALUES (${each.event})
        each: batch
        concludes: applied
      - C2: { commit-offset: { partition: 1, offset: 8 } }
    end:
      tables: { shop.inbox: [], shop.biz: [[e0], [e3], [e4], [e5], [e6], [e7]] }
      log: { payments: { 0: [], 1: [e0, e1, e2, e3, e4, e5, e6, e7] } }
      offsets: { g: { payments: { 0: 0, 1: 8 } } }
      lag: { g: { payments: { 0: 0, 1: 0 } } }
      assignment: { g: { C1: [0], C2: [1] } }
      violates: [no-lost-event, contiguous-checkpoint]
  evicted:
    title:
      en: the former owner is out of the group
      ru: прежний владелец уже не в группе
    steps:
      - C1: join
      - advance: 3s
        expect: { assignment: { g: { C1: [0, 1] } } }
      - C1: { fetch: 4 }
        as: batch
        expect: { records: [e0, e1, e2, e3] }
      - freeze: C1
        say:
          en: A long garbage collection stops all of C1, its heartbeats included.
          ru: Долгая сборка мусора останавливает весь C1, вместе с heartbeat.
      - C2: join
      - advance: 45s
        expect: { assignment: { g: { C2: [0, 1] } } }
      - C2: { fetch: 8 }
        as: batch
      - C2: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${each.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark"
        each: batch
        concludes: applied
        expect: { count: 8 }
      - C2: { commit-offset: { partition: 1, offset: 8 } }
      - thaw: C1
      - C1: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${each.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark"
        each: batch
        concludes: already-applied
        expect: { count: 0 }
        say:
          en: C1 does not know that time has passed. PostgreSQL takes its statements, the inbox stops them.
          ru: C1 не знает, что прошло время. PostgreSQL его команды выполняет, останавливает их inbox.
      - C1: { commit-offset: { partition: 1, offset: 4 } }
        expect: { client: error, server: refused, error: UNKNOWN_MEMBER_ID, offsets: { g: { payments: { 1: 8 } } } }
        say:
          en: Here the strict answer comes. Whoever is no member cannot commit.
          ru: "А вот и строгий ответ: кто не участник, тот не подтверждает."
    end:
      tables:
        shop.inbox: [[g, e0], [g, e1], [g, e2], [g, e3], [g, e4], [g, e5], [g, e6], [g, e7]]
        shop.biz: [[e0], [e1], [e2], [e3], [e4], [e5], [e6], [e7]]
      log: { payments: { 0: [], 1: [e0, e1, e2, e3, e4, e5, e6, e7] } }
      offsets: { g: { payments: { 0: 0, 1: 8 } } }
      lag: { g: { payments: { 0: 0, 1: 0 } } }
      assignment: { g: { C2: [0, 1] } }
      violates: []
  old-generation:
    title:
      en: the former owner is still a member, of an older generation
      ru: прежний владелец ещё участник, но старого generation
    steps:
      - S1: join
      - advance: 3s
        expect: { assignment: { g: { S1: [0, 1] } } }
        say:
          en: S1 is a static member with a session of ten minutes.
          ru: S1 — статический участник с сессией в десять минут.
      - S1: { fetch: 4 }
        as: batch
        expect: { records: [e0, e1, e2, e3] }
      - freeze: S1
      - C2: join
      - advance: 5min
        expect: { assignment: { g: { S1: [0], C2: [1] } } }
        say:
          en: When the rebalance times out, dynamic members that have not come are removed. A static one stays, and generation 2 begins without its knowing.
          ru: По тайм-ауту ребалансировки не пришедших динамических участников исключают. Статический остаётся, и generation 2 начинается без его ведома.
      - C2: { fetch: 8 }
        as: batch
      - C2: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${each.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark"
        each: batch
        concludes: applied
        expect: { count: 8 }
      - C2: { commit-offset: { partition: 1, offset: 8 } }
      - thaw: S1
      - S1: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${each.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark"
        each: batch
        concludes: already-applied
        expect: { count: 0 }
      - S1: { commit-offset: { partition: 1, offset: 4 } }
        expect: { client: error, server: refused, error: ILLEGAL_GENERATION, offsets: { g: { payments: { 1: 8 } } } }
    end:
      tables:
        shop.inbox: [[g, e0], [g, e1], [g, e2], [g, e3], [g, e4], [g, e5], [g, e6], [g, e7]]
        shop.biz: [[e0], [e1], [e2], [e3], [e4], [e5], [e6], [e7]]
      log: { payments: { 0: [], 1: [e0, e1, e2, e3, e4, e5, e6, e7] } }
      offsets: { g: { payments: { 0: 0, 1: 8 } } }
      lag: { g: { payments: { 0: 0, 1: 0 } } }
      assignment: { g: { S1: [0], C2: [1] } }
      violates: []
