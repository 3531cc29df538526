id: relay-sends-again
title:
  en: The relay sends an event again
  ru: Relay отправляет событие повторно
teaches:
  en: >-
    The relay also writes twice: to Kafka, then to the outbox. A crash in between duplicates the event; in the opposite
    order it would lose it. So the relay sends first, and always with the same event_id. The outbox guarantees
    at-least-once delivery, and the inbox skips the duplicates.
  ru: >-
    relay тоже пишет в два места: сначала в Kafka, потом в outbox. Если он упадёт посередине, событие повторится, а при
    обратном порядке оно бы пропало. Поэтому relay сначала отправляет, и всегда с тем же event_id. Outbox гарантирует
    доставку at-least-once, а дубли отсеивает inbox.

databases:
  shop:
    schema: |
      CREATE TABLE orders (event_id text PRIMARY KEY, customer text, amount integer);
      CREATE TABLE outbox (event_id text PRIMARY KEY, customer text, amount integer, sent boolean DEFAULT false);
      INSERT INTO orders VALUES ('order-1', 'Anna', 500), ('order-2', 'Boris', 300);
      INSERT INTO outbox VALUES ('order-1', 'Anna', 500, true), ('order-2', 'Boris', 300, false);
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
  - relay: { do: find-unsent }
    expect: { count: 1 }
    say:
      en: We go back to the moment when Boris's event waits in the outbox, and the relay finds it.
      ru: Вернёмся к моменту, когда событие Бориса ждёт в outbox и relay его находит.
  - relay: { do: send }
  - relay: { do: set-sent }
    fault: crash-before
    say:
      en: Kafka has the event, but the relay crashes before it can set sent = true.
      ru: Событие уже в Kafka, но relay падает, не успев поставить sent = true.
  - restart: relay
  - relay: { do: find-unsent }
    expect: { count: 1 }
    say:
      en: The row looks as if it had never been sent.
      ru: Строка выглядит так, будто её никто не отправлял.
  - relay: { do: send }
    expect: { log: { orders: { 0: [order-1, order-2, order-2] } } }
    ask:
      question:
        en: The relay sends order-2, which is already in the log. What does Kafka do?
        ru: relay отправляет order-2, а он уже есть в логе. Что сделает Kafka?
      answers:
        - { en: It stores a second record, ru: Сохранит вторую запись }
        - { en: It drops the repeat, ru: Отбросит повтор }
        - { en: It replaces the first record, ru: Заменит первую запись }
      right: 1
      because:
        en: Kafka does not look at event_id. The duplicate gets a new offset.
        ru: В event_id Kafka не заглядывает. Копия получит свой offset.
  - relay: { do: set-sent }
    say:
      en: >-
        Why not set sent = true before sending? A crash would then leave an event that is marked as sent but never
        reached Kafka.
      ru: >-
        Почему бы не ставить sent = true до отправки? Тогда после падения событие числилось бы отправленным, хотя в
        Kafka не попало.
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
  - billing: { do: pay }
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
    say:
      en: >-
        Boris has paid, and here is the duplicate. Its offset is new, but its event_id is the same, so the inbox will
        recognize it.
      ru: Борис заплатил, а вот и копия. Offset у неё новый, но event_id прежний, поэтому inbox её узнает.
  - billing: { do: pay }

end:
  tables:
    shop.orders: [[order-1, Anna, 500], [order-2, Boris, 300]]
    shop.outbox: [[order-1, Anna, 500, t], [order-2, Boris, 300, t]]
    billing.inbox: [[order-1], [order-2]]
    billing.payments: [[order-1, Anna, 500], [order-2, Boris, 300]]
  offsets:
    billing: { orders: { 0: 3 } }
  log: { orders: { 0: [order-1, order-2, order-2] } }
  violates: []
