id: optimistic-ui
title:
  en: The phone shows the order before the server answers
  ru: Телефон показывает заказ до ответа сервера
intro:
  en: >-
    Anna places an order for 80 on her phone. The shop wants the app to feel instant, but must not mislead her about
    what she has bought.
  ru: >-
    Анна оформляет с телефона заказ на 80. Магазин хочет, чтобы приложение отвечало мгновенно, но не врало о том, что
    она купила.
teaches:
  en: >-
    An optimistic UI hides the delay on one device only: Anna sees her order on the phone but not on the laptop, which
    violates read-your-writes. If the service rejects the order, the UI must remove it from the screen.
  ru: >-
    Оптимистичный UI прячет задержку только на одном устройстве: на телефоне Анна видит заказ, а на ноутбуке нет, и
    read-your-writes нарушен. Если сервис отклонит заказ, UI должен сам убрать его с экрана.

databases:
  # The phone's local state: the orders on its screen and the replies of the service.
  phone:
    schema: |
      CREATE TABLE shown (order_id text PRIMARY KEY, status text NOT NULL);
      CREATE TABLE answers (order_id text PRIMARY KEY, answer text NOT NULL);
  orders:
    schema: |
      CREATE TABLE customers (id text PRIMARY KEY, credit integer NOT NULL CHECK (credit >= 0));
      CREATE TABLE orders (
        id          text    PRIMARY KEY,
        customer_id text    NOT NULL REFERENCES customers,
        amount      integer NOT NULL,
        status      text    NOT NULL
      );
    rows:
      customers: [[anna, 100]]
  # The projection that the laptop reads. No event reaches it during the lesson.
  dashboard:
    schema: CREATE TABLE order_list (order_id text PRIMARY KEY, customer_id text NOT NULL, status text NOT NULL)
actors:
  # One client with two devices: read-your-writes checks all sessions of an actor together.
  anna:
    sessions: { phone: phone, orders: orders, laptop: dashboard }
    listing: |
      -- anna.phone: onTap
      INSERT INTO shown VALUES (:order_id, 'sending')

      -- anna.orders: POST /orders
      BEGIN
      UPDATE customers SET credit = credit - :amount WHERE id = :customer
      INSERT INTO orders VALUES (:order_id, :customer, :amount, 'pending')
      COMMIT

      -- anna.phone: onSuccess
      INSERT INTO answers VALUES (:order_id, :reply)
      UPDATE shown SET status = 'pending' WHERE order_id = :order_id

      -- anna.phone: render
      SELECT order_id, status FROM shown

      -- anna.laptop: GET /dashboard
      SELECT order_id, status FROM order_list WHERE customer_id = :customer
invariants:
  - name: screen-follows-the-answer
    database: phone
    sql: SELECT order_id, answer FROM shown JOIN answers USING (order_id) WHERE answer LIKE '4%'
    message:
      en: The screen shows an order that the service rejected.
      ru: Сервис отклонил заказ, а на экране он остался.

