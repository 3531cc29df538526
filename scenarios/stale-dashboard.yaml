id: stale-dashboard
title:
  en: Anna opens the dashboard right after ordering
  ru: Анна открывает дашборд сразу после заказа
intro:
  en: >-
    Anna places order-42 and wants to check it on her dashboard. If she cannot find it, she may order again.
  ru: >-
    Анна оформляет order-42 и хочет проверить его в дашборде. Не найдёт — может заказать ещё раз.
teaches:
  en: >-
    The service answers 201 after its own commit, but the dashboard shows the order only when the event reaches its
    projection. This is eventual consistency: nothing is lost, but the delay has no limit: 300 ms here, an hour or more
    with the relay down.
  ru: >-
    Сервис отвечает 201 после своего commit, а в дашборде заказ виден, лишь когда событие дойдёт до проекции. Это
    eventual consistency: потерь нет, но задержка не ограничена: здесь это 300 мс, а пока relay лежит — час и больше.

databases:
  orders: { schema: orders }
  dashboard:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE order_list (
        order_id    text PRIMARY KEY,
        customer_id text NOT NULL,
        status      text NOT NULL
      );
    roles: { effect: inbox }
topics:
  orders.v1: { partitions: 1 }
groups:
  dashboard: { topic: orders.v1, reset: earliest, committed: { 0: 0 } }
actors:
  anna:
    sessions: { orders: orders, dashboard: dashboard }
    listing: |
      -- anna.orders: POST /orders
      BEGIN
      INSERT INTO orders (id, customer_id, status)
        VALUES (:order_id, :customer, 'pending')
      INSERT INTO outbox (id, aggregate_type, aggregate_id, event_type, payload)
        VALUES (gen_random_uuid(), 'order', :order_id, 'OrderPlaced', :payload)
      COMMIT

      -- anna.dashboard: GET /dashboard
      SELECT order_id, status FROM order_list WHERE customer_id = :customer
  relay:
    database: orders
    listing: |
      SELECT id, aggregate_id, payload->>'customer_id' AS customer
        FROM outbox WHERE published_at IS NULL ORDER BY seq
      for each row
        send to orders.v1 key :aggregate_id
        UPDATE outbox SET published_at = now() WHERE id = :id
      end
  projection:
    database: dashboard
    group: dashboard
    partitions: [0]
    listing: |
      BEGIN
      INSERT INTO inbox VALUES (:event_id)
        ON CONFLICT DO NOTHING RETURNING event_id
      if row
        INSERT INTO order_list VALUES (:key, :customer, :status)
      end
      COMMIT
      commit offset
invariants:
  - read-your-writes
  - monotonic-reads
  - no-lost-event

steps:
  - anna.orders: BEGIN
    say:
      en: anna.orders is the order service handling Anna's request.
      ru: anna.orders — это сервис заказов, который выполняет запрос Анны.
  - anna.orders: INSERT INTO orders (id, customer_id, status) VALUES ('order-42', 'anna', 'pending')
  - anna.orders: |
      INSERT INTO outbox (id, aggregate_type, aggregate_id, event_type, payload)
      VALUES (gen_random_uuid(), 'order', 'order-42', 'OrderPlaced', '{"order_id": "order-42", "customer_id": "anna"}')
  - anna.orders: COMMIT
    writes: { item: order-42, value: pending }
    say:
      en: The order service answers Anna with 201 Created.
      ru: Сервис заказов отвечает Анне 201 Created.
  - anna.dashboard: SELECT order_id, status FROM order_list WHERE customer_id = 'anna'
    reads: { item: order-42, key: order_id, value: status }
    expect: { rows: [] }
    ask:
      question:
        en: >-
          Anna opens the dashboard at once. It reads a projection: its own table, filled from Kafka events. What will
          she see?
        ru: >-
          Анна сразу открывает дашборд. Он читает проекцию — свою таблицу, которая наполняется событиями из Kafka. Что
          увидит Анна?
      answers:
        - { en: "Her order, since it is committed", ru: "Свой заказ, ведь он закоммичен" }
        - { en: "Her order, after the query waits for the event", ru: "Свой заказ, когда запрос дождётся события" }
        - { en: "An empty list, as if she had not ordered", ru: "Пустой список, будто заказа не было" }
      right: 3
      because:
        en: "Nothing has failed: the event is still in the outbox."
        ru: Ничего не сломалось, просто событие ещё в outbox.

