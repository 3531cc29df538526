id: reserved-twice
title:
  en: A crash or a race while reserving stock
  ru: Резерв товара при падении и при гонке
intro:
  en: >-
    A customer orders product-7. If the warehouse reserves too much, the shop cannot sell the excess; if too little, the
    customer may get nothing.
  ru: >-
    Покупатель заказал product-7. Зарезервирует склад лишнее — товар зависнет, не зарезервирует — покупателю может не
    хватить.
teaches:
  en: >-
    With the reservation and the marker in separate transactions, a crash between them leaves the order reserved twice
    or not at all. Even in one transaction, SELECT then INSERT is a check-then-act race: processed_events also needs a
    primary key.
  ru: >-
    Если резерв и маркер коммитить отдельно, падение между коммитами удвоит резерв или оставит заказ без него. Но и в
    одной транзакции SELECT перед INSERT — это гонка check-then-act: в processed_events нужен ещё первичный ключ.

databases:
  effect: { schema: inventory, rows: { inventory: [[product-7, 0]] } }
  mark: { schema: inventory, rows: { inventory: [[product-7, 0]] } }
  keyed: { schema: inventory, rows: { inventory: [[product-7, 0]] } }
  # The variant select-then-insert-no-key creates this schema without the primary key.
  keyless: { schema: inventory, rows: { inventory: [[product-7, 0]] } }
topics:
  orders.v1: { partitions: 1 }
events:
  event-order-42:
    topic: orders.v1
    key: order-42
    value: { event_id: event-order-42, order_id: order-42, product_id: product-7, quantity: 2 }
groups:
  reserve-first: { topic: orders.v1, reset: earliest, committed: { 0: 0 } }
  mark-first: { topic: orders.v1, reset: earliest, committed: { 0: 0 } }
  with-key: { topic: orders.v1, reset: earliest, committed: { 0: 0 } }
  without-key: { topic: orders.v1, reset: earliest, committed: { 0: 0 } }
processes:
  reserve-first: { program: inventory, variant: reserve-then-mark, group: reserve-first, database: effect }
  mark-first: { program: inventory, variant: mark-then-reserve, group: mark-first, database: mark }
  with-key-1:
    {
      program: inventory,
      variant: select-then-insert,
      group: with-key,
      database: keyed,
      subscribe: true,
      on-unknown: seek-back,
    }
  with-key-2:
    {
      program: inventory,
      variant: select-then-insert,
      group: with-key,
      database: keyed,
      subscribe: true,
      on-unknown: seek-back,
    }
  without-key-1:
    { program: inventory, variant: select-then-insert-no-key, group: without-key, database: keyless, subscribe: true }
  without-key-2:
    { program: inventory, variant: select-then-insert-no-key, group: without-key, database: keyless, subscribe: true }

steps:
  - publisher: { produce: event-order-42 }
    say:
      en: >-
        The order is for 2 items. Each branch runs a different version of the service, with its own database and nothing
        reserved yet.
      ru: В заказе 2 штуки. В каждой ветке своя версия сервиса и своя база с нулевым резервом.

