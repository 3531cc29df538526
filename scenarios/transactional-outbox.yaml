id: transactional-outbox
title:
  en: An order and its event in one transaction
  ru: Заказ и событие в одной транзакции
intro:
  en: >-
    Anna tries to place order-7 while the shop's services keep crashing. She wants her goods, and the shop wants to be
    paid exactly once.
  ru: >-
    Анна пытается оформить order-7, а сервисы магазина то и дело падают. Ей нужен товар, а магазину — ровно одна оплата.
teaches:
  en: >-
    With a transactional outbox, the order and its event share one transaction, so a crash leaves both rows or neither.
    The relay, a polling publisher, sends each committed event at least once, and billing recognizes a duplicate by its
    event_id.
  ru: >-
    В transactional outbox заказ и событие пишутся одной транзакцией: после падения в базе либо обе строки, либо ни
    одной. Закоммиченное событие relay (polling publisher) отправит хотя бы раз, а дубль биллинг отсеет по event_id.

databases:
  orders: { schema: orders }
  billing: { schema: billing }
topics:
  orders: { partitions: 1 }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
processes:
  order-service: { program: order-service, write: outbox, database: orders, topic: orders }
  relay: { program: relay, database: orders, topic: orders }
  billing: { program: billing, variant: charge-once, group: billing, database: billing }
invariants:
  - drained

steps:
  - say:
      en: >-
        order-service does not call Kafka. It writes the event to the outbox table, and a separate process, the relay,
        publishes it from there.
      ru: order-service не ходит в Kafka. Он кладёт событие в таблицу outbox, а публикует его отдельный процесс — relay.

