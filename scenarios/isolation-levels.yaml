id: isolation-levels
title:
  en: One duplicate under three isolation levels
  ru: Один дубль на трёх уровнях изоляции
intro:
  en: >-
    Two instances of billing receive the same order. Each looks for the payment with a SELECT before it charges Boris, and
    a colleague suggests raising the isolation level instead of adding a unique key.
  ru: >-
    Два инстанса billing получили один и тот же заказ. Перед списанием каждый ищет платёж через SELECT, и коллега
    предлагает поднять уровень изоляции вместо того, чтобы добавлять уникальный ключ.
teaches:
  en: >-
    READ COMMITTED and REPEATABLE READ both allow this write skew: each transaction finds no payment and inserts its own.
    SERIALIZABLE aborts one with error 40001, but only if both run at that level, and the consumer must retry the whole
    transaction. A unique key stops the duplicate at every level.
  ru: >-
    READ COMMITTED и REPEATABLE READ допускают эту аномалию (write skew): каждая транзакция не находит платежа и вставляет
    свой. SERIALIZABLE прервёт одну из них с ошибкой 40001, но только если обе работают на этом уровне, а консьюмеру
    придётся повторить транзакцию целиком. Уникальный ключ не пропустит дубль на любом уровне.

databases:
  billing:
    schema: CREATE TABLE payments (event_id text, customer text, amount integer);
    roles: { effect: payments }
topics:
  orders: { partitions: 2 }
events:
  order-2: { topic: orders, value: { event_id: order-2, customer: Boris, amount: 300 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0, 1: 0 } }
actors:
  billing-1:
    database: billing
    group: billing
    partitions: [0]
    listing: &billing |
      BEGIN ISOLATION LEVEL READ COMMITTED
      SELECT amount FROM payments WHERE event_id = :event_id
      if no row
        INSERT INTO payments VALUES (:event_id, :customer, :amount)
      end
      COMMIT
      commit offset
  billing-2:
    database: billing
    group: billing
    partitions: [1]
    listing: *billing
invariants:
  - one-row-per-event
  - no-lost-event
define:
  look:
    sql: SELECT amount FROM payments WHERE event_id = ${order.event}
    as: paid
  charge:
    sql: INSERT INTO payments VALUES (${order.event}, ${order.value.customer}, ${order.value.amount})
    unless: paid
  commit-offsets:
    - billing-1: { commit-offset: "${order.next}" }
    - billing-2: { commit-offset: "${order.next}" }

steps:
  - relay: { produce: { event: order-2, partition: 0 } }
  - relay: { produce: { event: order-2, partition: 1 } }
    say:
      en: The relay sends the order again. The records have no key, so the duplicate lands in another partition.
      ru: relay отправляет заказ повторно. Ключа у записей нет, и дубль попадает в другую партицию.
  - billing-1: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
  - billing-2: { fetch: 1 }
    as: order
    expect: { records: [order-2] }

