id: consume-transform-produce
title:
  en: From one topic to another, with a crash
  ru: Из топика в топик, с падением
intro:
  en: >-
    A customer places order-7 and waits for the invoice by email. billing crashes while issuing it, and a second invoice
    could make the customer pay twice.
  ru: >-
    Покупатель оформил order-7 и ждёт счёт на почту. billing падает, выставляя его, а по двум счетам покупатель может
    заплатить дважды.
teaches:
  en: >-
    One Kafka transaction commits the output together with the input offset, so a crash leaves both or neither. This is
    Kafka's exactly-once semantics. The work may run twice, but a read_committed consumer sees one result.
  ru: >-
    Транзакция Kafka коммитит результат вместе с offset исходной записи: после падения остаётся либо всё, либо ничего.
    Это и есть семантика exactly-once в Kafka. Работа может выполниться дважды, но консьюмер с read_committed увидит
    один результат.

topics:
  orders: { partitions: 1 }
  invoices: { partitions: 1 }
events:
  order-7: { topic: orders, key: "7", value: { event_id: order-7, order: 7 } }
groups:
  billing: { topic: orders, reset: earliest }
  mail: { topic: invoices, reset: earliest }
actors:
  shop: {}
  billing: { group: billing, producer: { transactional.id: billing-1 } }
  mailer: { group: mail, consumer: { isolation.level: read_committed } }
  old-mailer: { group: mail }
invariants:
  - once-per-fact: { output: invoices, fact: order, topic: orders }
define:
  read: { fetch: 1, as: order }
  invoice:
    produce:
      topic: invoices
      key: ${order.key}
      value: '{"event_id":"invoice-${order.key}","order":${order.value.order}}'
  offset: { send-offsets: "${order.next}" }
  copy: [read, begin-transaction, invoice, offset, commit-transaction]

steps:
  - shop: { produce: order-7 }
  - billing: init-transactions
    say:
      en: >-
        billing creates an invoice for each order. First it registers its transactional.id, which it keeps across
        restarts. The epoch counts these registrations, and Kafka accepts writes only with the latest one.
      ru: >-
        billing делает из каждого заказа счёт. Сначала он регистрирует свой transactional.id, который при рестарте не
        меняется. Эпоха — это номер регистрации: Kafka принимает записи только с последней эпохой.
  - billing: { do: read }
    expect: { records: [order-7] }
  - billing: begin-transaction
  - billing: { do: invoice }