branches:
  accepted:
    title: { en: "accepted, Anna opens her laptop", ru: "заказ принят, Анна открывает ноутбук" }
    invariants: [read-your-writes]
    steps:
      - anna.phone: INSERT INTO shown VALUES ('order-42', 'sending')
        say:
          en: >-
            Anna taps "Order". The phone shows the order first and calls the service afterwards. The table phone.shown
            stands for its screen.
          ru: >-
            Анна нажимает «Заказать». Телефон сначала рисует заказ и только потом идёт в сервис. Таблица phone.shown —
            это его экран.
      - anna.orders: BEGIN
      - anna.orders: UPDATE customers SET credit = credit - 80 WHERE id = 'anna'
      - anna.orders: INSERT INTO orders VALUES ('order-42', 'anna', 80, 'pending')
      - anna.orders: COMMIT
        writes: order-42
        say:
          en: The service accepts the order and answers 201.
          ru: Сервис принимает заказ и отвечает 201.
      - anna.phone: INSERT INTO answers VALUES ('order-42', '201')
        say:
          en: The table phone.answers holds the replies the phone has received.
          ru: В phone.answers телефон хранит ответы сервиса.
      - anna.phone: UPDATE shown SET status = 'pending' WHERE order_id = 'order-42'
        expect: { count: 1 }
      - anna.phone: SELECT order_id, status FROM shown
        reads: { item: order-42, key: order_id }
        expect: { rows: [[order-42, pending]] }
      - anna.laptop: SELECT order_id, status FROM order_list WHERE customer_id = 'anna'
        reads: { item: order-42, key: order_id }
        expect: { rows: [] }
        ask:
          question:
            en: >-
              At the same moment Anna opens her account on a laptop. It loads the list from a projection that is filled
              from events. What will she see?
            ru: >-
              В тот же момент Анна открывает свой аккаунт на ноутбуке. Список там грузится из проекции, которая
              наполняется событиями. Что она увидит?
          answers:
            - { en: 'The order as "pending", just as on the phone', ru: "Заказ в статусе pending, как на телефоне" }
            - en: 'The order as "sending", until the event arrives'
              ru: "Заказ в статусе sending, пока не дойдёт событие"
            - { en: "An empty list, although the order is accepted", ru: "Пустой список, хотя заказ принят" }
          right: 3
          because:
            en: The phone shows its local copy, and the projection has not received the event yet.
            ru: Телефон показывает свою локальную копию, а до проекции событие ещё не дошло.
    end:
      tables:
        phone.shown: [[order-42, pending]]
        phone.answers: [[order-42, "201"]]
        orders.customers: [[anna, 20]]
        orders.orders: [[order-42, anna, 80, pending]]
        dashboard.order_list: []
      violates: [read-your-writes]
  rejected:
    title: { en: "rejected, the UI handles it", ru: "UI обрабатывает отказ" }
    actors:
      anna:
        listing: |
          -- anna.phone: onTap
          INSERT INTO shown VALUES (:order_id, 'sending')

          -- anna.orders: POST /orders
          BEGIN
          UPDATE customers SET credit = credit - :amount WHERE id = :customer
          INSERT INTO orders VALUES (:order_id, :customer, :amount, 'pending')
          COMMIT

          -- anna.phone: onError
          BEGIN
          INSERT INTO answers VALUES (:order_id, :reply)
          DELETE FROM shown WHERE order_id = :order_id
          COMMIT
    steps:
      - anna.phone: INSERT INTO shown VALUES ('order-42', 'sending')
      - anna.orders: BEGIN
      - anna.orders: UPDATE customers SET credit = credit - 120 WHERE id = 'anna'
        expect: { error: "23514", constraint: customers_credit_check }
        say:
          en: The order costs 120, and Anna has only 100.
          ru: Заказ стоит 120, а у Анны только 100.
      - anna.orders: ROLLBACK
        ask:
          question:
            en: The service rolls its transaction back. What does that do to the order on the phone's screen?
            ru: Сервис откатывает транзакцию. Что при этом станет с заказом на экране телефона?
          answers:
            - { en: It disappears with the rollback, ru: Исчезнет вместе с откатом }
            - { en: "It stays on the screen, unchanged", ru: Останется на экране как был }
            - { en: Its status changes to "rejected", ru: Перейдёт в статус rejected }
          right: 2
          because:
            en: The screen (phone.shown) is not part of the service's transaction.
            ru: Экран (phone.shown) в транзакции сервиса не участвует.
      - anna.phone: BEGIN
      - anna.phone: INSERT INTO answers VALUES ('order-42', '409 not enough credit')
      - anna.phone: DELETE FROM shown WHERE order_id = 'order-42'
        expect: { count: 1 }
      - anna.phone: COMMIT
        say:
          en: "The app handles the 409: it removes the order and tells Anna why."
          ru: "Приложение обрабатывает 409: убирает заказ и показывает причину."
    end:
      tables:
        phone.shown: []
        phone.answers: [[order-42, 409 not enough credit]]
        orders.customers: [[anna, 100]]
        orders.orders: []
        dashboard.order_list: []
      violates: []
  rejected-and-kept:
    title: { en: "rejected, the UI waits for events", ru: "отказ, UI ждёт событий" }
    actors:
      anna:
        listing: |
          -- anna.phone: onTap
          INSERT INTO shown VALUES (:order_id, 'sending')

          -- anna.orders: POST /orders
          BEGIN
          UPDATE customers SET credit = credit - :amount WHERE id = :customer
          INSERT INTO orders VALUES (:order_id, :customer, :amount, 'pending')
          COMMIT

          -- anna.phone: onError
          INSERT INTO answers VALUES (:order_id, :reply)

          -- anna.phone: render
          SELECT order_id, status FROM shown
    steps:
      - anna.phone: INSERT INTO shown VALUES ('order-42', 'sending')
      - anna.orders: BEGIN
      - anna.orders: UPDATE customers SET credit = credit - 120 WHERE id = 'anna'
        expect: { error: "23514", constraint: customers_credit_check }
      - anna.orders: ROLLBACK
      - anna.phone: INSERT INTO answers VALUES ('order-42', '409 not enough credit')
        say:
          en: This app only logs the 409 and relies on events to update the screen.
          ru: Здесь приложение только логирует 409, а экран обновляет по событиям.
      - advance: 1h
      - anna.phone: SELECT order_id, status FROM shown
        expect: { rows: [[order-42, sending]] }
        ask:
          question:
            en: An hour has passed, and no consumer is lagging. What does the phone show?
            ru: Прошёл час, лага у консьюмеров нет. Что на экране телефона?
          answers:
            - { en: 'The order, still as "sending"', ru: "Заказ, по-прежнему в статусе sending" }
            - { en: 'The order, now as "rejected"', ru: "Заказ, уже в статусе rejected" }
            - { en: "No order: the data has converged", ru: "Заказа нет: данные уже сошлись" }
          right: 1
          because:
            en: The service committed nothing, so no event will ever correct the screen.
            ru: Сервис ничего не закоммитил, так что события, которое исправило бы экран, не будет.
    end:
      tables:
        phone.shown: [[order-42, sending]]
        phone.answers: [[order-42, 409 not enough credit]]
        orders.customers: [[anna, 100]]
        orders.orders: []
        dashboard.order_list: []
      violates: [screen-follows-the-answer]
  no-answer:
    title: { en: the reply is lost, ru: ответ теряется }
    actors:
      anna:
        listing: |
          -- anna.phone: onTap
          INSERT INTO shown VALUES (:order_id, 'sending')

          -- anna.orders: POST /orders
          BEGIN
          UPDATE customers SET credit = credit - :amount WHERE id = :customer
          INSERT INTO orders VALUES (:order_id, :customer, :amount, 'pending')
          COMMIT

          -- anna.orders: GET /orders/:order_id
          SELECT status FROM orders WHERE id = :order_id

          -- anna.phone: onSuccess
          INSERT INTO answers VALUES (:order_id, :reply)
          UPDATE shown SET status = 'pending' WHERE order_id = :order_id
    steps:
      - anna.phone: INSERT INTO shown VALUES ('order-42', 'sending')
      - anna.orders: BEGIN
      - anna.orders: UPDATE customers SET credit = credit - 80 WHERE id = 'anna'
      - anna.orders: INSERT INTO orders VALUES ('order-42', 'anna', 80, 'pending')
      - anna.orders: COMMIT
        fault: lost-reply
        expect: { client: no-reply, server: done }
        ask:
          question:
            en: The service gets no reply to COMMIT, and the phone times out. What does the phone know about the order?
            ru: Сервис не получает ответа на COMMIT, и телефон ловит таймаут. Что телефон знает о заказе?
          answers:
            - { en: "It has failed, so the UI can remove it", ru: "Заказ не прошёл, его можно убрать с экрана" }
            - { en: "It may or may not exist, so the UI has to ask", ru: "Результат неизвестен, надо спросить сервис" }
            - en: "It was not rejected, so the UI can confirm it"
              ru: "Отказа не было, заказ можно считать принятым"
          right: 2
          because:
            en: Here the order is committed, but a lost request would look the same.
            ru: Здесь заказ закоммичен, но потеря запроса выглядела бы так же.
      - anna.orders: SELECT status FROM orders WHERE id = 'order-42'
        expect: { rows: [[pending]] }
        say:
          en: The phone generated the order's id itself, so it can look the order up.
          ru: Телефон сам сгенерировал id заказа, поэтому может запросить его статус.
      - anna.phone: INSERT INTO answers VALUES ('order-42', '200 pending')
      - anna.phone: UPDATE shown SET status = 'pending' WHERE order_id = 'order-42'
        expect: { count: 1 }
    end:
      tables:
        phone.shown: [[order-42, pending]]
        phone.answers: [[order-42, 200 pending]]
        orders.customers: [[anna, 20]]
        orders.orders: [[order-42, anna, 80, pending]]
        dashboard.order_list: []
      violates: []
