id: order-without-event
title:
  en: An order without an event
  ru: Заказ есть, события нет
teaches:
  en: >-
    shop writes to its database and to Kafka, and no transaction covers both. This is a dual write. A crash between the
    two leaves an order without an event, or an event without an order. The fix is to write only to the database, as the
    next lesson does.
  ru: >-
    shop пишет и в свою базу, и в Kafka, а общей транзакции у них нет. Это двойная запись (dual write). Если упасть
    посередине, останется заказ без события или событие без заказа. Выход — писать только в одно место. Так мы и
    сделаем в следующем уроке.

databases:
  shop:
    schema: |
      CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer);
    roles: { source: orders }
  billing:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE payments (event_id text, customer text, amount integer);
    roles: { marker: inbox, effect: payments }
topics:
  orders: { partitions: 1 }
events:
  order-1: { topic: orders, value: { event_id: order-1, customer: Anna, amount: 500 } }
  order-2: { topic: orders, value: { event_id: order-2, customer: Boris, amount: 300 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  shop:
    database: shop
    listing: |
      INSERT INTO orders VALUES (:event_id, :customer, :amount)
      send to orders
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

steps:
  - shop: INSERT INTO orders VALUES ('order-1', 'Anna', 500)
    say:
      en: >-
        billing now survives any crash, so we turn to shop. It has its own database, and stores each order there. We
        start over with Anna's order.
      ru: >-
        billing теперь переживёт любое падение, так что займёмся shop. У него своя база, и каждый заказ он сохраняет в
        ней. День начинается заново, с заказа Анны.
  - shop: { produce: order-1 }
    say:
      en: >-
        Then shop sends the event. One order takes two writes, to two servers: this is called a dual write.
      ru: >-
        Затем shop отправляет событие. На один заказ он пишет дважды, на два разных сервера. Это называется двойной
        записью.
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-1] }
    say:
      en: "billing works as before: it commits the marker and the payment in one transaction, then the offset."
      ru: "billing работает как раньше: маркер и платёж в одной транзакции, потом коммит offset."
  - billing: { do: pay }
  - shop: INSERT INTO orders VALUES ('order-2', 'Boris', 300)
    say:
      en: Anna has paid. Now shop stores Boris's order. A statement without BEGIN is committed at once.
      ru: Анна заплатила. Теперь shop сохраняет заказ Бориса. Запрос без BEGIN коммитится сразу.
  - shop: { produce: order-2 }
    fault: crash-before
    say:
      en: This time the power fails in shop, between the two writes.
      ru: >-
        На этот раз питание отключается у shop: в базу он написать успел, а в Kafka нет.
  - restart: shop
  - billing: { fetch: 1 }
    as: order
    expect: { records: [] }
    ask:
      question:
        en: shop is running again, and Boris's order is in its database. When will billing hear of it?
        ru: shop снова работает, заказ Бориса лежит в его базе. Когда о нём узнает billing?
      answers:
        - { en: "Now: shop sends the event after its restart", ru: "Сейчас: после перезапуска shop отправит событие" }
        - { en: Never, ru: Никогда }
        - { en: When Kafka notices the new row, ru: Когда Kafka заметит новую строку }
      right: 2
      because:
        en: The unsent event existed only in shop's memory. In orders, both rows look the same.
        ru: >-
          О том, что событие ещё не отправлено, shop помнил только до падения. В orders обе строки выглядят одинаково.
  - say:
      en: >-
        Sending the event first is no better. A crash would then leave an event without an order, and Boris would pay
        for an order that shop does not have.
      ru: >-
        Отправлять событие первым ничуть не лучше. Тогда после падения останется событие без заказа, и Борис заплатит
        за заказ, которого у shop нет.

end:
  tables:
    shop.orders: [[order-1, Anna, 500], [order-2, Boris, 300]]
    billing.inbox: [[order-1]]
    billing.payments: [[order-1, Anna, 500]]
  offsets:
    billing: { orders: { 0: 1 } }
  log: { orders: { 0: [order-1] } }
  violates: [no-lost-event]