branches:
  a-moment:
    title: { en: the event takes 300 ms, ru: событие доходит за 300 мс }
    invariants: [no-phantom-event, one-row-per-event]
    steps:
      - advance: 200ms
      - relay: SELECT id, aggregate_id, payload->>'customer_id' AS customer FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: batch
        expect: { count: 1 }
      - relay:
          {
            produce:
              {
                topic: orders.v1,
                key: "${each.aggregate_id}",
                value: { event_id: "${each.id}", customer: "${each.customer}", status: pending },
              },
          }
        each: batch
      - relay: UPDATE outbox SET published_at = now() WHERE id = ${each.id}
        each: batch
        expect: { count: 1 }
      - anna.dashboard: SELECT order_id, status FROM order_list WHERE customer_id = 'anna'
        reads: { item: order-42, key: order_id, value: status }
        expect: { rows: [] }
        ask:
          question:
            en: Kafka has acknowledged the event, and the outbox row is marked. Anna reloads the page. Must the order be there?
            ru: Kafka ответила ack, строка outbox отмечена. Анна обновляет страницу. Заказ там точно есть?
          answers:
            - { en: "No, the list may still be empty", ru: "Нет, список ещё может быть пуст" }
            - { en: "Yes, the ack means it was delivered", ru: "Да, ack означает, что событие доставлено" }
          right: 1
          because:
            en: The ack comes from the broker; the consumer has not read the event yet.
            ru: Ack приходит от брокера, а консьюмер событие ещё не прочитал.
      - advance: 100ms
      - projection: { fetch: 1 }
        as: batch
        expect: { records: [{ key: order-42, offset: 0 }] }
      - projection: BEGIN
      - projection: INSERT INTO inbox VALUES (${batch.event}) ON CONFLICT DO NOTHING RETURNING event_id
        as: fresh
      - projection: INSERT INTO order_list VALUES (${batch.key}, ${batch.value.customer}, ${batch.value.status})
        each: fresh
      - projection: COMMIT
        concludes: { outcome: applied, record: "${batch}" }
      - projection: { commit-offset: "${batch.last.next}" }
      - anna.dashboard: SELECT order_id, status FROM order_list WHERE customer_id = 'anna'
        reads: { item: order-42, key: order_id, value: status }
        expect: { rows: [[order-42, pending]] }
        say:
          en: The projection has caught up, 300 ms after the 201.
          ru: Проекция догнала сервис через 300 мс после ответа 201.
    end:
      tables:
        orders.orders: [[order-42, anna, pending]]
        orders.outbox: [{ seq: 1, aggregate_id: order-42, published_at: "2026-10-03 09:00:00.2+00" }]
        dashboard.inbox: [[c4ca4238-a0b9-4382-8dcc-509a6f75849b]]
        dashboard.order_list: [[order-42, anna, pending]]
      log:
        orders.v1: { 0: [{ key: order-42 }] }
      offsets:
        dashboard: { orders.v1: { 0: 1 } }
      violates: [read-your-writes]
  an-hour:
    title: { en: the relay is down for an hour, ru: relay лежит целый час }
    actors:
      anna:
        listing: |
          -- anna.orders: POST /orders
          BEGIN
          INSERT INTO orders (id, customer_id, status)
            VALUES (:order_id, :customer, 'pending')
          INSERT INTO outbox (id, aggregate_type, aggregate_id, event_type, payload)
            VALUES (gen_random_uuid(), 'order', :order_id, 'OrderPlaced', :payload)
          COMMIT

          -- anna.dashboard: GET /dashboard
          SELECT order_id, status FROM order_list WHERE customer_id = :customer

          -- anna.orders: GET /orders/:order_id
          SELECT id, status FROM orders WHERE id = :order_id

          -- anna.orders: GET /admin/outbox
          SELECT aggregate_id, event_type, published_at FROM outbox
    steps:
      - advance: 1h
      - anna.dashboard: SELECT order_id, status FROM order_list WHERE customer_id = 'anna'
        reads: { item: order-42, key: order_id, value: status }
        expect: { rows: [] }
        ask:
          question:
            en: The relay has been down for an hour. The dashboard is eventually consistent. What will Anna see now?
            ru: Relay лежит уже час. Дашборд обещает eventual consistency. Что Анна увидит теперь?
          answers:
            - { en: "Her order: an hour is enough to catch up", ru: "Свой заказ: за час данные точно сойдутся" }
            - { en: "The same empty list, without a warning", ru: Тот же пустой список без предупреждений }
            - { en: An error saying that the data is stale, ru: "Ошибку о том, что данные устарели" }
          right: 2
          because:
            en: '"Eventually" sets no deadline, and the projection does not know that it is behind.'
            ru: Eventual consistency не гарантирует сроков, а проекция не знает, что отстала.
      - anna.orders: SELECT id, status FROM orders WHERE id = 'order-42'
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending]] }
        say:
          en: The order service has had the order all along.
          ru: В самом сервисе заказ был всё это время.
      - anna.orders: SELECT aggregate_id, event_type, published_at FROM outbox
        expect: { rows: [[order-42, OrderPlaced, ~]] }
        say:
          en: "The event is not lost either: it waits for the relay."
          ru: "Событие тоже не потеряно: оно ждёт relay."
    end:
      tables:
        orders.orders: [[order-42, anna, pending]]
        orders.outbox: [{ seq: 1, aggregate_id: order-42, published_at: ~ }]
        dashboard.inbox: []
        dashboard.order_list: []
      log:
        orders.v1: { 0: [] }
      offsets:
        dashboard: { orders.v1: { 0: 0 } }
      violates: [read-your-writes]
