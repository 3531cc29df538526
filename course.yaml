# The bundled course. docs/reference/courses/course-file.md describes the keys. If you start from a copy, change its id.
id: inbox-sim
title:
  en: How messaging fails
  ru: Как ломается обмен сообщениями
about:
  en: >-
    A reply is lost, a consumer crashes, an event arrives twice. The learning path takes one evening, about 115 minutes:
    watch each failure on real PostgreSQL and a simulated Kafka, then cause it or fix it yourself.
  ru: >-
    Теряется ответ, падает консьюмер, событие приходит дважды. Маршрут рассчитан на один вечер, около 115 минут: вы увидите
    каждый сбой на настоящем PostgreSQL и симуляторе Kafka, а потом сами устроите его или исправите код.

path:
  - lesson: kafka-from-zero
    minutes: 8
    challenge: make-boris-pay-twice
  - lesson: inbox-saves-boris
    minutes: 9
    challenge: save-boris
  - lesson: duplicate-900
    minutes: 7
    challenge: the-order-sent-twice
  - lesson: marker-without-payment
    minutes: 8
    challenge: move-the-commit
  - lesson: commit-lost-in-network
    minutes: 8
    challenge: twice-without-a-crash
  - lesson: bookmark-before-payment
    minutes: 8
    challenge: work-and-bookmark
    homework:
      - title:
          en: Your handler, graded by check
          ru: Свой обработчик и его проверка через check
        text:
          en: >-
            The template gives you a handler signature and failing tests. Implement the handler so that it
            stores each event exactly once. check runs the lessons against your code and reports each bug. You are done when
            everything passes. There are also the templates homework-typescript, homework-python and homework-java; each
            prints its own commands.
          ru: >-
            В шаблоне есть только сигнатура обработчика, и проверки пока не проходят. Напишите обработчик, который
            сохраняет каждое событие ровно один раз. check прогонит уроки на вашем коде и назовёт каждую ошибку. Задание
            выполнено, когда проходят все проверки. Есть также шаблоны homework-typescript, homework-python и
            homework-java; каждый сам подскажет нужные команды.
        commands:
          - inbox-sim new --template homework-go
          - go build -o /dev/null ./history
          - go test ./history
          - inbox-sim check 'go run ./history'
  - lesson: order-without-event
    minutes: 7
    challenge: lose-an-order
  - lesson: outbox-keeps-the-order
    minutes: 9
    challenge: keep-every-order
  - lesson: relay-sends-again
    minutes: 8
    challenge: mend-the-relay
  - lesson: two-billings-race
    minutes: 15
    challenge: [be-the-scheduler, two-billings]
  - lesson: poison-record
    minutes: 8
    challenge: get-past-the-bad-order

final:
  challenge: build-it-all
  minutes: 20

recap:
  - lesson: inbox-saves-boris
    rule:
      en: Any event can arrive twice. Store its id in an inbox, and skip the ids that are already there.
      ru: Любое событие может прийти дважды. Храните его id в inbox и пропускайте те, что там уже есть.
  - lesson: duplicate-900
    rule:
      en: Deduplicate by the event id, which stays the same on every retry. Do not use the offset or the Kafka key.
      ru: Ищите дубли по id события, который не меняется при ретраях. Offset и ключ записи для этого не годятся.
  - lesson: marker-without-payment
    rule:
      en: Write the inbox row and the business data in one transaction.
      ru: Строку inbox и бизнес-данные пишите в одной транзакции.
  - lesson: two-billings-race
    rule:
      en: Let a unique key detect the duplicate (INSERT ... ON CONFLICT). A SELECT before the INSERT is a race.
      ru: Дубль должен ловить уникальный ключ (INSERT ... ON CONFLICT). SELECT перед INSERT — это гонка.
  - lesson: bookmark-before-payment
    rule:
      en: Commit the offset only after the database COMMIT succeeds.
      ru: Коммитьте offset только после успешного COMMIT в базе.
  - lesson: commit-lost-in-network
    rule:
      en: After a timeout or a lost reply, the result is unknown. Retry, and make the retry safe with an idempotency key.
      ru: После таймаута или обрыва связи результат неизвестен. Повторите запрос с тем же ключом идемпотентности.
  - lesson: outbox-keeps-the-order
    rule:
      en: Do not write to the database and to Kafka separately. Save the event to an outbox in the same transaction.
      ru: Не пишите в базу и в Kafka по отдельности. Сохраняйте событие в outbox в одной транзакции с данными.
  - lesson: relay-sends-again
    rule:
      en: The relay marks an event as sent only after Kafka acknowledges it, so it may send duplicates.
      ru: Relay отмечает событие отправленным только после ack от Kafka, поэтому дубли возможны.
  - lesson: poison-record
    rule:
      en: Retry a temporary error. Save a record that can never succeed as a dead letter, and only then commit its offset.
      ru: При временной ошибке делайте ретрай. Битую запись сохраните в dead letter и только потом коммитьте её offset.

