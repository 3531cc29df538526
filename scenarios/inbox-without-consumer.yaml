id: inbox-without-consumer
title:
  en: Two consumer groups share one inbox
  ru: Один inbox на две consumer group
intro:
  en: >-
    A customer places an order, and expects one charge and one parcel. The billing and shipping teams have decided to
    share one inbox table.
  ru: >-
    Покупатель оформил заказ и ждёт одно списание и одну посылку. А команды биллинга и доставки решили обойтись общей
    таблицей inbox.
teaches:
  en: >-
    Shipping mistook billing's marker for its own and skipped the order. A shared inbox needs the deduplication key
    (consumer group, event_id). An instance name does not work: the next owner of the partition handles a redelivered
    event again.
  ru: >-
    Shipping принял маркер биллинга за свой и пропустил заказ. Общему inbox нужен ключ дедупликации (consumer group,
    event_id). Имя инстанса не годится: новый владелец партиции не распознает дубль.

databases:
  shop:
    schema: |
      CREATE TABLE inbox_by_event (event_id text PRIMARY KEY);
      CREATE TABLE inbox (consumer text, event_id text, PRIMARY KEY (consumer, event_id));
      CREATE TABLE charges (event_id text NOT NULL);
      CREATE TABLE parcels (event_id text NOT NULL);
    roles:
      effect: [{ table: charges, group: billing }, { table: parcels, group: shipping }]
topics:
  orders: { partitions: 1 }
