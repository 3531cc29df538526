id: lesson-reserved-twice
title:
  en: Reserved twice, or not at all
  ru: Зарезервировано дважды или ни разу
teaches:
  en: "Split between two transactions, a crash reserves twice or not at all. In one transaction, SELECT and then INSERT is still a race: only the primary key of processed_events stops the second of two consumers."
  ru: "Если разделить работу на две транзакции, падение резервирует дважды или ни разу. И в одной транзакции SELECT, а потом INSERT — всё ещё гонка: второго из двух консюмеров останавливает только первичный ключ processed_events."

databases:
  effect: { schema: inventory, rows: { inventory: [[product-7, 0]] } }
  mark: { schema: inventory, rows: { inventory: [[product-7, 0]] } }
  keyed: { schema: inventory, rows: { inventory: [[product-7, 0]] } }
  # Its processes bring the schema without the primary key.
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
      en: One order of two pieces. Each service below reads the same record into a database of its own.
      ru: Один заказ на две штуки. Каждый из сервисов ниже читает одну и ту же запись в собственную базу.
  - advance: 6s
    expect:
      assignment:
        with-key: { with-key-1: [0], with-key-2: [] }
        without-key: { without-key-1: [0], without-key-2: [] }

branches:
  effect-then-mark:
    title: { en: "first the effect, then the mark", ru: "сначала результат, потом отметка" }
    invariants:
      - contiguous-checkpoint
      - name: reserved-as-ordered
        database: effect
        sql: SELECT product_id, reserved FROM inventory WHERE reserved <> 2
        message:
          en: Two pieces were ordered, and another number is reserved.
          ru: Заказано две штуки, а в резерве другое число.
    steps:
      - run: reserve-first
        fault: { commit: crash-after }
        expect: { tables: { effect.inventory: [[product-7, 2]], effect.processed_events: [] } }
        ask:
          en: The update of the stock is committed by itself, and the service dies before it has written the event_id down. What will the next delivery do?
          ru: Обновление запаса закоммичено отдельно, и сервис падает, не успев записать event_id. Что сделает следующая доставка?
        say:
          en: "The stock has it, processed_events does not."
          ru: "В запасе заказ учтён, в processed_events его нет."
      - restart: reserve-first
      - run: reserve-first
        expect: { outcome: applied }
        say:
          en: The event looks new. It is reserved again, and this time marked.
          ru: Событие выглядит новым. Резерв сделан ещё раз, теперь уже с отметкой.
    end:
      tables:
        mark.processed_events: []
        mark.inventory: [[product-7, 0]]
        keyed.processed_events: []
        keyed.inventory: [[product-7, 0]]
        keyless.processed_events: []
        keyless.inventory: [[product-7, 0]]
        effect.processed_events: [[event-order-42, "2026-10-03 09:00:06+00"]]
        effect.inventory: [[product-7, 4]]
      offsets:
        reserve-first: { orders.v1: { 0: 1 } }
        mark-first: { orders.v1: { 0: 0 } }
        with-key: { orders.v1: { 0: 0 } }
        without-key: { orders.v1: { 0: 0 } }
      log: { orders.v1: { 0: [event-order-42] } }
      violates: [reserved-as-ordered]
  mark-then-effect:
    title: { en: "first the mark, then the effect", ru: "сначала отметка, потом результат" }
    invariants:
      - contiguous-checkpoint
      - name: reserved-as-ordered
        database: mark
        sql: SELECT product_id, reserved FROM inventory WHERE reserved <> 2
        message:
          en: Two pieces were ordered, and another number is reserved.
          ru: Заказано две штуки, а в резерве другое число.
    steps:
      - run: mark-first
        fault: { commit: crash-after }
        expect:
          tables:
            mark.inventory: [[product-7, 0]]
            mark.processed_events: [[event-order-42, "2026-10-03 09:00:06+00"]]
        ask:
          en: Now the event_id is committed first, and the service dies before the update. Is that safer?
          ru: Теперь первым закоммичен event_id, и сервис падает до обновления. Так безопаснее?
      - restart: mark-first
      - run: mark-first
        expect: { outcome: already-applied }
        say:
          en: The next delivery finds the event and passes on. The order is never reserved, and no later delivery will put that right.
          ru: Следующая доставка находит событие и проходит мимо. Заказ так и не зарезервирован, и ни одна поздняя доставка этого не исправит.
    end:
      tables:
        effect.processed_events: []
        effect.inventory: [[product-7, 0]]
        keyed.processed_events: []
        keyed.inventory: [[product-7, 0]]
        keyless.processed_events: []
        keyless.inventory: [[product-7, 0]]
        mark.processed_events: [[event-order-42, "2026-10-03 09:00:06+00"]]
        mark.inventory: [[product-7, 0]]
      offsets:
        mark-first: { orders.v1: { 0: 1 } }
        reserve-first: { orders.v1: { 0: 0 } }
        with-key: { orders.v1: { 0: 0 } }
        without-key: { orders.v1: { 0: 0 } }
      log: { orders.v1: { 0: [event-order-42] } }
      violates: [reserved-as-ordered]
  race-without-key:
    title: { en: "SELECT, then INSERT, and no key", ru: "SELECT, потом INSERT — и без ключа" }
    invariants:
      - contiguous-checkpoint
      - name: reserved-as-ordered
        database: keyless
        sql: SELECT product_id, reserved FROM inventory WHERE reserved <> 2
        message:
          en: Two pieces were ordered, and another number is reserved.
          ru: Заказано две штуки, а в резерве другое число.
    steps:
      - run: { process: without-key-1, until: mark }
        say:
          en: The first consumer begins a transaction and looks for the event. There is none. Before it can insert it, it stalls.
          ru: Первый консюмер открывает транзакцию и ищет событие. Его нет. Вставить его он не успевает и зависает.
      - advance: 5m
        expect: { assignment: { without-key: { without-key-2: [0] } } }
        say:
          en: Five minutes without a poll, and the group gives the partition to the second one.
          ru: Пять минут без poll — и группа отдаёт partition второму.
      - run: { process: without-key-2, until: mark }
        say:
          en: The same record, the same SELECT, the same answer.
          ru: Та же запись, тот же SELECT, тот же ответ.
      - run: { process: without-key-1, until: commit }
        say:
          en: The first one goes on, inserts the event and adds two pieces.
          ru: Первый продолжает, вставляет событие и прибавляет две штуки.
      - run: without-key-2
        ask:
          en: The second one inserts the event too, and then adds to the same row of the stock. Does anything stop it?
          ru: Второй тоже вставляет событие, а потом прибавляет к той же строке запаса. Остановит ли его что-нибудь?
        expect: { blocked: without-key-1, outcome: applied }
        say:
          en: The row of the stock makes it wait, and nothing more.
          ru: Строка запаса заставляет его подождать, не более того.
      - run: without-key-1
        expect: { outcome: applied, resumed: [without-key-2] }
        say:
          en: The first commits, and the second adds its two pieces to the new number.
          ru: Первый делает commit, и второй прибавляет свои две штуки уже к новому числу.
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
    title:
      {
        en: "SELECT, then INSERT, and event_id is the primary key",
        ru: "SELECT, потом INSERT, event_id — первичный ключ",
      }
    invariants:
      - contiguous-checkpoint
      - name: reserved-as-ordered
        database: keyed
        sql: SELECT product_id, reserved FROM inventory WHERE reserved <> 2
        message:
          en: Two pieces were ordered, and another number is reserved.
          ru: Заказано две штуки, а в резерве другое число.
    steps:
      - run: { process: with-key-1, until: mark }
      - advance: 5m
        expect: { assignment: { with-key: { with-key-2: [0] } } }
      - run: { process: with-key-2, until: mark }
        say:
          en: The same two transactions on the schema of the lesson. Both have looked, and both have found nothing.
          ru: Те же две транзакции на схеме из урока. Обе посмотрели, и обе ничего не нашли.
      - run: { process: with-key-1, until: commit }
      - run: with-key-2
        expect: { blocked: with-key-1, outcome: unknown, error: "23505", constraint: processed_events_pkey }
        ask:
          en: "The first has inserted the event and not committed. What does the INSERT of the second do: succeed, fail or wait?"
          ru: "Первый вставил событие, но ещё не сделал commit. Что будет с INSERT второго — пройдёт, упадёт или подождёт?"
        say:
          en: It waits, for the index knows the event already.
          ru: "Подождёт: в индексе это событие уже есть."
      - run: with-key-1
        expect:
          outcome: applied
          resumed: [with-key-2]
          tables: { keyed.inventory: [[product-7, 2]] }
          offsets: { with-key: { orders.v1: { 0: 0 } } }
        say:
          en: "The first commits, and the second gets 23505. It rolls back, its outcome is unknown, and the offset stays. The offset of the first is refused: it is no member any more."
          ru: "Первый делает commit, второй получает 23505. Он откатывается, исход неизвестен, offset на месте. Offset первого отклонён: он уже не участник группы."
      - run: with-key-2
        expect: { outcome: already-applied }
        say:
          en: At the next attempt its SELECT finds the event. Reserved once.
          ru: При следующей попытке SELECT находит событие. Зарезервировано один раз.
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
