id: case-d02-progress-dropped-at-revoke
title:
  en: Progress that falls on the floor at a revoke
  ru: Прогресс, потерянный при отзыве partition
teaches:
  en: "What is in flight when a partition is revoked finishes later, and its result is dropped: the record comes again. That is harmless with an inbox. A commit computed without looking at what is incomplete is not harmless at all."
  ru: "Работа, идущая в момент отзыва partition, закончится позже, и её результат будет отброшен: запись придёт снова. С inbox это безобидно. А вот commit, посчитанный без учёта незавершённого, — совсем нет."

databases:
  shop:
    schema: |
      CREATE TABLE inbox (consumer text, event_id text, PRIMARY KEY (consumer, event_id));
      CREATE TABLE biz (event_id text);
    roles: { marker: inbox, effect: biz }
topics:
  payments: { partitions: 1 }
events:
  e0: { topic: payments, key: order-1, value: { event_id: e0 } }
  e1: { topic: payments, key: order-1, value: { event_id: e1 } }
groups:
  g: { topic: payments, reset: earliest, committed: { 0: 0 } }
actors:
  # With one partition the range assignor gives it to the first member by its id, which is C1.
  C1: { database: shop, group: g, subscribe: true }
  C2: { database: shop, group: g, subscribe: true }
invariants:
  - one-row-per-event
  - no-lost-event
  - contiguous-checkpoint

steps:
  - C2: join
  - advance: 3s
    expect: { assignment: { g: { C2: [0] } } }
  - producer: { produce: e0 }
  - C2: fetch
    as: got
    expect: { records: [e0] }
    say:
      en: A worker thread of C2 takes e0.
      ru: Рабочий поток C2 берётся за e0.

