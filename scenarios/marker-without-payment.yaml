id: marker-without-payment
title:
  en: A marker without a payment
  ru: Маркер есть, платежа нет
teaches:
  en: >-
    If the marker is committed before the payment, a crash in between leaves the order unpaid forever. If it is
    committed after the payment, a crash makes Boris pay twice. So one transaction must store both: this is the
    transactional inbox pattern. The next lesson shows what happens when the reply to COMMIT is lost.
  ru: >-
    Если закоммитить маркер раньше платежа, после падения заказ так и останется неоплаченным. Если позже — Борис
    заплатит дважды. Поэтому их сохраняют одной транзакцией: это паттерн transactional inbox. В следующем уроке
    посмотрим, что будет, если потеряется ответ на COMMIT.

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
      COMMIT
      if row
        INSERT INTO payments VALUES (:event_id, :customer, :amount)
      end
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
        Back to the shop. At the support desk, one COMMIT stored both the marker and the data. Does that matter? Today
        billing commits the marker first, and makes the payment afterwards.
      ru: >-
        Вернёмся в магазин. В службе поддержки маркер и данные сохранял один COMMIT. Так ли это важно? Сегодня billing
        сначала коммитит маркер, а платёж проводит потом.
  - shop: { produce: order-2 }
    say:
      en: As before, Anna has paid, and Boris orders.
      ru: Как и раньше, Анна уже заплатила, а Борис делает заказ.
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
  - billing: BEGIN
  - billing: { do: mark }
    expect: { rows: [[order-2]] }
  - billing: COMMIT
    say:
      en: The marker is now committed. The payment comes next.
      ru: Маркер закоммичен. На очереди платёж.
  - billing: { do: charge }
    fault: crash-before
    say:
      en: The power fails just before the payment.
      ru: Перед самым платежом отключается питание.
  - restart: billing
  - billing: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
    say:
      en: The bookmark has not moved, so Kafka redelivers the order.
      ru: Закладка не сдвинулась, и Kafka доставляет заказ повторно.
  - billing: BEGIN
  - billing: { do: mark }
    expect: { rows: [] }
    ask:
      question:
        en: Boris has not paid, and billing has his order again. What will billing do with it?
        ru: Борис не заплатил, и его заказ снова у billing. Что billing с ним сделает?
      answers:
        - { en: "Charge Boris, since there is no payment", ru: "Спишет деньги: платежа ведь нет" }
        - { en: Stop with an error, ru: Остановится с ошибкой }
        - { en: Skip it as a repeat, ru: Пропустит как повтор }
      right: 3
      because:
        en: billing looks only at the inbox, and the marker is there.
        ru: billing смотрит только в inbox, а маркер там есть.
  - billing: COMMIT
  - billing: { do: charge }
    say:
      en: The marker is not new, so billing skips the payment.
      ru: Маркер не новый, поэтому платёж billing пропускает.
  - billing: { do: bookmark }
    say:
      en: The bookmark moves past the order. Boris will never pay, and no program saw an error.
      ru: Закладка уходит дальше. Борис уже никогда не заплатит, и ни одна программа не увидела ошибки.
  - say:
      en: >-
        If the transaction had still been open at the crash, the database would have discarded the marker. That is
        called a rollback. The order would then have looked new.
      ru: >-
        Если бы в момент падения транзакция ещё была открыта, база выбросила бы маркер. Это называется откатом
        (rollback). Тогда заказ выглядел бы новым.

end:
  tables:
    billing.inbox: [[order-1], [order-2]]
    billing.payments: [[order-1, Anna, 500]]
  offsets:
    billing: { orders: { 0: 2 } }
  log: { orders: { 0: [order-1, order-2] } }
  violates: [no-lost-event]
