id: wake-the-relay
title:
  en: Wake the relay
  ru: Разбудите relay
teaches:
  en: >-
    A notification only says that there may be work: one wake-up can stand for many rows, and a session that is not
    listening gets none. So a relay may sleep only after it has run LISTEN and then left no unsent row. In production,
    add a timeout as a fallback.
  ru: >-
    Уведомление значит лишь, что работа может быть: за ним бывает много строк, а сессия без LISTEN его не получит.
    Поэтому засыпать можно, только когда relay сделал LISTEN, а после этого разобрал весь outbox. В продакшене для
    страховки добавьте таймаут.

survives: [outages, backlog]
challenge:
  goal:
    en: >-
      Change relay so that every order is paid exactly once. shop runs NOTIFY with every order, but relay sleeps through
      some of them. When it has no work, it must sleep in "wait for notification", without a timeout. Order ids can
      arrive out of order. Every order has a customer and a positive amount.
    ru: >-
      Измените relay так, чтобы каждый заказ был оплачен ровно один раз. shop делает NOTIFY с каждым заказом, но relay
      иногда спит, хотя заказ ждёт. Когда работы нет, он должен спать в «wait for notification» без таймаута. Id заказов
      могут идти не по порядку. У каждого заказа есть клиент и положительная сумма.
  sleeps: relay
  outage: orders
  backlog: { event_id: "order-${n}" }
  runs-last: billing
  searches:
    other-orders: { runs-last: [relay, billing] }
    two-customers: { max-faults: 0 }
  scripted: [quiet-day]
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
    accepted-order-is-kept:
      missing:
        en: ${customer} was told that ${event_id} succeeded, but the shop no longer has it.
        ru: Клиенту ответили, что заказ ${event_id} принят, но в магазине его больше нет.
    drained:
      stuck:
        en: The work on ${customer}'s ${event_id} never ends.
        ru: Обработка заказа ${event_id} (${customer}) так и не заканчивается.
  hints:
    - en: Who gets the notification of an order that commits between the SELECT and the first LISTEN?
      ru: Кто получит уведомление о заказе, который закоммичен между SELECT и первым LISTEN?
    - en: Eleven orders are waiting when relay starts. What wakes it up for the last one?
      ru: При старте relay в outbox уже одиннадцать заказов. Что разбудит его ради последнего?
    - en: Run LISTEN before the SELECT, and wait only if the SELECT returned no row.
      ru: Делайте LISTEN до SELECT, а засыпайте, только если SELECT не вернул строк.
  solution:
    code:
      relay: |
        LISTEN outbox
        SELECT event_id, customer, amount FROM outbox WHERE NOT sent LIMIT 10
        if no row
          wait for notification
        else
          for each row
            send
            UPDATE outbox SET sent = true WHERE event_id = :event_id
          end
        end
  must-lose:
    # One id may begin with another.
    id-as-prefix:
      code:
        relay: |
          LISTEN outbox
          SELECT event_id, customer, amount FROM outbox WHERE NOT sent
          for each row
            send
            UPDATE outbox SET sent = true WHERE event_id LIKE :event_id || '%'
          end
          wait for notification
    # An id need not end with a number.
    id-as-number:
      code:
        relay: |
          LISTEN outbox
          SELECT event_id, customer, amount FROM outbox WHERE NOT sent ORDER BY split_part(event_id, '-', 2)::integer
          for each row
            send
            UPDATE outbox SET sent = true WHERE event_id = :event_id
          end
          wait for notification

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
    code: |
      BEGIN
      INSERT INTO orders VALUES (:event_id, :customer, :amount)
      INSERT INTO outbox VALUES (:event_id, :customer, :amount)
      NOTIFY outbox
      COMMIT
      respond 201
  relay:
    program: poller
    database: shop
    topic: orders
    code: |
      SELECT event_id, customer, amount FROM outbox WHERE NOT sent LIMIT 10
      for each row
        send
        UPDATE outbox SET sent = true WHERE event_id = :event_id
      end
      LISTEN outbox
      wait for notification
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
  # The relay can delete from orders, which would satisfy the first invariant.
  - once-per-fact:
      name: accepted-order-is-kept
      table: shop.orders
      fact: [event_id, customer, amount]
      endpoint: shop
  - drained

branches:
  main:
    title: { en: Boris, ru: Борис }
    steps:
      - run: { process: shop, request: { event_id: order-2, customer: Boris, amount: 300 } }
      - run: relay
      - run: billing
  other-orders:
    title: { en: Other orders, ru: Другие заказы }
    steps:
      - run: { process: shop, request: { event_id: order-8, customer: Vera, amount: 200 } }
      - run: { process: shop, request: { event_id: order-7, customer: Vera, amount: 200 } }
      - run: relay
      - run: { process: billing, until: idle }
  quiet-day:
    title: { en: Orders while the relay sleeps, ru: "Заказы, пока relay спит" }
    steps:
      - run: relay
      - run: { process: shop, request: { event_id: order-7, customer: Vera, amount: 200 } }
      - run: relay
      - run: billing
      - advance: 25h
      - run: { process: shop, request: { event_id: order-2, customer: Boris, amount: 300 } }
      - run: relay
      - run: billing
  two-customers:
    title: { en: Two customers, ru: Два клиента }
    steps:
      - run: { process: shop, request: { event_id: order-1, customer: Anna, amount: 500 } }
      # The id of the last order lies between those that the relay may be sending, and begins with the first.
      - run: { process: shop, request: { event_id: order-15, customer: Anna, amount: 100 } }
      - run: { process: shop, request: { event_id: order-12, customer: Boris, amount: 300 } }
      - run: relay
      - run: { process: billing, until: idle }
