id: mend-the-relay
title:
  en: Fix the relay
  ru: Исправьте relay
teaches:
  en: >-
    An outbox row must stay pending until its send succeeds. A crash right after the send then publishes the event
    twice, and billing skips the duplicate. This is at-least-once delivery.
  ru: >-
    Строка outbox должна числиться неотправленной, пока Kafka не подтвердит отправку. Если relay упадёт сразу после
    этого, событие уйдёт дважды, а billing отсеет дубль. Это доставка at-least-once.

survives: [pauses, outages, backlog]
challenge:
  goal:
    en: >-
      Change relay so that every order is paid exactly once. shop writes its outbox correctly, but an order can still go
      unpaid. Order ids can arrive out of order. Every order has a customer and a positive amount.
    ru: >-
      Измените relay так, чтобы каждый заказ был оплачен ровно один раз. shop правильно пишет в outbox, но заказ всё
      равно может остаться неоплаченным. Id заказов могут идти не по порядку. У каждого заказа есть клиент и
      положительная сумма.
  outage: orders
  backlog: { event_id: "order-${n}" }
  searches:
    two-customers: { max-faults: 0 }
  inputs:
    order:
      ids: event_id
      fields: { customer: [Anna, Boris, Vera], amount: [1, 200, 20000001] }
      duplicates: false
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
    - en: A row with sent = true is never selected again. Has the event really been sent when relay sets that flag?
      ru: >-
        Строку с sent = true больше никто не выберет. Правда ли она уже отправлена, когда получает эту пометку?
    - en: Swap UPDATE and "send". A duplicate is harmless, because billing skips an event_id that it has already stored.
      ru: >-
        Поменяйте местами UPDATE и «send». Повтор не страшен: billing пропускает event_id, который уже сохранил.
  solution:
    code:
      relay: |
        SELECT event_id, customer, amount FROM outbox WHERE NOT sent ORDER BY event_id
        for each row
          send
          UPDATE outbox SET sent = true WHERE event_id = :event_id
        end
  must-lose:
    sent-rows-selected-again:
      code:
        relay: |
          SELECT event_id, customer, amount FROM outbox ORDER BY event_id
          for each row
            send
            UPDATE outbox SET sent = true WHERE event_id = :event_id
          end
    # One id may begin with another.
    id-as-prefix:
      code:
        relay: |
          SELECT event_id, customer, amount FROM outbox WHERE NOT sent ORDER BY event_id
          for each row
            send
            UPDATE outbox SET sent = true WHERE event_id LIKE :event_id::text || '%'
          end
    # An id need not end with a number.
    id-as-number:
      code:
        relay: |
          SELECT event_id, customer, amount FROM outbox WHERE NOT sent ORDER BY split_part(event_id, '-', 2)::integer
          for each row
            send
            UPDATE outbox SET sent = true WHERE event_id = :event_id
          end

databases:
  shop:
    schema: |
      CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer);
      CREATE TABLE outbox (event_id text PRIMARY KEY, customer text, amount integer, sent boolean NOT NULL DEFAULT false);
    roles: { source: { table: outbox, pending: { sent: false } } }
  billing:
    schema: |
      CREATE TABLE payments (event_id text PRIMARY KEY, customer text, amount integer);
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
      INSERT INTO outbox VALUES (:event_id, :customer, :amount)
      COMMIT
  relay:
    program: poller
    database: shop
    topic: orders
    code: |
      SELECT event_id, customer, amount FROM outbox WHERE NOT sent ORDER BY event_id
      for each row
        UPDATE outbox SET sent = true WHERE event_id = :event_id
        send
      end
  billing:
    program: handler
    database: billing
    group: billing
    code: |
      INSERT INTO payments VALUES (:event_id, :customer, :amount) ON CONFLICT DO NOTHING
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
      - run: { process: shop, request: { event_id: order-70, customer: Vera, amount: 200 } }
      - run: { process: shop, request: { event_id: order-7, customer: Vera, amount: 200 } }
      - run: relay
      - { run: billing, times: 2 }
    end:
      tables:
        shop.orders:
          - { event_id: order-70, customer: Vera, amount: 200 }
          - { event_id: order-7, customer: Vera, amount: 200 }
  two-customers:
    title: { en: Two customers, ru: Два клиента }
    steps:
      - run: { process: shop, request: { event_id: order-1, customer: Anna, amount: 500 } }
      # The id of the last order lies between those that the relay may be sending.
      - run: { process: shop, request: { event_id: order-3, customer: Anna, amount: 100 } }
      - run: { process: shop, request: { event_id: order-2, customer: Boris, amount: 300 } }
      - run: relay
      - { run: billing, times: 3 }
