id: read-from-write-side
title:
  en: Reading your own order from the write side
  ru: Читаем свой заказ там, куда его записали
intro:
  en: >-
    Anna places order-42 and opens "My orders" right away. If the list is out of date, she may order again or call
    support.
  ru: >-
    Анна оформляет order-42 и сразу открывает «Мои заказы». Если список устарел, она закажет ещё раз или позвонит в
    поддержку.
teaches:
  en: >-
    Anna sees her new order at once because the page asks the service that stored it, not a projection. This gives
    read-your-writes consistency, but the page must know which service owns the data, and that service must be up.
  ru: >-
    Анна сразу видит новый заказ: страница идёт не в проекцию, а в сервис, который его записал. Это гарантия
    read-your-writes. Но для неё нужно знать, какой сервис владеет данными, и он должен быть доступен.

databases:
  # The write side: this service owns the orders.
  orders:
    schema: orders
    rows:
      orders: [[order-7, anna, shipped]]
  # Owns the parcels, and learns about orders from events.
  shipping:
    schema: |
      CREATE TABLE orders (id text PRIMARY KEY, customer_id text NOT NULL);
      CREATE TABLE parcels (order_id text PRIMARY KEY REFERENCES orders, status text NOT NULL);
    rows:
      orders: [[order-7, anna]]
      parcels: [[order-7, shipped]]
  # A projection for the list of orders; it owns no data.
  dashboard:
    schema: |
      CREATE TABLE order_list (
        order_id    text PRIMARY KEY,
        customer_id text NOT NULL,
        status      text NOT NULL
      );
    rows:
      order_list: [[order-7, anna, shipped]]
actors:
  anna:
    sessions: { orders: orders, shipping: shipping, dashboard: dashboard }
    listing: |
      -- anna.orders: POST /orders
      BEGIN
      INSERT INTO orders (id, customer_id, status)
        VALUES (:order_id, :customer, 'pending')
      INSERT INTO outbox (id, aggregate_type, aggregate_id, event_type, payload)
        VALUES (gen_random_uuid(), 'order', :order_id, 'OrderPlaced', :payload)
      COMMIT

      -- anna.orders: GET /orders
      SELECT id, status FROM orders WHERE customer_id = :customer ORDER BY id
  boris:
    sessions: { dashboard: dashboard }
    listing: |
      SELECT order_id, status FROM order_list ORDER BY order_id
invariants: [read-your-writes]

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
      en: Anna gets 201 Created for her second order. The relay has not run yet.
      ru: Анна оформляет второй заказ и получает 201. Relay до события ещё не добрался.