chapters:
  - id: twice
    title:
      en: The same event twice
      ru: Событие приходит дважды
    audience:
      en: Read this if you have to choose a deduplication key.
      ru: Тем, кому предстоит выбрать ключ дедупликации.
    lessons:
      - two-events-901
      - crash-before-offset-commit
      - same-key-different-events
      - offset-is-not-processing
      - ticket-db-cannot-tell

  - id: one-transaction
    title:
      en: One transaction or two
      ru: Одна транзакция или две
    audience:
      en: Read this if your handler commits more than once, or writes to two stores.
      ru: Тем, у кого обработчик делает несколько коммитов или пишет в два хранилища.
    lessons:
      - split-transaction-bug
      - history-first-refused
      - claim-before-work
      - storage-unavailable
      - no-shared-transaction

  - id: unknown
    title:
      en: Lost replies and the offset
      ru: Потерянные ответы и offset
    audience:
      en: Read this if you write the code that handles errors and commits offsets.
      ru: Тем, кто сам пишет обработку ошибок и коммит offset.
    lessons:
      - commit-never-arrived
      - commit-without-answer
      - unknown-holds-checkpoint
      - highest-offset-wins

  - id: replay
    title:
      en: Redelivery and its limits
      ru: Когда возможна повторная доставка
    audience:
      en: Read this if you reset offsets, set retention or clean up an inbox.
      ru: Тем, кто сбрасывает offset, настраивает retention или чистит inbox.
    lessons:
      - offset-before-commit
      - manual-seek-recovers
      - new-group-replays
      - crash-before-first-commit
      - retention-before-restart
      - group-position-gone
      - inbox-forgets-first

  - id: poison
    title:
      en: Poison messages and retries
      ru: Записи, которые не удаётся обработать
    audience:
      en: Read this if you need retries or a dead-letter topic.
      ru: Тем, кому нужны ретраи или dead-letter-топик.
    lessons:
      - skip-on-error
      - dead-letter-topic
      - retry-topic
    challenge: keep-the-newest-price

  - id: concurrency
    title:
      en: Concurrent consumers
      ru: Гонки между консьюмерами
    audience:
      en: Read this if several consumers write to one database.
      ru: Тем, у кого несколько консьюмеров пишут в одну базу.
    lessons:
      - select-then-insert-race
      - concurrent-duplicate
      - isolation-levels
      - batch-deadlock
      - inbox-without-consumer
      - fencing-token
    challenge: outlive-the-lease

  - id: dual-write
    title:
      en: Dual writes and the outbox
      ru: Двойная запись и outbox
    audience:
      en: Read this if your team believes that a retry can replace an outbox.
      ru: Тем, чья команда считает, что вместо outbox хватит ретраев.
    lessons:
      - dual-write-four-outcomes
      - retry-is-not-the-cure
      - transactional-outbox
    challenge: release-the-reservation

  - id: relay
    title:
      en: From the outbox to Kafka
      ru: Из outbox в Kafka
    audience:
      en: Read this if you write a relay, or choose between polling and CDC.
      ru: Тем, кто пишет relay или выбирает между опросом таблицы и CDC.
    lessons:
      - relay-crash-after-ack
      - republish-not-acked
      - fresh-id-per-publish
      - relay-marks-first
      - published-on-paper
      - sequence-gap
      - relay-meets-a-gap
      - two-relays-skip-locked
      - missed-notification
      - cdc-relay
    challenge: wake-the-relay

  - id: idempotent-consumer
    title:
      en: Idempotent consumers
      ru: Идемпотентные консьюмеры
    audience:
      en: Read this if your handler changes a balance or a stock level instead of adding rows.
      ru: Тем, чей обработчик меняет баланс или остатки, а не добавляет строки.
    lessons:
      - processed-events
      - reserved-twice
      - idempotency-key
      - payment-provider
    challenge: charge-the-card-once

  - id: kafka-answers
    title:
      en: Kafka's built-in guarantees
      ru: Что умеет сама Kafka
    audience:
      en: Read this if you rely on Kafka's transactions, compaction or replicas.
      ru: Тем, кто полагается на транзакции, compaction или реплики Kafka.
    lessons:
      - consume-transform-produce
      - exactly-once-and-a-database
      - fenced-producer
      - lag-on-a-quiet-topic
      - second-consumer-joins
      - compacted-outbox-topic
      - acks-all-with-one-replica

  - id: reads
    title:
      en: Reading your own writes
      ru: Как увидеть свои изменения
    audience:
      en: Read this if your users do not see what they have just saved.
      ru: Тем, чьи пользователи не видят то, что только что сохранили.
    lessons:
      - stale-dashboard
      - read-from-write-side
      - optimistic-ui
      - sticky-replica
    challenge: hide-annas-order

twins:
  - [commit-lost-in-network, commit-never-arrived]
  - [crash-before-offset-commit, offset-before-commit]
  - [split-transaction-bug, history-first-refused]
  - [select-then-insert-race, concurrent-duplicate]
  - [relay-crash-after-ack, relay-marks-first]
  - [processed-events, reserved-twice]
  - [consume-transform-produce, exactly-once-and-a-database]
  - [retry-is-not-the-cure, payment-provider]
  - [claim-before-work, fencing-token]
  - [cdc-relay, missed-notification]
  - [stale-dashboard, read-from-write-side]

homework:
  - title:
      en: Your service, tested by verify
      ru: Свой сервис и его проверка через verify
    text:
      en: >-
        Start from the example service, which has an outbox and an inbox, and add your own event. Or describe a
        service that you already have in a service.yaml. verify injects faults at every commit. You are done when
        nothing is lost or duplicated. You need Go and an installed PostgreSQL.
      ru: >-
        Возьмите пример сервиса с outbox и inbox и добавьте в него своё событие. Или опишите в service.yaml сервис,
        который у вас уже есть. verify устроит сбой на каждом коммите. Задание выполнено, когда ничего не теряется и не
        дублируется. Понадобятся Go и установленный PostgreSQL.
    commands:
      - inbox-sim new --template service
      - go build -C shop -o bin/shop
      - inbox-sim verify shop/service.yaml
