id: case-d11-offset-expires
title:
  en: The committed offset expires
  ru: Сохранённый offset истёк
teaches:
  en: "Once a group is empty, its offsets are kept for offsets.retention.minutes (7 days). A group that returns later has none, and auto.offset.reset decides: the whole log again, or nothing of what was written meanwhile."
  ru: "Когда группа пуста, её offset хранится offsets.retention.minutes (7 дней). Группа, вернувшаяся позже, его не находит, и решает auto.offset.reset: весь лог заново или ничего из написанного за это время."

databases:
  shop:
    schema: |
      CREATE TABLE inbox (consumer text, event_id text, seen_at timestamptz NOT NULL DEFAULT now(), PRIMARY KEY (consumer, event_id));
      CREATE TABLE biz (event_id text);
    roles: { marker: inbox, effect: biz }
topics:
  payments: { partitions: 1, config: { retention.ms: 30d } }
events:
  e0: { topic: payments, key: order-1, value: { event_id: e0 } }
  e1: { topic: payments, key: order-1, value: { event_id: e1 } }
  e2: { topic: payments, key: order-1, value: { event_id: e2 } }
  e3: { topic: payments, key: order-1, value: { event_id: e3 } }
groups:
  g: { topic: payments, reset: earliest }
actors:
  C1: { database: shop, group: g, subscribe: true }
  cleaner: { database: shop }
invariants:
  - one-row-per-event
  - no-lost-event

steps:
  - C1: join
  - advance: 3s
    expect: { assignment: { g: { C1: [0] } } }
  - producer: { produce: e0 }
  - producer: { produce: e1 }
  - producer: { produce: e2 }
  - C1: fetch
    as: batch
    expect: { records: [e0, e1, e2] }
  - C1: INSERT INTO inbox VALUES ('g', ${each.event})
    each: batch
  - C1: INSERT INTO biz VALUES (${each.event})
    each: batch
    concludes: applied
  - C1: { commit-offset: { partition: 0, offset: 3 } }
  - C1: leave
    expect: { offsets: { g: { payments: { 0: 3 } } }, assignment: { g: {} } }
    say:
      en: The service is switched off. The group is empty, and the clock of its offsets starts.
      ru: Сервис выключили. Группа пуста, и срок хранения её offset пошёл.
  - producer: { produce: e3 }

branches:
  in-time:
    title:
      en: the group returns within the retention
      ru: группа вернулась до истечения срока
    steps:
      - advance: 6d
      - C1: join
      - advance: 3s
        expect: { offsets: { g: { payments: { 0: 3 } } } }
      - C1: fetch
        as: batch
        expect: { records: [e3] }
      - C1: INSERT INTO inbox VALUES ('g', 'e3')
      - C1: INSERT INTO biz VALUES ('e3')
        concludes: applied
      - C1: { commit-offset: { partition: 0, offset: 4 } }
    end:
      tables:
        shop.inbox: [{ event_id: e0 }, { event_id: e1 }, { event_id: e2 }, { event_id: e3 }]
        shop.biz: [[e0], [e1], [e2], [e3]]
      log: { payments: { 0: [e0, e1, e2, e3] } }
      offsets: { g: { payments: { 0: 4 } } }
      lag: { g: { payments: { 0: 0 } } }
      assignment: { g: { C1: [0] } }
      violates: []
  earliest:
    title:
      en: later, earliest, and the inbox remembers
      ru: позже, earliest, inbox ещё помнит
    steps:
      - advance: 8d
        expect: { offsets: { g: { payments: { 0: "-" } } }, lag: { g: { payments: { 0: "-" } } } }
        say:
          en: After seven days the broker has forgotten where the group was.
          ru: Через семь дней брокер забыл, где стояла группа.
      - C1: join
      - advance: 3s
      - C1: fetch
        as: batch
        expect: { records: [e0, e1, e2, e3] }
        say:
          en: "A full replay: everything that the log still holds comes again."
          ru: "Полный повтор: приходит всё, что ещё есть в логе."
      - C1: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${each.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark"
        each: batch
        concludes: applied
        expect: { count: 1 }
      - C1: { commit-offset: { partition: 0, offset: 4 } }
    end:
      tables:
        shop.inbox: [{ event_id: e0 }, { event_id: e1 }, { event_id: e2 }, { event_id: e3 }]
        shop.biz: [[e0], [e1], [e2], [e3]]
      log: { payments: { 0: [e0, e1, e2, e3] } }
      offsets: { g: { payments: { 0: 4 } } }
      lag: { g: { payments: { 0: 0 } } }
      assignment: { g: { C1: [0] } }
      violates: []
  earliest-forgotten:
    title:
      en: later, earliest, and the inbox has been cleaned up
      ru: позже, earliest, inbox уже вычищен
    steps:
      - advance: 8d
        expect: { offsets: { g: { payments: { 0: "-" } } } }
      - cleaner: DELETE FROM inbox WHERE seen_at < now() - interval '7 days'
        expect: { count: 3 }
        say:
          en: "The inbox keeps 7 days and the log 30: the inbox forgets first."
          ru: "Inbox хранит 7 дней, лог — 30: inbox забывает первым."
      - C1: join
      - advance: 3s
      - C1: fetch
        as: batch
        expect: { records: [e0, e1, e2, e3] }
      - C1: "WITH mark AS (INSERT INTO inbox VALUES ('g', ${each.event}) ON CONFLICT DO NOTHING RETURNING event_id) INSERT INTO biz SELECT event_id FROM mark"
        each: batch
        concludes: applied
        expect: { count: 4 }
      - C1: { commit-offset: { partition: 0, offset: 4 } }
    end:
      tables:
        shop.inbox: [{ event_id: e0 }, { event_id: e1 }, { event_id: e2 }, { event_id: e3 }]
        shop.biz: [[e0], [e0], [e1], [e1], [e2], [e2], [e3]]
      log: { payments: { 0: [e0, e1, e2, e3] } }
      offsets: { g: { payments: { 0: 4 } } }
      lag: { g: { payments: { 0: 0 } } }
      assignment: { g: { C1: [0] } }
      violates: [one-row-per-event]
  latest:
    title:
      en: later, latest
      ru: позже, latest
    groups:
      g: { reset: latest }
    steps:
      - advance: 8d
        expect: { offsets: { g: { payments: { 0: "-" } } } }
      - C1: join
      - advance: 3s
      - C1: fetch
        expect: { records: [] }
        say:
          en: The group begins at the end. e3 was written while it was away, and is never read.
          ru: Группа начинает с конца. e3 записано, пока её не было, и прочитано не будет.
    end:
      tables:
        shop.inbox: [{ event_id: e0 }, { event_id: e1 }, { event_id: e2 }]
        shop.biz: [[e0], [e1], [e2]]
      log: { payments: { 0: [e0, e1, e2, e3] } }
      offsets: { g: { payments: { 0: "-" } } }
      lag: { g: { payments: { 0: "-" } } }
      assignment: { g: { C1: [0] } }
      violates: [no-lost-event]