branches:
  effect-then-mark:
    title: { en: "two commits, reservation first", ru: "два коммита, сначала резерв" }
    invariants:
      - contiguous-checkpoint
      - name: reserved-as-ordered
        database: effect
        sql: SELECT product_id, reserved FROM inventory WHERE reserved <> 2
        message:
          en: The reserved quantity differs from the 2 items ordered.
          ru: Резерв не сходится с заказом на 2 штуки.
    steps:
      - run: reserve-first
        fault: { commit: crash-after }
        expect: { tables: { effect.inventory: [[product-7, 2]], effect.processed_events: [] } }
        say:
          en: This version commits the reservation first and the marker separately.
          ru: Эта версия сначала коммитит резерв, а маркер пишет второй транзакцией.
      - restart: reserve-first
      - run: reserve-first
        expect: { outcome: applied }
        ask:
          question:
            en: >-
              The order for 2 items comes again. The service checks processed_events before it reserves. How many items
              end up reserved?
            ru: Заказ на 2 штуки приходит снова. Перед резервом сервис проверяет processed_events. Каким станет резерв?
          answers:
            - { en: "Two: the service skips the duplicate", ru: "Две штуки: сервис пропустит дубль" }
            - en: "Four: the service reserves the order again"
              ru: "Четыре штуки: сервис зарезервирует заказ ещё раз"
            - { en: "Two: the service only adds the missing marker", ru: "Две штуки: сервис только допишет маркер" }
          right: 2
          because:
            en: The crash left a reservation without a marker, so the event looks new.
            ru: После падения резерв есть, а маркера нет, и событие выглядит новым.
    end:
      tables:
        mark.processed_events: []
        mark.inventory: [[product-7, 0]]
        keyed.processed_events: []
        keyed.inventory: [[product-7, 0]]
        keyless.processed_events: []
        keyless.inventory: [[product-7, 0]]
        effect.processed_events: [[event-order-42, "2026-10-03 09:00:00+00"]]
        effect.inventory: [[product-7, 4]]
      offsets:
        reserve-first: { orders.v1: { 0: 1 } }
        mark-first: { orders.v1: { 0: 0 } }
        with-key: { orders.v1: { 0: 0 } }
        without-key: { orders.v1: { 0: 0 } }
      log: { orders.v1: { 0: [event-order-42] } }
      violates: [reserved-as-ordered]
  mark-then-effect:
    title: { en: "two commits, marker first", ru: "два коммита, сначала маркер" }
    invariants:
      - contiguous-checkpoint
      - name: reserved-as-ordered
        database: mark
        sql: SELECT product_id, reserved FROM inventory WHERE reserved <> 2
        message:
          en: The reserved quantity differs from the 2 items ordered.
          ru: Резерв не сходится с заказом на 2 штуки.
    steps:
      - run: mark-first
        fault: { commit: crash-after }
        expect:
          tables:
            mark.inventory: [[product-7, 0]]
            mark.processed_events: [[event-order-42, "2026-10-03 09:00:00+00"]]
        say:
          en: This version commits the marker first and the reservation separately.
          ru: Эта версия сначала коммитит маркер, а резерв делает второй транзакцией.
      - restart: mark-first
      - run: mark-first
        expect: { outcome: already-applied }
        ask:
          question:
            en: Nothing is reserved yet, and the order comes again. What will the service do?
            ru: Резерва ещё нет, заказ приходит снова. Что сделает сервис?
          answers:
            - { en: Skip the order and commit the offset, ru: Пропустит заказ и закоммитит offset }
            - { en: Make the missing reservation and commit the offset, ru: Доделает резерв и закоммитит offset }
            - { en: Fail on the primary key and retry, ru: Упадёт на первичном ключе и пойдёт в retry }
          right: 1
          because:
            en: The marker says that the event is handled, so no redelivery will ever reserve this order.
            ru: Судя по маркеру, событие обработано, поэтому никакая повторная доставка резерв уже не создаст.
    end:
      tables:
        effect.processed_events: []
        effect.inventory: [[product-7, 0]]
        keyed.processed_events: []
        keyed.inventory: [[product-7, 0]]
        keyless.processed_events: []
        keyless.inventory: [[product-7, 0]]
        mark.processed_events: [[event-order-42, "2026-10-03 09:00:00+00"]]
        mark.inventory: [[product-7, 0]]
      offsets:
        mark-first: { orders.v1: { 0: 1 } }
        reserve-first: { orders.v1: { 0: 0 } }
        with-key: { orders.v1: { 0: 0 } }
        without-key: { orders.v1: { 0: 0 } }
      log: { orders.v1: { 0: [event-order-42] } }
      violates: [reserved-as-ordered]
  race-without-key:
    title: { en: "race, no primary key", ru: гонка без первичного ключа }
    invariants:
      - contiguous-checkpoint
      - name: reserved-as-ordered
        database: keyless
        sql: SELECT product_id, reserved FROM inventory WHERE reserved <> 2
        message:
          en: The reserved quantity differs from the 2 items ordered.
          ru: Резерв не сходится с заказом на 2 штуки.
    steps:
      - advance: 6s
        expect:
          assignment:
            with-key: { with-key-1: [0], with-key-2: [] }
            without-key: { without-key-1: [0], without-key-2: [] }
      - run: { process: without-key-1, until: mark }
        say:
          en: >-
            This version uses one transaction, but processed_events has no key. The consumer hangs between its SELECT and
            its INSERT.
          ru: Здесь транзакция одна, но в processed_events нет ключа. Консьюмер зависает между SELECT и INSERT.
      - advance: 5m
        expect: { assignment: { without-key: { without-key-2: [0] } } }
      - run: { process: without-key-2, until: mark }
        say:
          en: Both have now read an empty table, so both treat the event as new.
          ru: Оба увидели пустую таблицу, и оба считают событие новым.
      - run: { process: without-key-1, until: commit }
      - run: without-key-2
        expect: { blocked: without-key-1, outcome: applied }
        say:
          en: The marker is inserted, but the first consumer holds the stock row lock.
          ru: Маркер вставлен без конфликта, а вот строку товара держит первый консьюмер.
      - run: without-key-1
        expect: { outcome: applied, resumed: [without-key-2] }
        ask:
          question:
            en: >-
              The second consumer waits to run reserved = reserved + 2 in READ COMMITTED. The first one commits. How many
              items end up reserved?
            ru: >-
              Второй консьюмер ждёт на UPDATE с reserved = reserved + 2, уровень изоляции — READ COMMITTED. Первый делает
              commit. Каким станет резерв?
          answers:
            - en: "Two: the second UPDATE fails on the changed row"
              ru: "Две штуки: второй UPDATE упадёт на изменённой строке"
            - en: "Two: the second UPDATE adds to the old value"
              ru: "Две штуки: второй UPDATE прибавит к старому значению"
            - en: "Four: the second UPDATE adds to the new value"
              ru: "Четыре штуки: второй UPDATE прибавит к новому значению"
          right: 3
          because:
            en: The row lock only serializes the updates. The SELECT is not repeated.
            ru: Блокировка строки лишь ставит UPDATE в очередь. SELECT заново не выполняется.
    end:
      tables:
        effect.processed_events: []
        effect.inventory: [[product-7, 0]]
        mark.processed_events: []
        mark.inventory: [[product-7, 0]]
        keyed.processed_events: []
        keyed.inventory: [[product-7, 0]]
        keyless.processed_events:
          - [event-order-42, "2026-10-03 09:00:06+00"]
          - [event-order-42, "2026-10-03 09:05:06+00"]
        keyless.inventory: [[product-7, 4]]
      offsets:
        without-key: { orders.v1: { 0: 1 } }
        reserve-first: { orders.v1: { 0: 0 } }
        mark-first: { orders.v1: { 0: 0 } }
        with-key: { orders.v1: { 0: 0 } }
      log: { orders.v1: { 0: [event-order-42] } }
      violates: [reserved-as-ordered]
  race-with-key:
    title: { en: "race, with a primary key", ru: гонка с первичным ключом }
    invariants:
      - contiguous-checkpoint
      - name: reserved-as-ordered
        database: keyed
        sql: SELECT product_id, reserved FROM inventory WHERE reserved <> 2
        message:
          en: The reserved quantity differs from the 2 items ordered.
          ru: Резерв не сходится с заказом на 2 штуки.
    steps:
      - advance: 6s
        expect:
          assignment:
            with-key: { with-key-1: [0], with-key-2: [] }
            without-key: { without-key-1: [0], without-key-2: [] }
      - run: { process: with-key-1, until: mark }
        say:
          en: >-
            This version uses one transaction, and event_id is the primary key. The consumer hangs between its SELECT and
            its INSERT.
          ru: Здесь транзакция одна, а event_id — первичный ключ. Консьюмер зависает между SELECT и INSERT.
      - advance: 5m
        expect: { assignment: { with-key: { with-key-2: [0] } } }
      - run: { process: with-key-2, until: mark }
        say:
          en: Both have now read an empty table, so both treat the event as new.
          ru: Оба увидели пустую таблицу, и оба считают событие новым.
      - run: { process: with-key-1, until: commit }
      - run: with-key-2
        expect: { blocked: with-key-1, outcome: unknown, error: "23505", constraint: processed_events_pkey }
        say:
          en: The key is already in the index, but the first consumer may still roll back.
          ru: Ключ уже в индексе, но первый консьюмер ещё может откатиться.
      - run: with-key-1
        expect:
          outcome: applied
          resumed: [with-key-2]
          tables: { keyed.inventory: [[product-7, 2]] }
          offsets: { with-key: { orders.v1: { 0: 0 } } }
        ask:
          question:
            en: The first consumer commits. The second waits in a plain INSERT, without ON CONFLICT. How does that INSERT end?
            ru: Первый консьюмер делает commit. Второй ждёт на обычном INSERT, без ON CONFLICT. Чем закончится этот INSERT?
          answers:
            - en: "It inserts a row, because the SELECT found none"
              ru: "Вставит строку: SELECT ведь ничего не нашёл"
            - { en: "It fails, and the second consumer rolls back", ru: "Упадёт, и второй консьюмер сделает rollback" }
            - en: "It inserts nothing, and the transaction continues"
              ru: "Ничего не вставит, и транзакция продолжится"
          right: 2
          because:
            en: >-
              The primary key catches the duplicate that the SELECT missed. The offset stays at 0: the first consumer is
              out of the group and cannot commit it.
            ru: >-
              SELECT дубля не заметил, но сработал первичный ключ. Offset остаётся прежним: первый консьюмер уже не в
              группе и закоммитить его не может.
      - run: with-key-2
        expect: { outcome: already-applied }
        say:
          en: The marker is committed now, so the retry sees it.
          ru: Маркер уже закоммичен, поэтому при ретрае SELECT его находит.
    end:
      tables:
        effect.processed_events: []
        effect.inventory: [[product-7, 0]]
        mark.processed_events: []
        mark.inventory: [[product-7, 0]]
        keyless.processed_events: []
        keyless.inventory: [[product-7, 0]]
        keyed.processed_events: [[event-order-42, "2026-10-03 09:00:06+00"]]
        keyed.inventory: [[product-7, 2]]
      offsets:
        with-key: { orders.v1: { 0: 1 } }
        reserve-first: { orders.v1: { 0: 0 } }
        mark-first: { orders.v1: { 0: 0 } }
        without-key: { orders.v1: { 0: 0 } }
      log: { orders.v1: { 0: [event-order-42] } }
      violates: []

# Six programs run at once here, which is too many for the searches of the conditions.
survives: []
