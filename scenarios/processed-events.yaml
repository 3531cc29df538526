id: processed-events
title:
  en: One order reaches the inventory service three times
  ru: Один заказ приходит на склад трижды
intro:
  en: >-
    Two customers order the same product, and the warehouse reserves it for them. Every item that is reserved by mistake
    is one that the shop cannot sell.
  ru: >-
    Два покупателя заказывают один и тот же товар, и склад его резервирует. Всё, что попадёт в резерв по ошибке, магазин
    не сможет продать.
teaches:
  en: >-
    Order 42 arrived three times and was reserved once. Duplicates are normal with at-least-once delivery. An idempotent
    consumer makes them harmless: it stores the event_id and updates the stock in one transaction.
  ru: >-
    Заказ 42 пришёл трижды, а зарезервирован один раз. При at-least-once дубли — норма. Идемпотентному консьюмеру они не
    страшны: event_id и резерв пишутся в одной транзакции.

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
      en: The reserved quantity differs from the 5 items ordered.
      ru: Резерв не сходится с заказами, в которых всего 5 штук.
  - contiguous-checkpoint
  - drained

steps:
  - publisher: { produce: event-order-42 }
    say:
      en: Order 42 is for 2 items of product-7. Nothing is reserved yet.
      ru: В заказе 42 две штуки product-7. Резерв пока нулевой.
  - run: inventory
    fault: { commit: crash-after }
    ask:
      question:
        en: >-
          The service stores the event_id and reserves the items in one transaction. It crashes after PostgreSQL gets the
          COMMIT, before the reply. What is in the database?
        ru: >-
          Сервис пишет event_id и резерв в одной транзакции. COMMIT доходит до PostgreSQL, но сервис падает, не дождавшись
          ответа. Что останется в базе?
      answers:
        - { en: Both the event_id and the reservation, ru: "И event_id, и резерв" }
        - { en: "Only the event_id, which was written first", ru: "Только event_id: он записан первым" }
        - { en: "Nothing new: the crash rolls both back", ru: "Ничего нового: падение откатит оба изменения" }
      right: 1
      because:
        en: The server commits the whole transaction, even if the client never gets the reply.
        ru: Сервер коммитит транзакцию целиком, даже если клиент не получит ответа.
  - check:
      tables:
        inventory.processed_events: [[event-order-42, "2026-10-03 09:00:00+00"]]
        inventory.inventory: [[product-7, "2"]]
      offsets: { inventory: { orders.v1: { 0: 0 } } }
    say:
      en: The offset has not moved, so the record will be redelivered.
      ru: Offset не сдвинулся, значит, запись придёт снова.
  - restart: inventory
  - run: inventory
    expect: { outcome: already-applied, offsets: { inventory: { orders.v1: { 0: 1 } } } }
    say:
      en: "Skipping is safe: if the marker is committed, so is the reservation."
      ru: "Событие можно пропустить: раз закоммичен маркер, закоммичен и резерв."
  - publisher: { produce: event-order-42 }
    say:
      en: The publisher creates duplicates too, when it sends an event again.
      ru: Дубль может создать и паблишер, если повторит отправку.
  - publisher: { produce: event-order-43 }
    say:
      en: Order 43 is for 3 items of the same product.
      ru: В заказе 43 три штуки того же товара.
  - run: inventory
    expect: { outcome: already-applied }
    say:
      en: The offset is new, but the service recognizes a duplicate by its event_id.
      ru: Offset новый, но дубль сервис узнаёт по event_id.
  - run: inventory
    fault: { commit: crash-before }
    expect:
      tables:
        inventory.processed_events: [[event-order-42, "2026-10-03 09:00:00+00"]]
        inventory.inventory: [[product-7, "2"]]
  - restart: inventory
  - run: { process: inventory, until: idle }
    ask:
      question:
        en: Order 42 has reserved 2 items. Order 43, for 3 items, comes again after the crash. How many items end up reserved?
        ru: Под заказ 42 зарезервировано 2 штуки. Заказ 43 на 3 штуки после падения приходит снова. Каким станет резерв?
      answers:
        - { en: "Eight: both attempts at order 43 count", ru: "Восемь штук: сложатся обе попытки заказа 43" }
        - { en: "Two: tryInbox has already seen order 43", ru: "Две штуки: tryInbox уже видел заказ 43" }
        - { en: "Five: only the second attempt counts", ru: "Пять штук: добавится только вторая попытка" }
      right: 3
      because:
        en: The crash before COMMIT rolled back the marker and the reservation together.
        ru: Падение до COMMIT откатило и маркер, и резерв.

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