branches:
  with-inbox:
    title:
      en: the map of incomplete records is committed, and there is an inbox
      ru: подтверждается карта незавершённых записей, inbox есть
    steps:
      - C1: join
        expect: { assignment: { g: { C1: [], C2: [0] } } }
        say:
          en: C1 joins. The group waits until C2 polls and joins anew.
          ru: Вступает C1. Группа ждёт, пока C2 вызовет poll и вступит заново.
      - advance: 3s
        say:
          en: The next heartbeat tells C2 that the group rebalances.
          ru: Следующий heartbeat сообщает C2, что в группе ребалансировка.
      - C2: { commit-offset: { partition: 0, offset: 0, metadata: "incomplete: 0" } }
        expect: { client: ok, server: done, offsets: { g: { payments: { 0: 0 } } } }
        say:
          en: "On the revoke C2 commits what it knows: next 0, record 0 incomplete. In PreparingRebalance the broker accepts that."
          ru: "При отзыве C2 подтверждает то, что знает: следующий 0, запись 0 не завершена. В PreparingRebalance брокер это принимает."
      - C2: fetch
        expect: { records: [], assignment: { g: { C1: [0], C2: [] } } }
        say:
          en: C2 polls, gives partition 0 up and joins anew. C1 gets the partition.
          ru: C2 вызывает poll, отдаёт partition 0 и вступает заново. Partition достаётся C1.
      - C2: BEGIN
      - C2: INSERT INTO inbox VALUES ('g', ${got.first.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C2: INSERT INTO biz VALUES (${got.first.event})
      - C2: COMMIT
        concludes: applied
        expect: { tag: COMMIT, outcome: applied, offsets: { g: { payments: { 0: 0 } } } }
        say:
          en: The worker finishes e0. C2 does not own partition 0 any more, so its client drops the result.
          ru: Рабочий поток закончил e0. Partition 0 уже не у C2, и его клиент отбрасывает результат.
      - C1: leave
      - advance: 3s
        expect: { assignment: { g: { C2: [0] } } }
        say:
          en: C1 goes away, and C2 is given partition 0 again.
          ru: C1 уходит, и C2 снова получает partition 0.
      - C2: fetch
        as: got
        expect: { records: [e0] }
      - C2: BEGIN
      - C2: INSERT INTO inbox VALUES ('g', ${got.first.event}) ON CONFLICT DO NOTHING
        concludes: already-applied
        expect: { count: 0, outcome: already-applied }
      - C2: ROLLBACK
      - C2: { commit-offset: { partition: 0, offset: 1 } }
    end:
      tables: { shop.inbox: [[g, e0]], shop.biz: [[e0]] }
      log: { payments: { 0: [e0] } }
      offsets: { g: { payments: { 0: 1 } } }
      lag: { g: { payments: { 0: 0 } } }
      assignment: { g: { C2: [0] } }
      violates: []
  without-inbox:
    title:
      en: the same without an inbox
      ru: то же без inbox
    steps:
      - C1: join
      - advance: 3s
      - C2: { commit-offset: { partition: 0, offset: 0, metadata: "incomplete: 0" } }
      - C2: fetch
        expect: { records: [], assignment: { g: { C1: [0], C2: [] } } }
      - C2: INSERT INTO biz VALUES (${got.first.event})
        concludes: applied
        say:
          en: The row is written, and nothing in the database or in the offset says so.
          ru: Строка записана, но ни база, ни offset об этом не говорят.
      - C1: leave
      - advance: 3s
        expect: { assignment: { g: { C2: [0] } } }
      - C2: fetch
        as: got
        expect: { records: [e0] }
      - C2: INSERT INTO biz VALUES (${got.first.event})
        concludes: applied
      - C2: { commit-offset: { partition: 0, offset: 1 } }
    end:
      tables: { shop.inbox: [], shop.biz: [[e0], [e0]] }
      log: { payments: { 0: [e0] } }
      offsets: { g: { payments: { 0: 1 } } }
      lag: { g: { payments: { 0: 0 } } }
      assignment: { g: { C2: [0] } }
      violates: [one-row-per-event]
  beyond-the-end-latest:
    title:
      en: a commit beyond the end of the log, latest
      ru: commit за концом лога, latest
    groups:
      g: { reset: latest, committed: { 0: 0 } }
    steps:
      - C2: { commit-offset: { partition: 0, offset: 2 } }
        expect:
          { client: ok, server: done, offsets: { g: { payments: { 0: 2 } } }, lag: { g: { payments: { 0: -1 } } } }
        say:
          en: 'The other bug: the client counts "the highest that succeeded, plus one" wrongly and commits 2, while e0 is incomplete and the log ends at 1. The broker compares a commit with nothing: lag -1.'
          ru: "Вторая ошибка: клиент неверно считает «наибольший успешный + 1» и подтверждает 2, хотя e0 не завершено, а лог кончается на 1. Брокер не сравнивает commit ни с чем: lag -1."
      - crash: C2
      - C1: join
      - advance: 45s
        expect: { assignment: { g: { C1: [0] } } }
        say:
          en: C2 sends no heartbeat any more. After session.timeout.ms the group removes it, and C1 gets partition 0.
          ru: C2 больше не шлёт heartbeat. Через session.timeout.ms группа исключает его, и partition 0 получает C1.
      - C1: fetch
        expect: { records: [] }
        say:
          en: "Offset 2 is out of range. With latest the position becomes the end of the log, 1: e0 is skipped."
          ru: "Offset 2 вне диапазона. При latest позицией становится конец лога, 1: e0 пропущено."
      - producer: { produce: e1 }
      - C1: fetch
        as: got
        expect: { records: [e1] }
      - C1: BEGIN
      - C1: INSERT INTO inbox VALUES ('g', ${got.first.event}) ON CONFLICT DO NOTHING
      - C1: INSERT INTO biz VALUES (${got.first.event})
      - C1: COMMIT
        concludes: applied
      - C1: { commit-offset: { partition: 0, offset: 2 } }
    end:
      tables: { shop.inbox: [[g, e1]], shop.biz: [[e1]] }
      log: { payments: { 0: [e0, e1] } }
      offsets: { g: { payments: { 0: 2 } } }
      lag: { g: { payments: { 0: 0 } } }
      assignment: { g: { C1: [0] } }
      violates: [no-lost-event, contiguous-checkpoint]
  beyond-the-end-earliest:
    title:
      en: a commit beyond the end of the log, earliest
      ru: commit за концом лога, earliest
    steps:
      - C2: { commit-offset: { partition: 0, offset: 2 } }
        expect:
          { client: ok, server: done, offsets: { g: { payments: { 0: 2 } } }, lag: { g: { payments: { 0: -1 } } } }
      - crash: C2
      - C1: join
      - advance: 45s
        expect: { assignment: { g: { C1: [0] } } }
      - C1: fetch
        as: got
        expect: { records: [e0], offsets: { g: { payments: { 0: 2 } } } }
        say:
          en: "With earliest the same mistake replays the log from its start. The reset moves the position only: 2 stays committed."
          ru: "При earliest та же ошибка повторяет лог с начала. Сброс меняет только позицию: сохранённый offset остаётся 2."
      - C1: BEGIN
      - C1: INSERT INTO inbox VALUES ('g', ${got.first.event}) ON CONFLICT DO NOTHING
      - C1: INSERT INTO biz VALUES (${got.first.event})
      - C1: COMMIT
        concludes: applied
      - C1: { commit-offset: { partition: 0, offset: 1 } }
    end:
      tables: { shop.inbox: [[g, e0]], shop.biz: [[e0]] }
      log: { payments: { 0: [e0] } }
      offsets: { g: { payments: { 0: 1 } } }
      lag: { g: { payments: { 0: 0 } } }
      assignment: { g: { C1: [0] } }
      violates: [contiguous-checkpoint]
