id: lag-on-a-quiet-topic
title:
  en: A lag alert on a quiet topic
  ru: Алерт на лаг в тихом топике
intro:
  en: >-
    The shop takes its last order of the day. An alert watches billing's lag, and should wake the on-call engineer only
    if an order is stuck.
  ru: >-
    Магазин принимает последний заказ за день. На лаг billing настроен алерт, и будить дежурного он должен, только если
    заказ застрял.
teaches:
  en: >-
    A transaction marker occupies an offset, but no application receives it. If a consumer commits "last record + 1",
    its lag stays at 1 with nothing left to do. Consumer lag counts offsets, not events. To reach 0, commit the
    consumer's position.
  ru: >-
    Маркер транзакции занимает offset, но до приложения не доходит. Если коммитить «последняя запись + 1», лаг останется
    равным 1, хотя работы нет. Лаг считает offset, а не события. Чтобы он дошёл до 0, коммитьте позицию консьюмера.

databases:
  billing:
    schema: CREATE TABLE charges (event_id text NOT NULL, amount integer NOT NULL)
    roles: { effect: charges }
topics:
  orders: { partitions: 1 }
events:
  order-7: { topic: orders, key: "7", value: { event_id: order-7, amount: 100 } }
groups:
  billing: { topic: orders, reset: earliest }
actors:
  shop: { producer: { transactional.id: shop-1 } }
  billing: { database: billing, group: billing, consumer: { isolation.level: read_committed } }
invariants:
  - no-lost-event
  - contiguous-checkpoint
  - drained

steps:
  - shop: init-transactions
  - shop: begin-transaction
  - shop: { produce: order-7 }
  - shop: commit-transaction
    say:
      en: The last order of the day is sent in a Kafka transaction.
      ru: Последний заказ за день отправлен в транзакции Kafka.
  - billing: fetch
    as: order
    expect: { records: [order-7] }
  - billing: INSERT INTO charges VALUES (${order.event}, ${order.value.amount})
    concludes: applied

branches:
  after-the-record:
    title: { en: commit the record's offset + 1, ru: коммит offset записи + 1 }
    actors:
      billing:
        listing: |
          INSERT INTO charges VALUES (:event_id, :amount)
          commit offset
    steps:
      - billing: { commit-offset: "${order.next}" }
        expect: { lag: { billing: { orders: { 0: 1 } } } }
        ask:
          question:
            en: The only order, at offset 0, is handled, and billing commits offset 1. What is the group's lag then?
            ru: Единственный заказ, с offset 0, обработан, и billing коммитит offset 1. Каким станет лаг группы?
          answers:
            - { en: "0, because no order is left", ru: "0, ведь заказов не осталось" }
            - { en: "1, although no order is left", ru: "1, хотя заказов не осталось" }
          right: 2
          because:
            en: The lag is the end of the log minus the committed offset, and the commit marker occupies offset 1.
            ru: Лаг — это конец лога минус закоммиченный offset, а offset 1 занял маркер коммита.
      - advance: 1h
      - billing: fetch
        expect: { records: [], lag: { billing: { orders: { 0: 1 } } } }
        say:
          en: >-
            No record arrives, so billing has no reason to commit. The alert fires all night, although nothing is lost.
          ru: Записей нет, и коммитить billing нечего. Алерт горит всю ночь, хотя ничего не потеряно.
    end:
      tables: { billing.charges: [[order-7, 100]] }
      log: { orders: { 0: [order-7, { marker: commit }] } }
      offsets: { billing: { orders: { 0: 1 } } }
      lag: { billing: { orders: { 0: 1 } } }
      violates: []
  the-position:
    title: { en: commit the position, ru: коммит позиции }
    steps:
      - billing: fetch
        expect: { records: [] }
      - billing: { commit-offset: 2 }
        ask:
          question:
            en: The client has passed the marker, so its position is 2. When is it safe to commit the position?
            ru: Клиент прошёл маркер, и его позиция равна 2. Когда позицию можно коммитить без риска?
          answers:
            - { en: At any time, ru: В любой момент }
            - { en: "Never: it skips offset 1", ru: "Никогда: так пропускается offset 1" }
            - { en: When every fetched record is handled, ru: Когда обработаны все полученные записи }
          right: 3
          because:
            en: The position is past everything that was fetched. Java's commitSync() without arguments commits it.
            ru: Позиция стоит за всем, что уже получено. Именно её коммитит commitSync() без аргументов в Java.
    end:
      tables: { billing.charges: [[order-7, 100]] }
      log: { orders: { 0: [order-7, { marker: commit }] } }
      offsets: { billing: { orders: { 0: 2 } } }
      lag: { billing: { orders: { 0: 0 } } }
      violates: []