branches:
  one-transaction:
    title: { en: the offset is in the transaction, ru: offset внутри транзакции }
    steps:
      - billing: { do: offset }
        say:
          en: The order's offset joins the transaction. Like the invoice, it takes effect only after the commit.
          ru: Offset заказа тоже входит в транзакцию. Как и счёт, он вступит в силу только после коммита.
      - billing: commit-transaction
        fault: crash-before
      - restart: billing
      - billing: init-transactions
        expect: { log: { invoices: { 0: [{ event: invoice-7, transaction: aborted }, { marker: abort }] } } }
        ask:
          question:
            en: The transaction from before the crash is still open. What happens to its invoice now?
            ru: Транзакция, начатая до падения, всё ещё открыта. Что теперь будет с её счётом?
          answers:
            - { en: Kafka commits it, ru: Kafka его закоммитит }
            - { en: Kafka deletes it from the log, ru: Kafka удалит его из лога }
            - { en: "It stays in the log, marked as aborted", ru: "Он останется в логе как отменённый" }
          right: 3
          because:
            en: >-
              init-transactions aborts the open transaction with the same transactional.id. An abort only appends a
              transaction marker.
            ru: init-transactions отменяет открытую транзакцию своего id. Отмена лишь дописывает в лог маркер транзакции.
      - billing: { do: copy }
        say:
          en: The first offset was aborted too, so billing processed the order again. This time the commit succeeds.
          ru: Первый offset отменён вместе со счётом, поэтому billing обработал заказ заново. На этот раз коммит проходит.
      - mailer: fetch
        as: batch
        expect: { records: [{ event: invoice-7, offset: 2 }] }
        ask:
          question:
            en: The log holds the invoice twice. mailer reads with read_committed. What does it get?
            ru: В логе два счёта. mailer читает с read_committed. Что он получит?
          answers:
            - { en: Both invoices, ru: Оба счёта }
            - { en: Only the second invoice, ru: Только второй счёт }
            - { en: Both invoices and both markers, ru: Оба счёта и оба маркера }
          right: 2
          because:
            en: Its client drops aborted records, and no application receives a transaction marker.
            ru: Отменённые записи его клиент отбрасывает, а маркеры транзакций до приложения не доходят.
      - mailer: { commit-offset: "${batch.last.next}" }
    end:
      log:
        orders: { 0: [order-7] }
        invoices: { 0: [invoice-7, { marker: abort }, invoice-7, { marker: commit }] }
      offsets: { billing: { orders: { 0: 1 } }, mail: { invoices: { 0: 3 } } }
      violates: []
  default-reader:
    title: { en: a consumer with the default settings, ru: консьюмер с настройками по умолчанию }
    steps:
      - billing: { do: offset }
      - billing: commit-transaction
        fault: crash-before
      - restart: billing
      - billing: init-transactions
      - billing: { do: copy }
      - old-mailer: fetch
        as: batch
        expect: { records: [{ event: invoice-7, offset: 0 }, { event: invoice-7, offset: 2 }] }
        ask:
          question:
            en: One invoice is aborted and one is committed. old-mailer is a Java consumer that sets no isolation.level. What does it get?
            ru: Один счёт отменён, другой закоммичен. old-mailer — Java-консьюмер, у которого isolation.level не задан. Что он получит?
          answers:
            - { en: Both invoices, ru: Оба счёта }
            - { en: Only the committed invoice, ru: Только закоммиченный счёт }
            - { en: An error, ru: Ошибку }
          right: 1
          because:
            en: Java's default is read_uncommitted. Exactly-once also needs read_committed in every consumer.
            ru: >-
              В Java по умолчанию стоит read_uncommitted. Для exactly-once нужен ещё и read_committed у каждого
              консьюмера.
      - old-mailer: { commit-offset: "${batch.last.next}" }
        say:
          en: billing committed one invoice, as the invariant requires. Yet this consumer would mail two.
          ru: billing закоммитил один счёт, как и требует инвариант. Но этот консьюмер отправит два письма.
    end:
      log:
        orders: { 0: [order-7] }
        invoices: { 0: [invoice-7, { marker: abort }, invoice-7, { marker: commit }] }
      offsets: { billing: { orders: { 0: 1 } }, mail: { invoices: { 0: 3 } } }
      violates: []
  offset-outside:
    title: { en: the offset is committed separately, ru: offset коммитится отдельно }
    steps:
      - billing: commit-transaction
      - billing: { commit-offset: 1 }
        fault: crash-before
      - restart: billing
      - billing: init-transactions
      - billing: { do: read }
        expect: { records: [order-7] }
        ask:
          question:
            en: The invoice is committed, but billing crashed before it committed the offset. What does it read now?
            ru: Счёт закоммичен, но billing упал, не успев закоммитить offset. Что он прочитает теперь?
          answers:
            - { en: "Nothing: the transaction has moved the offset", ru: "Ничего: транзакция сдвинула offset" }
            - { en: The same order again, ru: Тот же заказ ещё раз }
          right: 2
          because:
            en: A transaction covers only the offsets that send-offsets added to it.
            ru: В транзакцию входят только те offset, которые добавил в неё send-offsets.
      - billing: begin-transaction
      - billing: { do: invoice }
      - billing: commit-transaction
      - billing: { commit-offset: "${order.next}" }
    end:
      log:
        orders: { 0: [order-7] }
        invoices: { 0: [invoice-7, { marker: commit }, invoice-7, { marker: commit }] }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: [once-per-fact]
