id: lesson-batch-deadlock
title:
  en: Two batches with the same events in opposite order
  ru: "Два батча: события те же, порядок обратный"
intro:
  en: >-
    A warehouse must reserve stock for three orders, once each. For speed, two instances handle the orders in batches.
  ru: >-
    Складу нужно по одному разу зарезервировать товар под три заказа. Для скорости два инстанса обрабатывают их батчами.
teaches:
  en: >-
    Two batches inserted the same markers in opposite order, and PostgreSQL aborted one. That consumer must retry the
    whole batch before it commits the offset. Inserting markers in event_id order avoids this deadlock.
  ru: >-
    Две транзакции вставляли одни и те же маркеры в разном порядке, и PostgreSQL прервал одну из них. Её батч нужно
    повторить целиком и лишь потом коммитить offset. Если вставлять маркеры по порядку event_id, такого дедлока не будет.

databases:
  stock:
    schema: |
      CREATE TABLE processed_events (event_id text PRIMARY KEY);
      -- No unique key, so that a duplicate shows as a second row.
      CREATE TABLE reservations (event_id text NOT NULL);
    roles: { marker: processed_events, effect: reservations }
topics:
  orders: { partitions: 2 }
events:
  order-1: { topic: orders, value: { event_id: order-1 } }
  order-2: { topic: orders, value: { event_id: order-2 } }
  order-3: { topic: orders, value: { event_id: order-3 } }
groups:
  stock: { topic: orders, reset: earliest, committed: { 0: 0, 1: 0 } }
actors:
  stock-1: { database: stock, group: stock, partitions: [0], formerly: C1 }
  stock-2: { database: stock, group: stock, partitions: [1], formerly: C2 }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome

steps:
  - publisher: { produce: { event: order-1, partition: 0 } }
  - publisher: { produce: { event: order-2, partition: 0 } }
  - publisher: { produce: { event: order-2, partition: 1 } }
    say:
      en: >-
        Suppose the acks were lost, and the publisher's own code sends both events again. They have no key, so the copies
        can land in another partition, in another order.
      ru: >-
        Допустим, паблишер не получил ack и заново вызывает send для обоих событий. Ключа у них нет, и копии могут попасть
        в другую партицию в другом порядке.
  - publisher: { produce: { event: order-1, partition: 1 } }
  - publisher: { produce: { event: order-3, partition: 1 } }
  - stock-1: fetch
    as: batch
    expect: { records: [order-1, order-2] }
  - stock-2: fetch
    as: batch
    expect: { records: [order-2, order-1, order-3] }
  - stock-1: BEGIN
    say:
      en: Each consumer handles its whole batch in one transaction.
      ru: Каждый консьюмер обрабатывает весь батч в одной транзакции.
  - stock-2: BEGIN
  - stock-1: INSERT INTO processed_events VALUES ('order-1') ON CONFLICT DO NOTHING
    expect: { count: 1 }

