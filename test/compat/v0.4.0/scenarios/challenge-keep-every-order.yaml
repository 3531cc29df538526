id: challenge-keep-every-order
title:
  en: Keep every order
  ru: Сохраните каждый заказ
teaches:
  en: >-
    The order and its event are now one write to one database. Sending has become a job that can be tried again,
    and shop needs no "send" of its own.
  ru: >-
    Теперь заказ и событие о нём — одна запись в одну базу. А отправка стала работой, которую можно повторять,
    и свой «send» shop больше не нужен.

challenge:
  goal:
    en: >-
      Change shop so that an order is paid if, and only if, it is stored. The table outbox is there, and relay sends
      whatever is in it.
    ru: >-
      Измените shop так, чтобы заказ оплачивался тогда и только тогда, когда он сохранён. Таблица outbox уже есть, а
      relay отправляет всё, что в неё попадёт.
  hints:
    - en: >-
        No place is right for the line "send": before COMMIT it may announce an order that is not stored, and after it
        the event may be lost.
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
