id: fenced-producer
title:
  en: A replaced instance wakes up
  ru: Заменённый инстанс просыпается
intro:
  en: >-
    A customer owes 100 for order-7 when an instance of billing hangs and is replaced. The team counts on Kafka's
    fencing to prevent a second charge.
  ru: >-
    За order-7 нужно списать 100, но инстанс billing зависает, и его заменяют. Команда рассчитывает, что от второго
    списания спасёт fencing в Kafka.
teaches:
  en: >-
    A new producer with the same transactional.id fences the old one, which can then no longer commit to Kafka. Fencing
    protects only Kafka: PostgreSQL still accepts the old instance's write. Only a check in the database, such as an
    inbox, stops it.
  ru: >-
    Новый продюсер с тем же transactional.id отстраняет старого (fencing), и тот уже ничего не закоммитит в Kafka. Но только
    в Kafka: PostgreSQL его строку примет, и она останется. Остановит её лишь проверка в самой базе, например inbox.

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
  old: { database: billing, group: billing, subscribe: false, producer: { transactional.id: billing-1 } }
  new: { database: billing, group: billing, subscribe: false, producer: { transactional.id: billing-1 } }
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
  - old: init-transactions
  - old: { do: read }
    expect: { records: [order-7] }
  - old: { do: receipt }
  - freeze: old
    say:
      en: >-
        The instance "old" hangs just before it charges the customer. It seems dead, so another instance, "new", takes
        its place.
      ru: old завис прямо перед списанием. Его считают упавшим и запускают вместо него инстанс new.
  - new: init-transactions
    say:
      en: >-
        Both have the same transactional.id. Kafka increments its epoch, a counter, once for the abort and once for new.
        It now rejects requests with an older epoch.
      ru: transactional.id у них один. Kafka дважды увеличивает его счётчик (эпоху) — при отмене транзакции и для new. Запросы со старой эпохой она больше не принимает.
  - new: { do: read }
    expect: { records: [order-7] }
  - new: { do: receipt }

branches:
  fence-only:
    title: { en: Kafka fencing only, ru: только fencing в Kafka }
    steps:
      - new: { do: charge }
      - new: commit-transaction
      - thaw: old
      - old: { do: charge }
        expect: { count: 1 }
        ask:
          question:
            en: old is fenced, and goes on where it stopped. What happens to its INSERT?
            ru: old отстранён, но продолжает с того же места. Что будет с его INSERT?
          answers:
            - { en: It fails with PRODUCER_FENCED, ru: Упадёт с PRODUCER_FENCED }
            - { en: It is undone when the Kafka commit fails, ru: "Отменится, когда не пройдёт коммит в Kafka" }
            - { en: It adds a row that stays, ru: "Добавит строку, и она останется" }
          right: 3
          because:
            en: Only Kafka checks the epoch. old learns that it is fenced from its next request to Kafka.
            ru: Эпоху проверяет только Kafka. О том, что его отстранили, old узнает из следующего запроса к ней.
      - old: commit-transaction
        expect: { error: PRODUCER_FENCED }
        say:
          en: old must now close its producer and stop. Its charge is already committed.
          ru: Теперь old должен закрыть продюсер и остановиться. Но его списание уже закоммичено.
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
    title: { en: fencing and an inbox, ru: fencing и inbox }
    steps:
      - new: { do: charge-once }
        say:
          en: One statement stores the event id in the inbox, and charges only if that id is new.
          ru: Один запрос сохраняет id события в inbox и списывает деньги, только если этот id новый.
      - new: commit-transaction
      - thaw: old
      - old: { do: charge-once }
        expect: { count: 0 }
        ask:
          question:
            en: old charges only if it can add the event id to the inbox. What stops it this time?
            ru: old спишет деньги, только если сможет добавить id события в inbox. Что остановит его на этот раз?
          answers:
            - { en: The primary key of the inbox, ru: Первичный ключ inbox }
            - { en: The epoch of its producer, ru: Эпоха его продюсера }
            - { en: The offset that new has committed, ru: "Offset, который закоммитил new" }
          right: 1
          because:
            en: The check and the charge are in one database, so it does not matter which instance comes first.
            ru: Проверка и списание идут в одной базе, поэтому неважно, какой инстанс успел первым.
      - old: commit-transaction
        expect: { error: PRODUCER_FENCED }
    end:
      tables:
        billing.inbox: [[order-7]]
        billing.charges: [[order-7, 100]]
      log:
        orders: { 0: [order-7] }
        receipts: { 0: [receipt-7, { marker: abort }, receipt-7, { marker: commit }] }
      offsets: { billing: { orders: { 0: 1 } } }
      violates: []
