id: exactly-once-and-a-database
title:
  en: Kafka's exactly-once and a database
  ru: Exactly-once в Kafka и база данных
intro:
  en: >-
    A customer owes 100 for order-7 and must pay once. The billing team has enabled Kafka's exactly-once semantics, and
    wonders whether it still needs an inbox.
  ru: >-
    За order-7 нужно один раз списать 100. Команда billing включила exactly-once в Kafka и сомневается, нужен ли теперь
    inbox.
teaches:
  en: >-
    Kafka's exactly-once semantics cover only records and offsets. After an abort the handler runs again, and its row in
    PostgreSQL is still there. For the database you need an inbox, with or without Kafka's transactions.
  ru: >-
    Exactly-once в Kafka распространяется только на записи и offset. После отмены обработчик запускается заново, а его
    строка в PostgreSQL никуда не делась. Для базы нужен inbox — и с транзакциями Kafka, и без них.

databases:
  billing:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE charges (event_id text NOT NULL, amount integer NOT NULL);
    roles: { effect: charges }
topics:
  orders: { partitions: 1 }
  receipts: { partitions: 1 }
events:
  order-7: { topic: orders, key: "7", value: { event_id: order-7, order: 7, amount: 100 } }
groups:
  billing: { topic: orders, reset: earliest }
actors:
  billing: { database: billing, group: billing, producer: { transactional.id: billing-1 } }
invariants:
  - one-row-per-event
  - once-per-fact: { output: receipts, fact: order, topic: orders }
define:
  read: { fetch: 1, as: order }
  charge: INSERT INTO charges VALUES (${order.event}, ${order.value.amount})
  charge-once: >-
    WITH new AS (INSERT INTO inbox VALUES (${order.event}) ON CONFLICT DO NOTHING RETURNING event_id)
    INSERT INTO charges SELECT event_id, ${order.value.amount} FROM new
  receipt:
    - begin-transaction
    - produce:
        topic: receipts
        key: ${order.key}
        value: '{"event_id":"receipt-${order.key}","order":${order.value.order}}'
    - send-offsets: ${order.next}

steps:
  - shop: { produce: order-7 }
  - billing: init-transactions
  - billing: { do: read }
    expect: { records: [order-7] }
  - billing: { do: receipt }
    say:
      en: The receipt and the offset are in one Kafka transaction. Before its commit, billing also charges the customer.
      ru: Чек и offset — в одной транзакции Kafka. Перед её коммитом billing ещё и списывает деньги.

branches:
  kafka-only:
    title: { en: only Kafka's transaction, ru: только транзакция Kafka }
    steps:
      - billing: { do: charge }
      - billing: commit-transaction
        fault: crash-before
      - restart: billing
      - billing: init-transactions
        expect: { tables: { billing.charges: [[order-7, 100]] }, transactions: { billing-1: ready } }
        ask:
          question:
            en: The transaction from before the crash is still open, and init-transactions aborts it. What does the abort undo?
            ru: Транзакция, начатая до падения, ещё открыта, и init-transactions её отменит. Что именно откатится?
          answers:
            - { en: "The receipt, the offset and the charge", ru: "Чек, offset и списание" }
            - { en: The receipt and the offset, ru: Чек и offset }
            - { en: Only the receipt, ru: Только чек }
          right: 2
          because:
            en: PostgreSQL committed the charge independently, and knows nothing of Kafka's transaction.
            ru: Списание PostgreSQL закоммитил сам по себе, а про транзакцию Kafka он ничего не знает.
      - billing: { do: read }
        expect: { records: [order-7] }
      - billing: { do: receipt }
      - billing: { do: charge }
      - billing: commit-transaction
        say:
          en: "Kafka's guarantee holds: there is one committed receipt. But the customer paid twice."
          ru: "Гарантия Kafka соблюдена: закоммиченный чек один. А клиент заплатил дважды."
    end:
      tables:
        billing.inbox: []
        billing.charges: [[order-7, 100], [order-7, 100]]
      log:
        orders: { 0: [order-7] }
        receipts: { 0: [receipt-7, { marker: abort }, receipt-7, { marker: commit }] }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [one-row-per-event]
  with-inbox:
    title: { en: the same crash with an inbox, ru: то же падение с inbox }
    steps:
      - billing: { do: charge-once }
        say:
          en: One statement stores the event id in the inbox, and charges only if that id is new.
          ru: Один запрос сохраняет id события в inbox и списывает деньги, только если этот id новый.
      - billing: commit-transaction
        fault: crash-before
      - restart: billing
      - billing: init-transactions
      - billing: { do: read }
        expect: { records: [order-7] }
      - billing: { do: receipt }
      - billing: { do: charge-once }
        expect: { count: 0 }
      - billing: commit-transaction
        ask:
          question:
            en: The inbox has found a duplicate, so billing charges nothing. Should it still commit the new receipt?
            ru: Inbox нашёл дубль, и billing ничего не списал. Нужно ли всё равно коммитить новый чек?
          answers:
            - { en: "No, the customer would get two receipts", ru: "Нет, клиент получит два чека" }
            - { en: "Yes, the first receipt was aborted", ru: "Да, первый чек отменён" }
          right: 2
          because:
            en: The inbox knows only what the database has. Skipping the whole handler would lose the receipt.
            ru: Inbox знает только о том, что есть в базе. Если пропустить весь обработчик, чек потеряется.
    end:
      tables:
        billing.inbox: [[order-7]]
        billing.charges: [[order-7, 100]]
      log:
        orders: { 0: [order-7] }
        receipts: { 0: [receipt-7, { marker: abort }, receipt-7, { marker: commit }] }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: []