branches:
  the-owner:
    title: { en: the page asks the order service, ru: страница идёт в сервис заказов }
    steps:
      - anna.orders: SELECT id, status FROM orders WHERE customer_id = 'anna' ORDER BY id
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending], [order-7, shipped]] }
        ask:
          question:
            en: The page "My orders" asks the order service directly. What will Anna see?
            ru: Страница «Мои заказы» идёт напрямую в сервис заказов. Что увидит Анна?
          answers:
            - en: Only the old order, until the relay sends the event
              ru: Только старый заказ, пока relay не отправит событие
            - en: "Both orders, although the event is not sent yet"
              ru: "Оба заказа, хотя событие ещё не отправлено"
            - en: Only the old order, until the projection catches up
              ru: Только старый заказ, пока не обновится проекция
          right: 2
          because:
            en: The service committed the order to this very table before it answered 201.
            ru: Сервис закоммитил заказ в эту самую таблицу ещё до ответа 201.
      - boris.dashboard: SELECT order_id, status FROM order_list ORDER BY order_id
        reads: { item: order-42, key: order_id, value: status }
        expect: { rows: [[order-7, shipped]] }
        say:
          en: >-
            Boris from support reads the projection and gets the old list. That does not violate read-your-writes: the
            write was not his.
          ru: "Борис из поддержки читает проекцию и видит старый список. Это не нарушает read-your-writes: заказ создавал не он."
    end:
      tables:
        orders.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        orders.outbox: [{ seq: 1, aggregate_id: order-42, published_at: ~ }]
        shipping.orders: [[order-7, anna]]
        shipping.parcels: [[order-7, shipped]]
        dashboard.order_list: [[order-7, anna, shipped]]
      violates: []
  the-wrong-service:
    title: { en: the page asks the shipping service, ru: страница идёт в сервис доставки }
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

          -- anna.shipping: GET /parcels
          SELECT o.id, coalesce(p.status, 'not shipped') AS status
            FROM orders o LEFT JOIN parcels p ON p.order_id = o.id
            WHERE o.customer_id = :customer

          -- anna.orders: GET /orders/:order_id
          SELECT id, status FROM orders WHERE id = :order_id
    steps:
      - anna.shipping: |
          SELECT o.id, coalesce(p.status, 'not shipped') AS status
          FROM orders o LEFT JOIN parcels p ON p.order_id = o.id WHERE o.customer_id = 'anna'
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-7, shipped]] }
        ask:
          question:
            en: >-
              Now the page asks the shipping service, which has an orders table in its own
              database. What will Anna see?
            ru: "Теперь страница идёт в сервис доставки: в его базе есть своя таблица orders. Что увидит Анна?"
          answers:
            - { en: 'Both orders, the new one as "not shipped"', ru: "Оба заказа, новый в статусе not shipped" }
            - { en: 'Both orders, the new one as "pending"', ru: "Оба заказа, новый в статусе pending" }
            - { en: 'Only the old order, as "shipped"', ru: Только старый заказ в статусе shipped }
          right: 3
          because:
            en: shipping learns about orders from events, so its table is just another projection.
            ru: Сервис доставки узнаёт о заказах из событий, так что его таблица — тоже проекция.
      - anna.orders: SELECT id, status FROM orders WHERE id = 'order-42'
        reads: { item: order-42, key: id, value: status }
        expect: { rows: [[order-42, pending]] }
        say:
          en: Only the owner has the new order, so the page must know which service to ask.
          ru: Новый заказ есть только у сервиса-владельца, и идти нужно именно в него.
    end:
      tables:
        orders.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        orders.outbox: [{ seq: 1, aggregate_id: order-42, published_at: ~ }]
        shipping.orders: [[order-7, anna]]
        shipping.parcels: [[order-7, shipped]]
        dashboard.order_list: [[order-7, anna, shipped]]
      violates: [read-your-writes]
  the-owner-is-down:
    title: { en: the order service does not answer, ru: сервис заказов не отвечает }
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

          -- anna.orders: GET /orders/:order_id
          SELECT id, status FROM orders WHERE id = :order_id
          on any error
            -- anna.dashboard
            SELECT order_id, status FROM order_list WHERE customer_id = :customer
    steps:
      - anna.orders: SELECT id, status FROM orders WHERE id = 'order-42'
        fault: lost-request
        expect: { client: no-reply, server: nothing }
      - anna.dashboard: SELECT order_id, status FROM order_list WHERE customer_id = 'anna'
        reads: { item: order-42, key: order_id, value: status }
        expect: { rows: [[order-7, shipped]] }
        ask:
          question:
            en: The order service does not answer, so the page falls back to the dashboard's projection. What will Anna see?
            ru: Сервис заказов молчит, и срабатывает fallback на проекцию дашборда. Что увидит Анна?
          answers:
            - { en: A normal-looking list without the new order, ru: Обычный с виду список без нового заказа }
            - en: "A full list: the order was committed before the failure"
              ru: "Полный список: заказ закоммичен ещё до сбоя"
            - en: "An error: the projection needs the order service"
              ru: "Ошибку: без сервиса заказов проекция не отвечает"
          right: 1
          because:
            en: Without the owner, the page has to choose between an error and data that may be stale.
            ru: "Пока владелец недоступен, приходится выбирать: показать ошибку или данные, которые могли устареть."
    end:
      tables:
        orders.orders: [[order-7, anna, shipped], [order-42, anna, pending]]
        orders.outbox: [{ seq: 1, aggregate_id: order-42, published_at: ~ }]
        shipping.orders: [[order-7, anna]]
        shipping.parcels: [[order-7, shipped]]
        dashboard.order_list: [[order-7, anna, shipped]]
      violates: [read-your-writes]