branches:
  before-begin:
    title: { en: crashes before BEGIN and mid-transaction, ru: падения до BEGIN и посреди транзакции }
    steps:
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        fault: { begin: crash-before }
        expect: { tables: { orders.orders: [], orders.outbox: [] } }
      - restart: order-service
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        fault: { saveOutbox: crash-before }
        expect: { tables: { orders.orders: [], orders.outbox: [] } }
        ask:
          question:
            en: >-
              Anna retries. The service sends BEGIN, inserts the order and crashes before it inserts the event. What
              stays in the database?
            ru: >-
              Анна повторяет запрос. Сервис делает BEGIN, вставляет заказ и падает, не успев вставить событие. Что
              останется в базе?
          answers:
            - { en: "The order, and its event is lost", ru: "Заказ, а событие потеряется" }
            - { en: "The order, and the relay adds the event later", ru: "Заказ, а событие потом допишет relay" }
            - { en: Neither the order nor the event, ru: "Ни заказа, ни события" }
          right: 3
          because:
            en: The connection closes before COMMIT, so PostgreSQL rolls the order back.
            ru: Соединение закрылось до COMMIT, и PostgreSQL откатил вставку заказа.
      - restart: order-service
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        say:
          en: Anna tries a third time. One COMMIT stores both rows.
          ru: Третья попытка Анны. Один COMMIT сохраняет обе строки.
      - run: relay
        expect: { log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } } }
        say:
          en: The relay reads the row (poll), sends it to Kafka (produce) and, after the ack, sets published_at (mark).
          ru: Relay читает строку (poll), отправляет её в Kafka (produce) и после ack проставляет published_at (mark).
      - run: billing
        expect: { outcome: applied }
        say:
          en: >-
            The outbox row's id is the event_id; processed_events is billing's inbox.
            A crash between the charge and COMMIT could still charge twice: the payment API needs an idempotency key.
          ru: >-
            event_id — это id строки outbox, а processed_events — inbox биллинга.
            Падение между списанием и COMMIT всё же может дать двойное списание: платёжному API нужен ключ идемпотентности.
    invariants: [no-lost-event, no-phantom-event, effect-once]
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox:
          - {
              seq: 1,
              id: c4ca4238-a0b9-4382-8dcc-509a6f75849b,
              aggregate_type: order,
              aggregate_id: order-7,
              event_type: OrderPlaced,
              published_at: "2026-10-03 09:00:00+00",
            }
        billing.processed_events: [[c4ca4238-a0b9-4382-8dcc-509a6f75849b, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, c4ca4238-a0b9-4382-8dcc-509a6f75849b]]
      violates: []
  before-order:
    title: { en: a crash right after BEGIN, ru: падение сразу после BEGIN }
    steps:
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        fault: { saveOrder: crash-before }
        expect: { tables: { orders.orders: [], orders.outbox: [] } }
      - restart: order-service
        ask:
          question:
            en: The service crashed right after BEGIN and now restarts. What will happen to Anna's request?
            ru: Сервис упал сразу после BEGIN и теперь перезапускается. Что будет с запросом Анны?
          answers:
            - en: The service resumes its open transaction
              ru: Сервис продолжит начатую транзакцию
            - en: It is lost unless Anna sends it again
              ru: Он пропадёт, если Анна его не повторит
            - en: The relay restores it from the outbox
              ru: Relay восстановит его из outbox
          right: 2
          because:
            en: The request existed only in the service's memory. An outbox protects only committed orders.
            ru: Запрос был только в памяти сервиса. Outbox защищает лишь закоммиченные заказы.
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        say:
          en: Anna got no reply, so she retries.
          ru: Анна не дождалась ответа и повторяет запрос.
      - run: relay
        expect: { log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } } }
      - run: billing
        expect: { outcome: applied }
    invariants: [no-lost-event, no-phantom-event, effect-once]
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox:
          - {
              seq: 1,
              id: c4ca4238-a0b9-4382-8dcc-509a6f75849b,
              aggregate_type: order,
              aggregate_id: order-7,
              event_type: OrderPlaced,
              published_at: "2026-10-03 09:00:00+00",
            }
        billing.processed_events: [[c4ca4238-a0b9-4382-8dcc-509a6f75849b, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, c4ca4238-a0b9-4382-8dcc-509a6f75849b]]
      violates: []
  before-outbox:
    title: { en: a crash between the two INSERTs, ru: падение между двумя INSERT }
    steps:
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        fault: { saveOutbox: crash-before }
        expect: { tables: { orders.orders: [], orders.outbox: [] } }
        say:
          en: A database-first dual write would lose the event here.
          ru: При двойной записи «сначала база, потом Kafka» событие бы тут пропало.
      - restart: order-service
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        ask:
          question:
            en: >-
              The service inserted order-7 before it crashed. Anna retries with the same order_id, the primary key. What
              will the new INSERT do?
            ru: >-
              До падения сервис успел вставить order-7. Анна повторяет запрос с тем же order_id, а это первичный ключ.
              Что сделает новый INSERT?
          answers:
            - en: Conflict with the first INSERT
              ru: Получит конфликт с первым INSERT
            - en: Wait for the first transaction's lock
              ru: Повиснет на блокировке первой транзакции
            - en: Insert the order as a new one
              ru: Вставит заказ как новый
          right: 3
          because:
            en: PostgreSQL rolled the first transaction back, so the key is free.
            ru: PostgreSQL откатил первую транзакцию, и ключ свободен.
      - run: relay
        expect: { log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } } }
      - run: billing
        expect: { outcome: applied }
    invariants: [no-lost-event, no-phantom-event, effect-once]
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox:
          - {
              seq: 1,
              id: c4ca4238-a0b9-4382-8dcc-509a6f75849b,
              aggregate_type: order,
              aggregate_id: order-7,
              event_type: OrderPlaced,
              published_at: "2026-10-03 09:00:00+00",
            }
        billing.processed_events: [[c4ca4238-a0b9-4382-8dcc-509a6f75849b, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, c4ca4238-a0b9-4382-8dcc-509a6f75849b]]
      violates: []
  before-commit:
    title: { en: a crash before COMMIT, ru: падение перед COMMIT }
    steps:
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        fault: { commit: crash-before }
        expect: { tables: { orders.orders: [], orders.outbox: [] } }
        ask:
          question:
            en: Both INSERTs succeed, then the service crashes before COMMIT. What is left for the relay to publish?
            ru: Оба INSERT проходят, но перед COMMIT сервис падает. Что relay найдёт в базе?
          answers:
            - { en: "Nothing: both tables are empty", ru: "Ничего: обе таблицы пусты" }
            - { en: An event for an order that does not exist, ru: "Событие о заказе, которого нет" }
            - en: "The event of a stored order: both INSERTs ran"
              ru: "Событие о сохранённом заказе: оба INSERT уже выполнены"
          right: 1
          because:
            en: The event is rolled back with the order, so there is no phantom event.
            ru: Событие откатилось вместе с заказом, так что фантомному событию взяться неоткуда.
      - restart: order-service
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        say:
          en: "Anna retries. The row gets seq 2: a rollback does not rewind a sequence."
          ru: "Анна повторяет запрос. Строка получает seq 2: sequence не откатывается."
      - run: relay
        expect: { log: { orders: { 0: [c81e728d-9d4c-4f63-8f06-7f89cc14862c] } } }
      - run: billing
        expect: { outcome: applied }
    invariants: [no-lost-event, no-phantom-event, effect-once]
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox:
          - {
              seq: 2,
              id: c81e728d-9d4c-4f63-8f06-7f89cc14862c,
              aggregate_type: order,
              aggregate_id: order-7,
              event_type: OrderPlaced,
              published_at: "2026-10-03 09:00:00+00",
            }
        billing.processed_events: [[c81e728d-9d4c-4f63-8f06-7f89cc14862c, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [c81e728d-9d4c-4f63-8f06-7f89cc14862c] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, c81e728d-9d4c-4f63-8f06-7f89cc14862c]]
      violates: []
  after-commit:
    title: { en: a crash right after COMMIT, ru: падение сразу после COMMIT }
    steps:
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        fault: { commit: crash-after }
        expect:
          {
            tables:
              {
                orders.orders: [[order-7, anna, pending]],
                orders.outbox: [{ id: c4ca4238-a0b9-4382-8dcc-509a6f75849b, published_at: ~ }],
              },
          }
        say:
          en: Anna gets no reply and cannot tell whether her order exists.
          ru: Анна не получает ответа и не знает, создан ли заказ.
      - restart: order-service
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
        expect:
          {
            tables:
              {
                orders.orders: [[order-7, anna, pending]],
                orders.outbox: [{ id: c4ca4238-a0b9-4382-8dcc-509a6f75849b, published_at: ~ }],
              },
          }
        ask:
          question:
            en: >-
              Anna retries with the same order_id. The service inserts orders with ON CONFLICT DO NOTHING. What should
              it do about the event?
            ru: >-
              Анна повторяет запрос с тем же order_id. Заказ сервис вставляет с ON CONFLICT DO NOTHING. Как ему быть с
              событием?
          answers:
            - { en: "Write it again, in case the crash lost it", ru: "Записать ещё раз: вдруг пропало при падении" }
            - { en: "Skip it, since the order already exists", ru: "Не записывать, раз заказ уже есть" }
            - { en: Send it straight to Kafka this time, ru: На этот раз отправить сразу в Kafka }
          right: 2
          because:
            en: The order could only be committed together with its event.
            ru: Заказ мог закоммититься только вместе с событием.
      - run: relay
      - run: billing
        expect: { outcome: applied }
    invariants: [no-lost-event, no-phantom-event, effect-once]
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox:
          - {
              seq: 1,
              id: c4ca4238-a0b9-4382-8dcc-509a6f75849b,
              aggregate_type: order,
              aggregate_id: order-7,
              event_type: OrderPlaced,
              published_at: "2026-10-03 09:00:00+00",
            }
        billing.processed_events: [[c4ca4238-a0b9-4382-8dcc-509a6f75849b, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } }
      offsets: { billing: { orders: { 0: 1 } } }
      ledger: [[charge, c4ca4238-a0b9-4382-8dcc-509a6f75849b]]
      violates: []
  relay-crash:
    title: { en: the relay crashes after the ack, ru: relay падает после ack }
    steps:
      - run: { process: order-service, request: { order_id: order-7, customer_id: anna } }
      - run: relay
        fault: { mark: crash-before }
        expect: { log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b] } } }
      - restart: relay
      - run: relay
        expect: { log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b, c4ca4238-a0b9-4382-8dcc-509a6f75849b] } } }
        ask:
          question:
            en: The restarted relay polls the outbox. How many records will the topic hold afterwards?
            ru: После рестарта relay опрашивает outbox. Сколько записей станет в топике?
          answers:
            - { en: "Two: the relay sends the event again", ru: "Две: relay отправит событие ещё раз" }
            - { en: "One: an outbox delivers exactly once", ru: "Одна: outbox даёт exactly-once" }
            - { en: "One: Kafka drops the repeated event_id", ru: "Одна: Kafka отбросит повтор по event_id" }
          right: 1
          because:
            en: The crash left the row unmarked. An outbox prevents losses, not duplicates.
            ru: Строка осталась неотмеченной. Outbox спасает от потерь, но не от дублей.
      - run: { process: billing, until: idle }
        expect: { outcome: already-applied, ledger: [[charge, c4ca4238-a0b9-4382-8dcc-509a6f75849b]] }
        say:
          en: billing has stored the event_id, so it does not charge for the second copy.
          ru: Биллинг сохранил event_id, поэтому по второй копии денег не списывает.
    invariants: [no-lost-event, no-phantom-event, effect-once]
    end:
      tables:
        orders.orders: [[order-7, anna, pending]]
        orders.outbox:
          - {
              seq: 1,
              id: c4ca4238-a0b9-4382-8dcc-509a6f75849b,
              aggregate_type: order,
              aggregate_id: order-7,
              event_type: OrderPlaced,
              published_at: "2026-10-03 09:00:00+00",
            }
        billing.processed_events: [[c4ca4238-a0b9-4382-8dcc-509a6f75849b, "2026-10-03 09:00:00+00"]]
      log: { orders: { 0: [c4ca4238-a0b9-4382-8dcc-509a6f75849b, c4ca4238-a0b9-4382-8dcc-509a6f75849b] } }
      offsets: { billing: { orders: { 0: 2 } } }
      ledger: [[charge, c4ca4238-a0b9-4382-8dcc-509a6f75849b]]
      violates: []