branches:
  retry:
    title: { en: "stock-2 retries after an error", ru: "после ошибки stock-2 повторяет батч" }
    steps:
      - stock-2: INSERT INTO processed_events VALUES ('order-2') ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - stock-1: INSERT INTO processed_events VALUES ('order-2') ON CONFLICT DO NOTHING
        expect: { blocked: stock-2, count: 1 }
        say:
          en: stock-2 has inserted this marker and may still commit or roll back.
          ru: Этот маркер уже вставил stock-2, и его транзакция ещё открыта.
      - stock-2: INSERT INTO processed_events VALUES ('order-1') ON CONFLICT DO NOTHING
        expect: { error: 40P01, resumed: { stock-1: 1 } }
        ask:
          question:
            en: stock-1 waits for stock-2. Now stock-2 inserts the marker order-1, which stock-1 holds. What happens?
            ru: stock-1 ждёт stock-2. Теперь stock-2 вставляет маркер order-1, который занял stock-1. Что произойдёт?
          answers:
            - en: "DO NOTHING skips the marker, and stock-2 continues"
              ru: "DO NOTHING пропустит маркер, и stock-2 пойдёт дальше"
            - { en: "One transaction fails, and the other continues", ru: "Одна транзакция упадёт, другая продолжится" }
            - en: Both wait until one of the clients disconnects
              ru: "Оба будут ждать, пока один из них не отключится"
          right: 2
          because:
            en: >-
              PostgreSQL detects the deadlock. Here the victim is stock-2; a real server checks after deadlock_timeout, so
              timing decides which one fails.
            ru: >-
              PostgreSQL обнаружит дедлок. Здесь жертва — stock-2. Настоящий сервер ищет дедлок спустя deadlock_timeout, и
              жертва зависит от тайминга.
      - stock-1: INSERT INTO reservations VALUES ('order-1'), ('order-2')
        expect: { count: 2 }
      - stock-1: COMMIT
        expect: { tag: COMMIT }
        concludes: { outcome: applied, record: "${batch}" }
      - stock-1: { commit-offset: 2 }
      - stock-2: ROLLBACK
        expect: { offsets: { stock: { orders: { 1: 0 } } } }
        say:
          en: stock-2 has stored nothing, so it commits no offset and retries the whole batch.
          ru: stock-2 ничего не сохранил, поэтому offset не коммитит и повторяет весь батч.
      - stock-2: BEGIN
      - stock-2: INSERT INTO processed_events VALUES ('order-2') ON CONFLICT DO NOTHING
        expect: { count: 0 }
        concludes: { outcome: already-applied, record: "${batch.0}" }
      - stock-2: INSERT INTO processed_events VALUES ('order-1') ON CONFLICT DO NOTHING
        expect: { count: 0 }
        concludes: { outcome: already-applied, record: "${batch.1}" }
      - stock-2: INSERT INTO processed_events VALUES ('order-3') ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - stock-2: INSERT INTO reservations VALUES ('order-3')
      - stock-2: COMMIT
        expect: { tag: COMMIT }
        concludes: { outcome: applied, record: "${batch.2}" }
      - stock-2: { commit-offset: 3 }
    end:
      tables:
        stock.processed_events: [[order-1], [order-2], [order-3]]
        stock.reservations: [[order-1], [order-2], [order-3]]
      offsets:
        stock: { orders: { 0: 2, 1: 3 } }
      log: { orders: { 0: [order-1, order-2], 1: [order-2, order-1, order-3] } }
      violates: []
  offset-after-deadlock:
    title: { en: "stock-2 ignores errors", ru: "stock-2 игнорирует ошибки" }
    steps:
      - stock-2: INSERT INTO processed_events VALUES ('order-2') ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - stock-1: INSERT INTO processed_events VALUES ('order-2') ON CONFLICT DO NOTHING
        expect: { blocked: stock-2, count: 1 }
      - stock-2: INSERT INTO processed_events VALUES ('order-1') ON CONFLICT DO NOTHING
        expect: { error: 40P01, resumed: { stock-1: 1 } }
        say:
          en: Here the victim is stock-2. On a real server timing decides which one fails.
          ru: Здесь жертва — stock-2. На настоящем сервере это зависит от тайминга.
      - stock-1: INSERT INTO reservations VALUES ('order-1'), ('order-2')
        expect: { count: 2 }
      - stock-1: COMMIT
        expect: { tag: COMMIT }
        concludes: { outcome: applied, record: "${batch}" }
      - stock-1: { commit-offset: 2 }
      - stock-2: COMMIT
        expect: { tag: ROLLBACK }
        ask:
          question:
            en: stock-2 only logs the deadlock error and sends COMMIT anyway. What will PostgreSQL do?
            ru: stock-2 просто логирует ошибку и всё равно отправляет COMMIT. Что сделает PostgreSQL?
          answers:
            - { en: Commit what stock-2 did before the error, ru: "Закоммитит то, что stock-2 успел до ошибки" }
            - { en: Return the deadlock error once more, ru: Ещё раз вернёт ошибку дедлока }
            - { en: Roll back and return no error, ru: Сделает rollback и ошибки не вернёт }
          right: 3
          because:
            en: >-
              An aborted transaction cannot commit. The server says so only with the command tag ROLLBACK; some drivers
              turn that into an error.
            ru: >-
              Прерванную транзакцию закоммитить нельзя. Сервер сообщает об этом только тегом ROLLBACK; некоторые драйверы
              превращают его в ошибку.
      - stock-2: { commit-offset: 3 }
        say:
          en: stock-2 ignores the tag. Only its batch had order-3, so that event is lost.
          ru: stock-2 тег не проверяет. Событие order-3 было только в его батче и теперь потеряно.
    end:
      tables:
        stock.processed_events: [[order-1], [order-2]]
        stock.reservations: [[order-1], [order-2]]
      offsets:
        stock: { orders: { 0: 2, 1: 3 } }
      log: { orders: { 0: [order-1, order-2], 1: [order-2, order-1, order-3] } }
      violates: [no-lost-event, contiguous-checkpoint]
  sorted:
    title: { en: both sort by event_id, ru: оба сортируют по event_id }
    steps:
      - stock-2: INSERT INTO processed_events VALUES ('order-1') ON CONFLICT DO NOTHING
        expect: { blocked: stock-1, count: 0 }
        concludes: { outcome: already-applied, record: "${batch.1}" }
        say:
          en: stock-2 has sorted its batch by event_id, so it also starts with order-1.
          ru: stock-2 отсортировал батч по event_id и тоже начинает с order-1.
      - stock-1: INSERT INTO processed_events VALUES ('order-2') ON CONFLICT DO NOTHING
        expect: { count: 1, blocked: false }
        ask:
          question:
            en: stock-2 waits for stock-1. Now stock-1 inserts the marker order-2, which is in both batches. What happens?
            ru: stock-2 ждёт stock-1. Теперь stock-1 вставляет маркер order-2, а это событие есть в обоих батчах. Что произойдёт?
          answers:
            - { en: stock-1 inserts the marker without waiting, ru: stock-1 вставит маркер без ожидания }
            - { en: "stock-1 waits for stock-2, and they deadlock", ru: "stock-1 станет ждать stock-2, и будет дедлок" }
            - { en: stock-1 skips the marker as a duplicate, ru: stock-1 пропустит маркер как дубль }
          right: 1
          because:
            en: stock-2 stopped at its first marker, so it holds nothing that stock-1 needs.
            ru: stock-2 остановился на первом же маркере и ничего занять не успел.
      - stock-1: INSERT INTO reservations VALUES ('order-1'), ('order-2')
        expect: { count: 2 }
      - stock-1: COMMIT
        expect: { tag: COMMIT, resumed: { stock-2: 0 } }
        concludes: { outcome: applied, record: "${batch}" }
      - stock-1: { commit-offset: 2 }
      - stock-2: INSERT INTO processed_events VALUES ('order-2') ON CONFLICT DO NOTHING
        expect: { count: 0 }
        concludes: { outcome: already-applied, record: "${batch.0}" }
      - stock-2: INSERT INTO processed_events VALUES ('order-3') ON CONFLICT DO NOTHING
        expect: { count: 1 }
      - stock-2: INSERT INTO reservations VALUES ('order-3')
      - stock-2: COMMIT
        expect: { tag: COMMIT }
        concludes: { outcome: applied, record: "${batch.2}" }
      - stock-2: { commit-offset: 3 }
    end:
      tables:
        stock.processed_events: [[order-1], [order-2], [order-3]]
        stock.reservations: [[order-1], [order-2], [order-3]]
      offsets:
        stock: { orders: { 0: 2, 1: 3 } }
      log: { orders: { 0: [order-1, order-2], 1: [order-2, order-1, order-3] } }
      violates: []
