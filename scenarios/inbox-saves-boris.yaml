id: inbox-saves-boris
title:
  en: An inbox saves Boris
  ru: Inbox спасает Бориса
teaches:
  en: >-
    The record arrived twice, and Boris paid once. billing writes a marker into its inbox, and charges only if that
    marker is new. This deduplication makes billing an idempotent consumer. A producer that crashes and resends an event
    also causes duplicates. The next lesson shows that in a support desk service.
  ru: >-
    Запись пришла дважды, а Борис заплатил один раз. billing пишет маркер в inbox и списывает деньги, только если маркер
    новый. Это дедупликация, а такой консьюмер называют идемпотентным. Дубли бывают и по другой причине: упавший
    продюсер может отправить событие ещё раз. Следующий урок покажет это на примере службы поддержки.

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

steps:
  - say:
      en: >-
        Boris paid twice, so we turn back time and give billing an inbox. Anna has already paid: her payment is in
        payments, and her marker, order-1, is in inbox.
      ru: >-
        Борис заплатил дважды, поэтому отмотаем время назад и дадим billing таблицу inbox. Анна уже заплатила: её
        платёж лежит в payments, а её маркер order-1 — в inbox.
  - shop: { produce: order-2 }
    say:
      en: As before, Boris places one order.
      ru: Как и в прошлый раз, Борис оформляет один заказ.
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
  - billing: BEGIN
    say:
      en: BEGIN opens a transaction. The database will store all the changes up to COMMIT together, or none of them.
      ru: BEGIN открывает транзакцию. Все изменения до COMMIT база сохранит вместе или не сохранит вовсе.
  - billing: { do: mark }
    expect: { rows: [[order-2]] }
    say:
      en: >-
        billing inserts the marker first. event_id is the primary key of inbox, so the table accepts each id only once.
        The INSERT added a row, so this order is new. "if row" tests for that, with or without RETURNING.
      ru: >-
        Сначала маркер. event_id — первичный ключ inbox, поэтому каждый id попадёт в таблицу только один раз.
        INSERT добавил строку: значит, заказ новый. Это и проверяет if row, с RETURNING или без него.
  - billing: { do: charge }
    say:
      en: The marker is new, so billing charges Boris.
      ru: Маркер новый, и billing списывает деньги у Бориса.
  - billing: COMMIT
    say:
      en: This COMMIT goes to the database. The bookmark in Kafka is committed separately, and it is still at 1.
      ru: Этот COMMIT уходит в базу. Закладка в Kafka коммитится отдельно и всё ещё стоит на 1.
  - crash: billing
    say:
      en: The power fails at the same moment as last time.
      ru: Питание отключается в тот же момент, что и в прошлый раз.
  - restart: billing
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
    say:
      en: Boris's order is redelivered. An inbox does not prevent that.
      ru: Заказ Бориса приходит снова. От этого inbox не защищает.
  - billing: BEGIN
  - billing: { do: mark }
    expect: { rows: [] }
    ask:
      question:
        en: >-
          order-2 is already in inbox. billing inserts it again, with the words ON CONFLICT DO NOTHING. What does the
          database do?
        ru: >-
          order-2 уже есть в inbox. billing вставляет его ещё раз, со словами ON CONFLICT DO NOTHING. Что сделает
          база?
      answers:
        - { en: It adds a second row, ru: Добавит вторую строку }
        - { en: It adds nothing and returns no row, ru: Ничего не добавит и не вернёт ни одной строки }
        - { en: It answers with an error, ru: Ответит ошибкой }
      right: 2
      because:
        en: The primary key rejects a second row, and DO NOTHING turns the error into an empty result.
        ru: Вторую строку не пускает первичный ключ, а DO NOTHING заменяет ошибку пустым ответом.
  - billing: { do: charge }
    say:
      en: No row was added, so the order is a duplicate. billing skips the payment.
      ru: Строка не добавилась. Значит, это дубль. Платёж billing пропускает.
  - billing: COMMIT
  - billing: { do: bookmark }
    say:
      en: billing commits the offset after a duplicate too. Boris paid only once.
      ru: После дубля offset тоже нужно закоммитить. Борис заплатил один раз.
  - say:
      en: >-
        Every inbox works like this: insert the marker, do the work only if the marker is new, and commit both in one
        transaction. The offset is committed last.
      ru: >-
        Так устроен любой inbox: вставить маркер, выполнить работу, только если он новый, и закоммитить всё одной
        транзакцией. Offset коммитится последним.

end:
  tables:
    billing.inbox: [[order-1], [order-2]]
    billing.payments: [[order-1, Anna, 500], [order-2, Boris, 300]]
  offsets:
    billing: { orders: { 0: 2 } }
  log: { orders: { 0: [order-1, order-2] } }
  violates: []
