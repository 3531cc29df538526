id: case-c07-dedup-key-without-consumer
title:
  en: A dedup key without the consumer
  ru: Ключ дедупликации без консюмера
teaches:
  en: Two modules with one inbox handle one event each for themselves. The marker must say who has handled it, no more and no less than the group.
  ru: "Два модуля с общим inbox обрабатывают одно событие каждый за себя. Маркер должен называть того, кто обработал событие: группу, не больше и не меньше."

databases:
  shop:
    schema: |
      CREATE TABLE inbox_by_event (event_id text PRIMARY KEY);
      CREATE TABLE inbox (consumer text NOT NULL, event_id text NOT NULL, PRIMARY KEY (consumer, event_id));
      CREATE TABLE biz_billing (event_id text NOT NULL);
      CREATE TABLE biz_shipping (event_id text NOT NULL);
    roles:
      marker: [inbox_by_event, inbox]
      effect: [{ table: biz_billing, group: billing }, { table: biz_shipping, group: shipping }]
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, key: order-7, value: { event_id: e1 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
  shipping: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  billing: { database: shop, group: billing }
  shipping: { database: shop, group: shipping }
  billing-2: { database: shop, group: billing }
invariants:
  - one-row-per-event
  - no-lost-event
  - honest-outcome
  - drained

steps:
  - publisher: { produce: e1 }
  - billing: fetch
    as: record
    expect: { records: [e1] }
  - shipping: fetch
    as: record
    expect: { records: [e1] }

branches:
  event-alone:
    title: { en: the key is event_id, ru: ключ — event_id }
    steps:
      - billing: BEGIN
      - billing: INSERT INTO inbox_by_event (event_id) VALUES (${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - billing: INSERT INTO biz_billing (event_id) VALUES (${record.event})
      - billing: COMMIT
        concludes: applied
      - billing: { commit-offset: 1 }
      - shipping: BEGIN
      - shipping: INSERT INTO inbox_by_event (event_id) VALUES (${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 0 }
        say:
          en: Shipping takes the marker of billing for its own.
          ru: Shipping принимает маркер billing за свой.
      - shipping: ROLLBACK
        concludes: already-applied
      - shipping: { commit-offset: 1 }
        say:
          en: All outcomes are green, all offsets stand at the end. Nobody will ship.
          ru: Все исходы зелёные, все offset в конце. Отгрузки не будет.
    end:
      tables:
        shop.inbox_by_event: [[e1]]
        shop.inbox: []
        shop.biz_billing: [[e1]]
        shop.biz_shipping: []
      offsets: { billing: { orders: { 0: 1 } }, shipping: { orders: { 0: 1 } } }
      violates: [no-lost-event, honest-outcome]
  consumer-and-event:
    title: { en: "the key is (consumer, event_id)", ru: "ключ — (consumer, event_id)" }
    steps:
      - billing: BEGIN
      - billing: INSERT INTO inbox (consumer, event_id) VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - billing: INSERT INTO biz_billing (event_id) VALUES (${record.event})
      - billing: COMMIT
        concludes: applied
      - billing: { commit-offset: 1 }
      - shipping: BEGIN
      - shipping: INSERT INTO inbox (consumer, event_id) VALUES ('shipping', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - shipping: INSERT INTO biz_shipping (event_id) VALUES (${record.event})
      - shipping: COMMIT
        concludes: applied
      - shipping: { commit-offset: 1 }
    end:
      tables:
        shop.inbox_by_event: []
        shop.inbox: [[billing, e1], [shipping, e1]]
        shop.biz_billing: [[e1]]
        shop.biz_shipping: [[e1]]
      offsets: { billing: { orders: { 0: 1 } }, shipping: { orders: { 0: 1 } } }
      violates: []
  instance-and-event:
    title: { en: "the key is (instance, event_id)", ru: "ключ — (instance, event_id)" }
    steps:
      - billing: BEGIN
      - billing: INSERT INTO inbox (consumer, event_id) VALUES ('billing-1', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - billing: INSERT INTO biz_billing (event_id) VALUES (${record.event})
      - billing: COMMIT
        concludes: applied
      - crash: billing
        say:
          en: The instance dies before its offset commit, and another one takes the partition over.
          ru: Экземпляр падает до коммита offset, и партицию забирает другой.
      - billing-2: fetch
        as: record
        expect: { records: [e1] }
      - billing-2: BEGIN
      - billing-2: INSERT INTO inbox (consumer, event_id) VALUES ('billing-2', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
        say:
          en: The marker is there, under the name of the dead instance.
          ru: Маркер есть, но под именем упавшего экземпляра.
      - billing-2: INSERT INTO biz_billing (event_id) VALUES (${record.event})
      - billing-2: COMMIT
        concludes: applied
      - billing-2: { commit-offset: 1 }
      - shipping: BEGIN
      - shipping: INSERT INTO inbox (consumer, event_id) VALUES ('shipping-1', ${record.event}) ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - shipping: INSERT INTO biz_shipping (event_id) VALUES (${record.event})
      - shipping: COMMIT
        concludes: applied
      - shipping: { commit-offset: 1 }
    end:
      tables:
        shop.inbox_by_event: []
        shop.inbox: [[billing-1, e1], [billing-2, e1], [shipping-1, e1]]
        shop.biz_billing: [[e1], [e1]]
        shop.biz_shipping: [[e1]]
      offsets: { billing: { orders: { 0: 1 } }, shipping: { orders: { 0: 1 } } }
      violates: [one-row-per-event]
