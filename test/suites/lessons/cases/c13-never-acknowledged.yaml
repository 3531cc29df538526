id: c13-never-acknowledged
title:
  en: Recognised as a duplicate, never acknowledged
  ru: Дубль распознан, но offset не подтверждён
teaches:
  en: '"Already applied" is a success: the offset must advance over it. A handler that treats a duplicate as an error keeps its partition at one record for ever.'
  ru: "«Уже применено» — это успех: offset обязан пройти дальше. Обработчик, для которого дубль — ошибка, навсегда оставляет partition на одной записи."

databases:
  shop:
    schema: |
      CREATE TABLE inbox (consumer text, event_id text, PRIMARY KEY (consumer, event_id));
      CREATE TABLE biz (event_id text);
    roles: { marker: inbox, effect: biz }
topics:
  payments: { partitions: 1 }
events:
  e1: { topic: payments, key: order-1, value: { event_id: e1 } }
  e2: { topic: payments, key: order-1, value: { event_id: e2 } }
groups:
  g: { topic: payments, reset: earliest, committed: { 0: 0 } }
actors:
  C1: { database: shop, group: g }
invariants:
  - one-row-per-event
  - no-lost-event
  - drained

steps:
  - producer: { produce: e1 }
  - C1: fetch
    as: got
    expect: { records: [e1] }
  - C1: BEGIN
  - C1: INSERT INTO inbox VALUES ('g', ${got.first.event}) ON CONFLICT DO NOTHING
    expect: { count: 1 }
  - C1: INSERT INTO biz VALUES (${got.first.event})
  - C1: COMMIT
    concludes: applied
    expect: { tag: COMMIT, outcome: applied }
  - C1: { commit-offset: 1 }
    fault: { kind: lost-request, retries: fail }
    expect: { client: no-reply, server: nothing, offsets: { g: { payments: { 0: 0 } } } }
    say:
      en: The work is committed, the offset is not. One redelivery is due, and the inbox is ready for it.
      ru: Работа закоммичена, offset — нет. Будет одна повторная доставка, и inbox к ней готов.
  - restart: C1
  - C1: fetch
    as: got
    expect: { records: [e1] }
  - C1: BEGIN
  - C1: INSERT INTO inbox VALUES ('g', ${got.first.event}) ON CONFLICT DO NOTHING
    expect: { count: 0 }
  - C1: ROLLBACK

branches:
  raises:
    title:
      en: the handler raises an error for a duplicate
      ru: обработчик отвечает на дубль ошибкой
    steps:
      - say:
          en: The handler throws "duplicate event". To the consumer loop that is one more failure, and it commits nothing.
          ru: "Обработчик бросает «дубль». Для цикла консюмера это ещё одна неудача: offset не подтверждается."
      - producer: { produce: e2 }
      - restart: C1
      - C1: fetch
        as: got
        expect: { records: [e1, e2], lag: { g: { payments: { 0: 2 } } } }
        say:
          en: A restart does not help, and the lag has grown. e1 comes first, as ever.
          ru: Рестарт не помогает, а lag вырос. Первой снова приходит e1.
      - C1: BEGIN
      - C1: INSERT INTO inbox VALUES ('g', ${got.first.event}) ON CONFLICT DO NOTHING
        expect: { count: 0 }
      - C1: ROLLBACK
      - restart: C1
      - C1: { fetch: 1 }
        expect: { records: [e1] }
        say:
          en: And so on for ever. Nothing is lost, nothing is done twice, nothing moves.
          ru: И так без конца. Ничего не потеряно, ничего не сделано дважды, ничего не движется.
    end:
      tables: { shop.inbox: [[g, e1]], shop.biz: [[e1]] }
      log: { payments: { 0: [e1, e2] } }
      offsets: { g: { payments: { 0: 0 } } }
      lag: { g: { payments: { 0: 2 } } }
      violates: [drained]
  advances:
    title:
      en: '"already applied" moves the offset'
      ru: исход already-applied двигает offset
    steps:
      - C1: { commit-offset: 1 }
        concludes: already-applied
        expect: { outcome: already-applied, offsets: { g: { payments: { 0: 1 } } } }
      - producer: { produce: e2 }
      - C1: fetch
        as: got
        expect: { records: [e2] }
      - C1: BEGIN
      - C1: INSERT INTO inbox VALUES ('g', ${got.first.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - C1: INSERT INTO biz VALUES (${got.first.event})
      - C1: COMMIT
        concludes: applied
      - C1: { commit-offset: 2 }
    end:
      tables: { shop.inbox: [[g, e1], [g, e2]], shop.biz: [[e1], [e2]] }
      log: { payments: { 0: [e1, e2] } }
      offsets: { g: { payments: { 0: 2 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: []
