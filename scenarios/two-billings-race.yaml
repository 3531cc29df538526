id: two-billings-race
title:
  en: Two consumers race for one order
  ru: Гонка двух консьюмеров за один заказ
teaches:
  en: >-
    Both consumers checked the inbox before either had committed, so both charged Boris. This is a check-then-act race,
    and it needs no crash. A SELECT does not block another INSERT, even in a transaction. A primary key does: the second
    INSERT waits for the first transaction, and then finds that the id exists.
  ru: >-
    Оба консьюмера проверили inbox до чужого COMMIT, и оба списали деньги. Это гонка check-then-act, она возможна и без
    падений. SELECT не мешает чужому INSERT даже в транзакции. Защищает первичный ключ: второй INSERT дождётся конца
    первой транзакции и увидит, что id уже есть.

databases:
  billing:
    schema: |
      CREATE TABLE inbox (event_id text);
      CREATE TABLE payments (event_id text, customer text, amount integer);
    roles: { marker: inbox, effect: payments }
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
    listing: &check-first |
      BEGIN
      SELECT 1 FROM inbox WHERE event_id = :event_id
      if no row
        INSERT INTO inbox VALUES (:event_id)
        INSERT INTO payments VALUES (:event_id, :customer, :amount)
      end
      COMMIT
      commit offset
  billing-2:
    database: billing
    group: billing
    partitions: [1]
    listing: *check-first
invariants:
  - one-row-per-event
  - no-lost-event
define:
  look:
    sql: SELECT 1 FROM inbox WHERE event_id = ${order.event}
    as: old_marker
  mark:
    sql: INSERT INTO inbox VALUES (${order.event})
    unless: old_marker
  charge:
    sql: INSERT INTO payments VALUES (${order.event}, ${order.value.customer}, ${order.value.amount})
    unless: old_marker
  mark-once:
    sql: INSERT INTO inbox VALUES (${order.event}) ON CONFLICT DO NOTHING RETURNING event_id
    as: new_marker
  charge-once:
    sql: INSERT INTO payments VALUES (${order.event}, ${order.value.customer}, ${order.value.amount})
    each: new_marker
  bookmark: { commit-offset: "${order.next}" }

steps:
  - relay: { produce: { event: order-2, partition: 0 } }
    say:
      en: >-
        The shop has grown. The topic now has two partitions, each with its own bookmark and its own instance of
        billing. Consumers that share a topic like this are called a consumer group.
      ru: >-
        Магазин вырос. В топике теперь две партиции, у каждой своя закладка, и каждую читает свой инстанс billing.
        Консьюмеры, которые так делят топик, называются группой (consumer group).
  - relay: { produce: { event: order-2, partition: 1 } }
    say:
      en: >-
        The relay sends Boris's order twice again. Records with the same key share a partition, but these have no key,
        so the producer may pick any partition.
      ru: >-
        relay снова шлёт заказ Бориса дважды. Записи с одним ключом идут в одну партицию, но у этих ключа нет, и
        продюсер выбирает любую.
  - billing-1: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
  - billing-2: { fetch: 1 }
    as: order
    expect: { records: [order-2] }
    say:
      en: Both consumers now hold the same order. They share one database.
      ru: Теперь один и тот же заказ у обоих консьюмеров. База у них общая.
  - billing-1: BEGIN