events:
  order-placed-7: { topic: orders, key: order-7, value: { event_id: order-placed-7 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
  shipping: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  billing-1:
    database: shop
    group: billing
    listing: &billing |
      BEGIN
      INSERT INTO inbox_by_event VALUES (:event_id)
        ON CONFLICT DO NOTHING RETURNING event_id
      if row
        INSERT INTO charges VALUES (:event_id)
        COMMIT
      else
        ROLLBACK
      end
      commit offset
  billing-2:
    database: shop
    group: billing
    listing: *billing
  shipping-1:
    database: shop
    group: shipping
    listing: |
      BEGIN
      INSERT INTO inbox_by_event VALUES (:event_id)
        ON CONFLICT DO NOTHING RETURNING event_id
      if row
        INSERT INTO parcels VALUES (:event_id)
        COMMIT
      else
        ROLLBACK
      end
      commit offset
invariants:
  - one-row-per-event
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - drained

steps:
  - publisher: { produce: order-placed-7 }
  - billing-1: fetch
    as: record
    expect: { records: [order-placed-7] }
  - shipping-1: fetch
    as: record
    expect: { records: [order-placed-7] }
    say:
      en: billing and shipping share a database. Each has its own consumer group, because both must handle every order.
      ru: "База у модулей billing и shipping общая, а группы разные: каждый заказ должны обработать оба."

branches:
  event:
    title: { en: key (event_id), ru: ключ (event_id) }
    steps:
      - billing-1: BEGIN
      - billing-1: INSERT INTO inbox_by_event VALUES (${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
      - billing-1: INSERT INTO charges VALUES (${record.event})
      - billing-1: COMMIT
        concludes: applied
      - billing-1: { commit-offset: 1 }
      - shipping-1: BEGIN
      - shipping-1: INSERT INTO inbox_by_event VALUES (${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [] }
        ask:
          question:
            en: >-
              Shipping sees this event for the first time. The table's key is event_id. What will INSERT ... ON CONFLICT
              DO NOTHING return?
            ru: Shipping видит это событие впервые. Ключ таблицы — event_id. Что вернёт INSERT ... ON CONFLICT DO NOTHING?
          answers:
            - { en: "One row: the event is new to this group", ru: "Одну строку: для этой группы событие новое" }
            - { en: "No rows: the event looks like a duplicate", ru: "Ноль строк: событие выглядит как дубль" }
            - { en: "An error: the key belongs to billing", ru: "Ошибку: ключ уже занят биллингом" }
          right: 2
          because:
            en: The marker does not say which group processed the event.
            ru: В маркере не сказано, какая группа обработала событие.
      - shipping-1: ROLLBACK
        concludes: already-applied
      - shipping-1: { commit-offset: 1 }
      - check:
          tables: { shop.charges: [[order-placed-7]], shop.parcels: [] }
        say:
          en: No errors and no lag, yet the customer has paid and gets no parcel.
          ru: Ни ошибок, ни лага, но деньги списаны, а посылки не будет.
    end:
      tables:
        shop.inbox_by_event: [[order-placed-7]]
        shop.inbox: []
        shop.charges: [[order-placed-7]]
        shop.parcels: []
      log: { orders: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 1 } }, shipping: { orders: { 0: 1 } } }
      lag: { billing: { orders: { 0: 0 } }, shipping: { orders: { 0: 0 } } }
      violates: [no-lost-event, honest-outcome]
  consumer-and-event:
    title: { en: "key (group, event_id)", ru: "ключ (группа, event_id)" }
    actors:
      billing-1:
        listing: &consumer-and-event |
          BEGIN
          INSERT INTO inbox VALUES ('billing', :event_id)
            ON CONFLICT DO NOTHING RETURNING event_id
          if row
            INSERT INTO charges VALUES (:event_id)
            COMMIT
          else
            ROLLBACK
          end
          commit offset
      billing-2:
        listing: *consumer-and-event
      shipping-1:
        listing: |
          BEGIN
          INSERT INTO inbox VALUES ('shipping', :event_id)
            ON CONFLICT DO NOTHING RETURNING event_id
          if row
            INSERT INTO parcels VALUES (:event_id)
            COMMIT
          else
            ROLLBACK
          end
          commit offset
    steps:
      - billing-1: BEGIN
      - billing-1: INSERT INTO inbox VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
      - billing-1: INSERT INTO charges VALUES (${record.event})
      - billing-1: COMMIT
        concludes: applied
      - crash: billing-1
        say:
          en: The charge is committed, but the offset is not.
          ru: Списание закоммичено, а offset — нет.
      - restart: billing-2
        say:
          en: Another instance of billing takes over the partition.
          ru: Партицию забирает другой инстанс биллинга.
      - billing-2: fetch
        as: record
        expect: { records: [order-placed-7] }
      - billing-2: BEGIN
      - billing-2: INSERT INTO inbox VALUES ('billing', ${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [] }
        say:
          en: The marker names the group, so every instance of billing finds it.
          ru: В маркере записано имя группы, поэтому его найдёт любой инстанс биллинга.
      - billing-2: ROLLBACK
        concludes: already-applied
      - billing-2: { commit-offset: 1 }
      - shipping-1: BEGIN
      - shipping-1: INSERT INTO inbox VALUES ('shipping', ${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
        ask:
          question:
            en: The key is (consumer, event_id), and billing has handled this event. What will shipping's INSERT return?
            ru: Ключ — (consumer, event_id), биллинг это событие уже обработал. Что вернёт INSERT у shipping?
          answers:
            - { en: "One row: shipping gets its own marker", ru: "Одну строку: у shipping будет свой маркер" }
            - { en: "No rows: this event_id is already in inbox", ru: "Ноль строк: такой event_id в inbox уже есть" }
          right: 1
          because:
            en: Two markers conflict only when both the group and the event_id match.
            ru: Маркеры конфликтуют, только если совпали и группа, и event_id.
      - shipping-1: INSERT INTO parcels VALUES (${record.event})
      - shipping-1: COMMIT
        concludes: applied
      - shipping-1: { commit-offset: 1 }
    end:
      tables:
        shop.inbox_by_event: []
        shop.inbox: [[billing, order-placed-7], [shipping, order-placed-7]]
        shop.charges: [[order-placed-7]]
        shop.parcels: [[order-placed-7]]
      log: { orders: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 1 } }, shipping: { orders: { 0: 1 } } }
      lag: { billing: { orders: { 0: 0 } }, shipping: { orders: { 0: 0 } } }
      violates: []
  instance-and-event:
    title: { en: "key (instance, event_id)", ru: "ключ (инстанс, event_id)" }
    actors:
      billing-1:
        listing: |
          BEGIN
          INSERT INTO inbox VALUES ('billing-1', :event_id)
            ON CONFLICT DO NOTHING RETURNING event_id
          if row
            INSERT INTO charges VALUES (:event_id)
            COMMIT
          else
            ROLLBACK
          end
          commit offset
      billing-2:
        listing: |
          BEGIN
          INSERT INTO inbox VALUES ('billing-2', :event_id)
            ON CONFLICT DO NOTHING RETURNING event_id
          if row
            INSERT INTO charges VALUES (:event_id)
            COMMIT
          else
            ROLLBACK
          end
          commit offset
      shipping-1:
        listing: |
          BEGIN
          INSERT INTO inbox VALUES ('shipping-1', :event_id)
            ON CONFLICT DO NOTHING RETURNING event_id
          if row
            INSERT INTO parcels VALUES (:event_id)
            COMMIT
          else
            ROLLBACK
          end
          commit offset
    steps:
      - billing-1: BEGIN
      - billing-1: INSERT INTO inbox VALUES ('billing-1', ${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
      - billing-1: INSERT INTO charges VALUES (${record.event})
      - billing-1: COMMIT
        concludes: applied
      - crash: billing-1
        say:
          en: The charge is committed, but the offset is not.
          ru: Списание закоммичено, а offset — нет.
      - restart: billing-2
        say:
          en: Another instance of billing takes over the partition.
          ru: Партицию забирает другой инстанс биллинга.
      - billing-2: fetch
        as: record
        expect: { records: [order-placed-7] }
      - billing-2: BEGIN
      - billing-2: INSERT INTO inbox VALUES ('billing-2', ${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
        ask:
          question:
            en: The key is (consumer, event_id), and each instance writes its own name. What will the INSERT of billing-2 return?
            ru: Ключ — (consumer, event_id), и каждый инстанс пишет в consumer своё имя. Что вернёт INSERT у billing-2?
          answers:
            - en: "No rows: its group has already handled the event"
              ru: "Ноль строк: его группа уже обработала событие"
            - en: "Nothing yet: it waits for the crashed billing-1"
              ru: "Пока ничего: он будет ждать упавший billing-1"
            - { en: "One row: the event looks new to billing-2", ru: "Одну строку: для billing-2 событие новое" }
          right: 3
          because:
            en: The marker of billing-1 has a different key, so it cannot prevent a second charge.
            ru: У маркера billing-1 другой ключ, и от второго списания он не защитит.
      - billing-2: INSERT INTO charges VALUES (${record.event})
      - billing-2: COMMIT
        concludes: applied
      - billing-2: { commit-offset: 1 }
      - shipping-1: BEGIN
      - shipping-1: INSERT INTO inbox VALUES ('shipping-1', ${record.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
      - shipping-1: INSERT INTO parcels VALUES (${record.event})
      - shipping-1: COMMIT
        concludes: applied
      - shipping-1: { commit-offset: 1 }
    end:
      tables:
        shop.inbox_by_event: []
        shop.inbox: [[billing-1, order-placed-7], [billing-2, order-placed-7], [shipping-1, order-placed-7]]
        shop.charges: [[order-placed-7], [order-placed-7]]
        shop.parcels: [[order-placed-7]]
      log: { orders: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 1 } }, shipping: { orders: { 0: 1 } } }
      lag: { billing: { orders: { 0: 0 } }, shipping: { orders: { 0: 0 } } }
      violates: [one-row-per-event]
