id: keep-every-order
title:
  en: Keep every order
  ru: Сохраните каждый заказ
teaches:
  en: >-
    One transaction now stores both the order and its event. This is the transactional outbox pattern. The relay sends
    the event and can retry, so shop no longer needs "send".
  ru: >-
    Теперь заказ и событие сохраняются в одной транзакции: это паттерн transactional outbox. Отправкой и ретраями
    занимается relay, так что «send» в shop больше не нужен.

survives: [pauses, outages, backlog]
challenge:
  goal:
    en: >-
      Change shop so that an order is paid if, and only if, it is stored. The outbox table exists, and relay sends every
      row with sent = false. Order ids can arrive out of order. Every order has a customer and a positive amount.
    ru: >-
      Измените shop так, чтобы заказ оплачивался тогда и только тогда, когда он сохранён. Таблица outbox уже есть, а
      relay отправляет все строки с sent = false. Id заказов могут идти не по порядку. У каждого заказа есть клиент и
      положительная сумма.
  outage: orders
  backlog: { event_id: "order-${n}" }
  inputs:
    order:
      ids: event_id
      fields: { customer: [Anna, Boris, Vera], amount: [1, 200, 20000001] }
      duplicates: false
  compare: { table: shop.orders, columns: [event_id, customer, amount] }
  sequences: 3
  losses:
    every-order-is-paid:
      missing:
        en: ${customer} never paid for ${event_id}.
        ru: Заказ ${event_id} (${customer}) остался неоплаченным.
      wrong:
        en: The payment for ${event_id} does not match what ${customer} ordered.
        ru: Платёж за ${event_id} (${customer}) не совпадает с заказом.
      unexpected:
        en: ${customer} paid for ${event_id}, which the shop never stored.
        ru: ${customer} платит за ${event_id}, хотя в магазине такого заказа нет.
  hints:
    - en: >-
        There is no safe place for the "send" line: before COMMIT it may publish an order that is not stored, and after
        it the event may be lost.
      ru: >-
        Для строки «send» нет правильного места: до COMMIT она может сообщить о несохранённом заказе, а после —
        событие может потеряться.
    - en: >-
        Remove "send". Insert the same three values into outbox, before COMMIT.
      ru: >-
        Уберите «send». Вставьте те же три значения в outbox до COMMIT.
  solution:
    code:
      shop: |
        BEGIN
        INSERT INTO orders VALUES (:event_id, :customer, :amount)
        INSERT INTO outbox VALUES (:event_id, :customer, :amount)
        COMMIT
  must-lose:
    # One id may begin with another.
    id-as-prefix:
      code:
        shop: |
          BEGIN
          INSERT INTO orders VALUES (:event_id, :customer, :amount) ON CONFLICT DO NOTHING
          if row
            SELECT 1 FROM outbox WHERE event_id LIKE :event_id::text || '%'
            if no row
              INSERT INTO outbox VALUES (:event_id, :customer, :amount)
            end
          end
          COMMIT

databases:
  shop:
    schema: |
      CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer);
      CREATE TABLE outbox (event_id text PRIMARY KEY, customer text, amount integer, sent boolean NOT NULL DEFAULT false);
    roles: { source: { table: outbox, pending: { sent: false } } }
  billing:
    schema: |
      CREATE TABLE payments (event_id text, customer text, amount integer);
      CREATE TABLE inbox (event_id text PRIMARY KEY);
    roles: { effect: payments }
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  shop:
    program: endpoint
    database: shop
    topic: orders
    code: |
      BEGIN
      INSERT INTO orders VALUES (:event_id, :customer, :amount)
      COMMIT
      send
  relay:
    program: poller
    database: shop
    topic: orders
    code: |
      SELECT event_id, customer, amount FROM outbox WHERE NOT sent ORDER BY event_id
      for each row
        send
        UPDATE outbox SET sent = true WHERE event_id = :event_id
      end
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      BEGIN
      INSERT INTO inbox VALUES (:event_id) ON CONFLICT DO NOTHING
      if row
        INSERT INTO payments VALUES (:event_id, :customer, :amount)
      end
      COMMIT
      commit offset
recovery: 1d
invariants:
  - copy-matches-source:
      name: every-order-is-paid
      copy: billing.payments
      source: shop.orders
      key: event_id
  - one-row-per-event
  - drained
  - once-per-fact:
      name: no-order-from-nowhere
      table: shop.orders
      fact: event_id
      topic: orders

branches:
  main:
    title: { en: Boris, ru: Борис }
    steps:
      - run: { process: shop, request: { event_id: order-2, customer: Boris, amount: 300 } }
      - run: relay
      - run: billing
    end:
      tables:
        shop.orders:
          - { event_id: order-2, customer: Boris, amount: 300 }
  other-orders:
    title: { en: Other orders, ru: Другие заказы }
    steps:
      - run: { process: shop, request: { event_id: order-7, customer: Vera, amount: 200 } }
      - run: relay
      - run: billing
    end:
      tables:
        shop.orders:
          - { event_id: order-7, customer: Vera, amount: 200 }
