id: bookmark-before-payment
title:
  en: The bookmark moves too early
  ru: Закладка сдвинулась слишком рано
teaches:
  en: >-
    If billing commits the offset before it processes the order, a crash loses the order: this is at-most-once delivery.
    If it commits the offset afterward, a crash only causes a duplicate, which the inbox skips: this is at-least-once
    delivery. So process the record first, and commit the offset last.
  ru: >-
    Если коммитить offset до обработки, при падении заказ потеряется: это at-most-once. Если после — заказ лишь придёт
    повторно, а дубль отсеет inbox: это at-least-once. Поэтому сначала обработка, потом коммит offset.

databases:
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
  order-2: { topic: orders, value: { event_id: order-2, customer: Boris, amount: 300 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 1 } }
actors:
  shop: {}
  billing:
    database: billing
    group: billing
    listing: |
      commit offset
      BEGIN
      INSERT INTO inbox VALUES (:event_id)
        ON CONFLICT DO NOTHING RETURNING event_id
      if row
        INSERT INTO payments VALUES (:event_id, :customer, :amount)
      end
      COMMIT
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

steps:
  - say:
      en: >-
        Back to the shop. At the support desk, a record was redelivered because the bookmark had not moved. So why not
        move the bookmark first, and avoid duplicates? billing tries that today.
      ru: >-
        Вернёмся в магазин. В службе поддержки запись пришла повторно, потому что закладка осталась на месте. Так,
        может, двигать закладку сразу, и повторов не будет? Сегодня billing так и сделает.
  - shop: { produce: order-2 }
    say:
      en: As before, Anna has paid, and Boris orders.
      ru: Как и раньше, Анна уже заплатила, а Борис делает заказ.
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
  - billing: { do: bookmark }
    say:
      en: The bookmark now says "continue at offset 2". billing has the order only in its memory.
      ru: Теперь на закладке написано «продолжать с offset 2». А заказ у billing пока только в памяти.
  - billing: BEGIN
  - billing: { do: mark }
    expect: { rows: [[order-2]] }
  - billing: { do: charge }
    say:
      en: The marker and the payment are in one transaction, as they should be.
      ru: Маркер и платёж идут в одной транзакции, как и положено.
  - billing: COMMIT
    fault: crash-before
    say:
      en: The power fails before COMMIT. The database rolls back both rows.
      ru: Питание отключается до COMMIT. База откатывает обе строки.
  # The question comes before the restart, which shows the offset that billing resumes at.
  - restart: billing
    ask:
      question:
        en: Boris has not paid, and his record is still in the log. billing asks Kafka for a record. What does it get?
        ru: Борис не заплатил, его запись по-прежнему в логе. billing просит у Kafka запись. Что он получит?
      answers:
        - { en: Nothing, ru: Ничего }
        - en: "Boris's order, since its transaction was rolled back"
          ru: "Заказ Бориса: транзакция ведь откатилась"
        - { en: "Boris's order, since it has no marker", ru: "Заказ Бориса: маркера ведь нет" }
      right: 1
      because:
        en: Kafka does not see the database. It knows only the bookmark, which is past the order.
        ru: Базу Kafka не видит. Она знает только закладку, а та стоит уже за заказом.
  - billing: { fetch: 1 }
    as: order
    expect: { records: [] }
  - say:
      en: >-
        An inbox can skip a duplicate, but it cannot recover an order that is never redelivered. Duplicates are safer
        than losses.
      ru: Отсеять дубль inbox может, а вернуть заказ, который больше не придёт, — нет. Лучше дубль, чем потеря.

end:
  tables:
    billing.inbox: [[order-1]]
    billing.payments: [[order-1, Anna, 500]]
  offsets:
    billing: { orders: { 0: 2 } }
  log: { orders: { 0: [order-1, order-2] } }
  violates: [no-lost-event]
