id: lesson-processed-events
title:
  en: Reserved once, however often it is delivered
  ru: Зарезервировано один раз, сколько бы раз ни доставили
teaches:
  en: Delivery at least once is a guarantee, not a fault. The processed event_id and the change of the stock belong into one transaction; then every further delivery finds the event and changes nothing.
  ru: Доставка at-least-once — гарантия, а не сбой. Отметка об event_id и изменение запаса должны быть в одной транзакции, и тогда каждая следующая доставка находит событие и ничего не меняет.

databases:
  inventory:
    schema: inventory
    rows:
      inventory: [[product-7, 0]]
topics:
  orders.v1: { partitions: 1 }
events:
  event-order-42:
    topic: orders.v1
    key: order-42
    value: { event_id: event-order-42, order_id: order-42, product_id: product-7, quantity: 2 }
  event-order-43:
    topic: orders.v1
    key: order-43
    value: { event_id: event-order-43, order_id: order-43, product_id: product-7, quantity: 3 }
groups:
  inventory: { topic: orders.v1, reset: earliest, committed: { 0: 0 } }
processes:
  inventory: { program: inventory, variant: processed-events, group: inventory, database: inventory }
invariants:
  - name: reserved-as-ordered
    database: inventory
    sql: SELECT product_id, reserved FROM inventory WHERE reserved <> 5
    message:
      en: Five pieces were ordered, and another number is reserved.
      ru: Заказано пять штук, а в резерве другое число.
  - contiguous-checkpoint
  - drained

steps:
  - publisher: { produce: event-order-42 }
    say:
      en: Order 42 takes two pieces of product-7.
      ru: Заказ 42 — две штуки product-7.
  - run: inventory
    fault: { commit: crash-after }
    ask:
      en: PostgreSQL commits, and the service dies before it sees the answer. The record will come again. How many pieces will be reserved in the end?
      ru: PostgreSQL делает commit, а сервис падает, не увидев ответа. Запись придёт снова. Сколько штук окажется в резерве?
    say:
      en: The transaction is committed, the offset is not.
      ru: Транзакция закоммичена, offset — нет.
  - check:
      tables:
        inventory.processed_events: [[event-order-42, "2026-10-03 09:00:00+00"]]
        inventory.inventory: [[product-7, "2"]]
      offsets: { inventory: { orders.v1: { 0: 0 } } }
  - restart: inventory
  - run: inventory
    expect: { outcome: already-applied, offsets: { inventory: { orders.v1: { 0: 1 } } } }
    say:
      en: "The event is there, and so is its effect: they came in one transaction. Nothing is added."
      ru: "Событие на месте, и его результат тоже: они записаны одной транзакцией. Ничего не прибавляется."
  - publisher: { produce: event-order-42 }
    say:
      en: The relay has published the same event a second time.
      ru: Relay опубликовал то же событие второй раз.
  - publisher: { produce: event-order-43 }
  - run: { process: inventory, until: idle }
    ask:
      en: Two records wait, a copy of order 42 and order 43 with three pieces. What is reserved after them?
      ru: Ждут две записи — копия заказа 42 и заказ 43 на три штуки. Сколько будет в резерве после них?
    say:
      en: The copy changes nothing, order 43 adds three.
      ru: Копия ничего не меняет, заказ 43 добавляет три.

end:
  tables:
    inventory.processed_events:
      - [event-order-42, "2026-10-03 09:00:00+00"]
      - [event-order-43, "2026-10-03 09:00:00+00"]
    inventory.inventory: [[product-7, "5"]]
  offsets:
    inventory: { orders.v1: { 0: 3 } }
  log:
    orders.v1: { 0: [event-order-42, event-order-42, event-order-43] }
  violates:
    processed-events: []
    select-then-insert: []
    select-then-insert-no-key: []
    reserve-then-mark: [reserved-as-ordered]
    mark-then-reserve: [reserved-as-ordered]
    reserve-every-time: [reserved-as-ordered]