branches:
  # Stored links refer to this run as "main".
  main:
    title: { en: a SELECT checks the inbox, ru: проверка через SELECT }
    steps:
      - billing-1: { do: look }
        expect: { rows: [] }
        say:
          en: >-
            In this version of billing, inbox has no primary key. A SELECT looks for the marker instead. It finds none, so
            the order is new.
          ru: >-
            В этой версии billing у inbox нет первичного ключа. Вместо него маркер ищет SELECT. Маркера нет, значит, заказ
            новый.
      - billing-1: { do: mark }
      - billing-1: { do: charge }
      - billing-2: BEGIN
      - billing-2: { do: look }
        expect: { rows: [] }
        ask:
          question:
            en: >-
              billing-1 has inserted the marker, but has not sent COMMIT yet. billing-2 looks for that marker. What
              happens?
            ru: billing-1 вставил маркер, но ещё не отправил COMMIT. billing-2 ищет этот маркер. Что произойдёт?
          answers:
            - { en: It finds the marker and skips the order, ru: Найдёт маркер и пропустит заказ }
            - { en: It finds nothing and takes the order for new, ru: Ничего не найдёт и сочтёт заказ новым }
            - { en: It waits for billing-1, ru: Будет ждать billing-1 }
          right: 2
          because:
            en: Until COMMIT, a row is visible only to the transaction that wrote it.
            ru: До COMMIT строку видит только та транзакция, которая её записала.
      - billing-1: COMMIT
        say:
          en: Now the marker is visible, but billing-2 has already run its check.
          ru: Теперь маркер виден, но billing-2 уже всё проверил.
      - billing-2: { do: mark }
        say:
          en: Without a primary key, nothing stops a second marker.
          ru: Без первичного ключа второму маркеру ничто не мешает.
      - billing-2: { do: charge }
      - billing-2: COMMIT
        say:
          en: Boris pays twice. When the result depends on which program is faster, that is called a race condition.
          ru: Борис платит дважды. Когда результат зависит от того, какая программа успеет раньше, это называют гонкой.
      - billing-1: { do: bookmark }
      - billing-2: { do: bookmark }
    end:
      tables:
        billing.inbox: [[order-2], [order-2]]
        billing.payments: [[order-2, Boris, 300], [order-2, Boris, 300]]
      offsets:
        billing: { orders: { 0: 1, 1: 1 } }
      log: { orders: { 0: [order-2], 1: [order-2] } }
      violates: [one-row-per-event]
  fix:
    title: { en: fixed with a primary key, ru: чиним первичным ключом }
    always-shown: true
    actors:
      billing-1: &insert-first
        listing: |
          BEGIN
          INSERT INTO inbox VALUES (:event_id)
            ON CONFLICT DO NOTHING RETURNING event_id
          if row
            INSERT INTO payments VALUES (:event_id, :customer, :amount)
          end
          COMMIT
          commit offset
      billing-2: *insert-first
    databases:
      billing:
        schema: |
          CREATE TABLE inbox (event_id text PRIMARY KEY);
          CREATE TABLE payments (event_id text, customer text, amount integer);
    steps:
      - billing-1: { do: mark-once }
        expect: { count: 1 }
        say:
          en: The same race, but event_id is now the primary key of inbox, and billing inserts the marker without a SELECT.
          ru: Та же гонка, но теперь у inbox есть первичный ключ по event_id, и billing вставляет маркер сразу, без SELECT.
      - billing-1: { do: charge-once }
      - billing-2: BEGIN
      - billing-2: { do: mark-once }
        expect: { blocked: billing-1, count: 0 }
        ask:
          question:
            en: billing-1 has not sent COMMIT yet. billing-2 inserts the same marker. What happens this time?
            ru: billing-1 ещё не отправил COMMIT. billing-2 вставляет тот же маркер. Что будет на этот раз?
          answers:
            - { en: It adds a second marker, ru: Добавит второй маркер }
            - { en: It skips the order at once, ru: Сразу пропустит заказ }
            - { en: It waits for billing-1, ru: Будет ждать billing-1 }
          right: 3
          because:
            en: billing-1 may still roll back, so PostgreSQL does not know yet whether the id is taken.
            ru: Тот ещё может откатиться, поэтому PostgreSQL пока не знает, занят ли этот id.
      - billing-1: COMMIT
        expect: { resumed: { billing-2: 0 } }
      - billing-2: { do: charge-once }
        say:
          en: The INSERT of the marker returned no row, so billing-2 skips the charge. Boris pays once.
          ru: INSERT маркера не вернул строку, поэтому billing-2 деньги не списывает. Борис платит один раз.
      - billing-2: COMMIT
      - billing-1: { do: bookmark }
      - billing-2: { do: bookmark }
    end:
      tables:
        billing.inbox: [[order-2]]
        billing.payments: [[order-2, Boris, 300]]
      offsets:
        billing: { orders: { 0: 1, 1: 1 } }
      log: { orders: { 0: [order-2], 1: [order-2] } }
      violates: []
