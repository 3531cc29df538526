id: outbox-keeps-the-order
title:
  en: An outbox keeps the order
  ru: Outbox не даёт потерять заказ
teaches:
  en: >-
    shop no longer writes to Kafka. One transaction stores the order and its event, so a crash leaves both or neither.
    The event waits in the outbox until the relay sends it. This is the transactional outbox pattern. But the relay can
    crash too, as the next lesson shows.
  ru: >-
    shop больше не пишет в Kafka. Заказ и событие сохраняет одна транзакция: после падения останутся либо оба, либо
    ничего. Событие ждёт в outbox, пока его не отправит relay. Это паттерн transactional outbox. Но упасть может и relay
    — об этом следующий урок.

databases:
  shop:
    schema: |
      CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer);
      CREATE TABLE outbox (event_id text PRIMARY KEY, customer text, amount integer, sent boolean DEFAULT false);
      INSERT INTO orders VALUES ('order-1', 'Anna', 500);
      INSERT INTO outbox VALUES ('order-1', 'Anna', 500, true);
    roles: { source: { table: outbox, pending: { sent: [false] } } }
  billing:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE payments (event_id text, customer text, amount integer);
      INSERT INTO inbox VALUES ('order-1');
      INSERT INTO payments VALUES ('order-1', 'Anna', 500);
    roles: { marker: inbox, effect: payments }
topics:
  orders: { partitions: 1, records: [order-1] }
events:
  order-1: { topic: orders, value: { event_id: order-1, customer: Anna, amount: 500 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 1 } }
actors:
  shop:
    database: shop
    listing: |
      BEGIN
      INSERT INTO orders VALUES (:event_id, :customer, :amount)
      INSERT INTO outbox VALUES (:event_id, :customer, :amount, false)
      COMMIT
  relay:
    database: shop
    listing: |
      SELECT * FROM outbox WHERE NOT sent
      for each row
        send to orders
        UPDATE outbox SET sent = true WHERE event_id = :event_id
      end
  billing:
    database: billing
    group: billing
    listing: |
      BEGIN
      INSERT INTO inbox VALUES (:event_id)
        ON CONFLICT DO NOTHING RETURNING event_id
      if row
        INSERT INTO payments VALUES (:event_id, :customer, :amount)
      end
      COMMIT
      commit offset
invariants:
  - one-row-per-event
  - no-lost-event
define:
  mark:
    sql: INSERT INTO inbox VALUES (${order.event}) ON CONFLICT DO NOTHING RETURNING event_id
    as: new_marker
  charge:
    sql: INSERT INTO payments VALUES (${order.event}, ${order.value.customer}, ${order.value.amount})
    each: new_marker
  bookmark: { commit-offset: "${order.next}" }
  pay: [BEGIN, mark, charge, COMMIT, bookmark]
  find-unsent: { sql: SELECT * FROM outbox WHERE NOT sent, as: unsent }
  send:
    produce:
      topic: orders
      # In a mapping, the amount would become a JSON string.
      value: '{"event_id":"${each.event_id}","customer":"${each.customer}","amount":${each.amount}}'
    each: unsent
  set-sent:
    sql: UPDATE outbox SET sent = true WHERE event_id = ${each.event_id}
    each: unsent

steps:
  - say:
      en: >-
        In the crash, shop lost the event that it still had to send. So we turn back time and give shop a to-do list in
        its database: a table of events to send, called the outbox. Anna's event is already sent.
      ru: >-
        При падении shop забыл, что ему осталось отправить. Отмотаем время назад и заведём ему список дел прямо в базе
        — таблицу событий к отправке. Она называется outbox. Событие Анны уже отправлено.
  - shop: BEGIN
  - shop: INSERT INTO orders VALUES ('order-2', 'Boris', 300)
  - shop: INSERT INTO outbox VALUES ('order-2', 'Boris', 300, false)
    say:
      en: >-
        The event goes into the outbox, with sent = false. Both tables are in one database, so one transaction covers
        them.
      ru: >-
        Событие попадает в outbox с пометкой sent = false. Обе таблицы лежат в одной базе, поэтому хватает одной
        транзакции.
  - shop: COMMIT
  - crash: shop
    say:
      en: >-
        The power fails at the same point: the order is stored, but its event is not in Kafka. Sending is now the job of
        a third program, the relay.
      ru: >-
        Питание отключается, как и в прошлый раз: заказ сохранён, а Kafka о нём не знает. Но отправкой теперь
        занимается третья программа — relay.
  - relay: { do: find-unsent }
    expect: { count: 1 }
    ask:
      question:
        en: shop is down and has told no other program about Boris's order. Can the event still reach Kafka?
        ru: shop упал и никому не сообщил о заказе Бориса. Может ли событие всё-таки попасть в Kafka?
      answers:
        - { en: "No, it was lost in the crash", ru: "Нет, оно пропало при падении" }
        - { en: Only after shop restarts, ru: Только после перезапуска shop }
        - { en: "Yes, even without shop", ru: "Да, даже без shop" }
      right: 3
      because:
        en: >-
          The event is a row in the database. The relay polls the outbox for unsent rows, so it is called a polling
          publisher.
        ru: >-
          Событие — это строка в базе. А relay постоянно запрашивает неотправленные строки: такой relay называют polling
          publisher.
  - relay: { do: send }
    say:
      en: The relay sends the event, and Kafka confirms that it has stored it. That confirmation is called an ack.
      ru: relay отправляет событие, и Kafka подтверждает, что сохранила его. Такое подтверждение называют ack.
  - relay: { do: set-sent }
    say:
      en: After the ack, the relay marks the event as sent.
      ru: Получив ack, relay помечает событие как отправленное.
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
    say:
      en: Nothing changes for billing.
      ru: Для billing ничего не изменилось.
  - billing: { do: pay }

end:
  tables:
    shop.orders: [[order-1, Anna, 500], [order-2, Boris, 300]]
    shop.outbox: [[order-1, Anna, 500, t], [order-2, Boris, 300, t]]
    billing.inbox: [[order-1], [order-2]]
    billing.payments: [[order-1, Anna, 500], [order-2, Boris, 300]]
  offsets:
    billing: { orders: { 0: 2 } }
  log: { orders: { 0: [order-1, order-2] } }
  violates: []