branches:
  read-committed:
    title: { en: at READ COMMITTED, ru: на уровне READ COMMITTED }
    steps:
      - billing-1: BEGIN ISOLATION LEVEL READ COMMITTED
        say:
          en: This is the default level. Each statement sees the rows that were committed before it began.
          ru: Это уровень по умолчанию. Каждый запрос видит строки, закоммиченные до его начала.
      - billing-1: { do: look }
        expect: { rows: [] }
      - billing-1: { do: charge }
      - billing-2: BEGIN ISOLATION LEVEL READ COMMITTED
      - billing-2: { do: look }
        expect: { rows: [] }
        ask:
          question:
            en: billing-1 has inserted the payment, but has not committed. What does the SELECT of billing-2 do?
            ru: billing-1 вставил платёж, но ещё не сделал COMMIT. Что сделает SELECT у billing-2?
          answers:
            - { en: It returns the payment, ru: Вернёт платёж }
            - { en: It waits for billing-1, ru: Будет ждать billing-1 }
            - { en: It returns no rows, ru: Не вернёт ни одной строки }
          right: 3
          because:
            en: PostgreSQL never shows another transaction's uncommitted rows, and a plain SELECT does not wait for them.
            ru: Чужих незакоммиченных строк PostgreSQL не показывает ни на одном уровне, и обычный SELECT их не ждёт.
      - billing-1: COMMIT
      - billing-2: { do: charge }
      - billing-2: COMMIT
      - do: commit-offsets
    end:
      tables:
        billing.payments: [[order-2, Boris, 300], [order-2, Boris, 300]]
      offsets:
        billing: { orders: { 0: 1, 1: 1 } }
      log: { orders: { 0: [order-2], 1: [order-2] } }
      violates: [one-row-per-event]
  repeatable-read:
    title: { en: at REPEATABLE READ, ru: на уровне REPEATABLE READ }
    actors:
      billing-1:
        listing: &repeatable-read |
          BEGIN ISOLATION LEVEL REPEATABLE READ
          SELECT amount FROM payments WHERE event_id = :event_id
          if no row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset
      billing-2:
        listing: *repeatable-read
    steps:
      - billing-1: BEGIN ISOLATION LEVEL REPEATABLE READ
        say:
          en: Now the whole transaction reads from one snapshot, which its first query takes.
          ru: Теперь вся транзакция читает из одного снапшота, который создаётся при первом запросе.
      - billing-1: { do: look }
        expect: { rows: [] }
      - billing-1: { do: charge }
      - billing-2: BEGIN ISOLATION LEVEL REPEATABLE READ
      - billing-2: { do: look }
        expect: { rows: [] }
      - billing-1: COMMIT
      - billing-2: { do: charge }
        expect: { count: 1 }
        ask:
          question:
            en: billing-1 committed a payment after billing-2 took its snapshot. What happens to the INSERT of billing-2?
            ru: billing-1 закоммитил платёж уже после того, как billing-2 взял снапшот. Что будет с INSERT у billing-2?
          answers:
            - { en: It adds a second payment, ru: Добавит второй платёж }
            - { en: "It fails, because the snapshot is out of date", ru: "Упадёт: снапшот устарел" }
            - { en: It inserts nothing, ru: Ничего не вставит }
          right: 1
          because:
            en: This level detects a conflict only if both transactions write the same row. Here each inserts its own.
            ru: Этот уровень замечает конфликт, только когда обе транзакции пишут одну строку. Здесь каждая вставляет свою.
      - billing-2: COMMIT
      - do: commit-offsets
    end:
      tables:
        billing.payments: [[order-2, Boris, 300], [order-2, Boris, 300]]
      offsets:
        billing: { orders: { 0: 1, 1: 1 } }
      log: { orders: { 0: [order-2], 1: [order-2] } }
      violates: [one-row-per-event]
  serializable:
    title: { en: at SERIALIZABLE, ru: на уровне SERIALIZABLE }
    actors:
      billing-1:
        listing: &serializable |
          BEGIN ISOLATION LEVEL SERIALIZABLE
          SELECT amount FROM payments WHERE event_id = :event_id
          if no row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset
      billing-2:
        listing: *serializable
    steps:
      - billing-1: BEGIN ISOLATION LEVEL SERIALIZABLE
        say:
          en: The same snapshot, but PostgreSQL also tracks what each transaction has read.
          ru: Снапшот тот же, но PostgreSQL ещё и запоминает, что прочитала каждая транзакция.
      - billing-1: { do: look }
        expect: { rows: [] }
      - billing-1: { do: charge }
      - billing-2: BEGIN ISOLATION LEVEL SERIALIZABLE
      - billing-2: { do: look }
        expect: { rows: [] }
      - billing-1: COMMIT
      - billing-2: { do: charge }
        expect: { error: "40001" }
        ask:
          question:
            en: Both found no payment, and billing-1 has committed its own. What happens to the INSERT of billing-2 now?
            ru: Оба не нашли платежа, и billing-1 уже закоммитил свой. Что теперь будет с INSERT у billing-2?
          answers:
            - { en: It adds a second payment, ru: Добавит второй платёж }
            - { en: It fails and aborts the transaction, ru: Упадёт и прервёт транзакцию }
            - { en: PostgreSQL reruns the transaction by itself, ru: PostgreSQL сам повторит транзакцию }
          right: 2
          because:
            en: If they had run one after the other, the second would have found the payment.
            ru: Если бы транзакции шли по очереди, вторая нашла бы платёж.
      - billing-2: ROLLBACK
      - billing-2: BEGIN ISOLATION LEVEL SERIALIZABLE
        say:
          en: The consumer retries the whole transaction, including the SELECT.
          ru: Консьюмер повторяет транзакцию целиком, вместе с SELECT.
      - billing-2: { do: look }
        expect: { rows: [[300]] }
      - billing-2: { do: charge }
      - billing-2: COMMIT
      - do: commit-offsets
    end:
      tables:
        billing.payments: [[order-2, Boris, 300]]
      offsets:
        billing: { orders: { 0: 1, 1: 1 } }
      log: { orders: { 0: [order-2], 1: [order-2] } }
      violates: []
