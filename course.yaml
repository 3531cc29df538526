# The bundled course. docs/courses.md describes the keys; to start your own from a copy, change its id.
id: inbox-sim
title:
  en: How messaging fails
  ru: Как ломается обмен сообщениями
about:
  en: >-
    A reply is lost, a consumer crashes, an event arrives twice. Each lesson shows one failure step by step, recorded on
    real PostgreSQL and a simulated Kafka.
  ru: >-
    Теряется ответ, падает консьюмер, событие приходит дважды. В каждом уроке по шагам разобран один сбой, записанный на
    настоящем PostgreSQL и симуляторе Kafka.

chapters:
  - id: twice
    title:
      en: The same event twice
      ru: Событие приходит дважды
    lessons:
      - kafka-from-zero
      - duplicate-900
      - two-events-901
      - crash-before-offset-commit
      - same-key-different-events
      - offset-is-not-processing
      - ticket-db-cannot-tell

  - id: one-transaction
    title:
      en: One transaction or two
      ru: Одна транзакция или две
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
    lessons:
      - commit-lost-in-network
      - commit-never-arrived
      - commit-without-answer
      - unknown-holds-checkpoint
      - highest-offset-wins

  - id: replay
    title:
      en: Redelivery and its limits
      ru: Когда возможна повторная доставка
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
      en: Records that cannot be handled
      ru: Записи, которые не удаётся обработать
    lessons:
      - poison-record
      - skip-on-error
      - dead-letter-topic
      - retry-topic

  - id: concurrency
    title:
      en: Concurrent consumers
      ru: Гонки между консьюмерами
    lessons:
      - select-then-insert-race
      - concurrent-duplicate
      - batch-deadlock
      - inbox-without-consumer

  - id: dual-write
    title:
      en: Dual writes and the outbox
      ru: Двойная запись и outbox
    lessons:
      - dual-write-four-outcomes
      - retry-is-not-the-cure
      - transactional-outbox

  - id: relay
    title:
      en: From the outbox to Kafka
      ru: Из outbox в Kafka
    lessons:
      - relay-crash-after-ack
      - republish-not-acked
      - fresh-id-per-publish
      - relay-marks-first
      - published-on-paper
      - sequence-gap
      - relay-meets-a-gap
      - two-relays-skip-locked
      - cdc-relay

  - id: idempotent-consumer
    title:
      en: Idempotent consumers
      ru: Идемпотентные консьюмеры
    lessons:
      - processed-events
      - reserved-twice

  - id: kafka-answers
    title:
      en: Kafka's own answers
      ru: Что умеет сама Kafka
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
    lessons:
      - stale-dashboard
      - read-from-write-side
      - optimistic-ui
      - sticky-replica

twins:
  - [commit-lost-in-network, commit-never-arrived]
  - [crash-before-offset-commit, offset-before-commit]
  - [split-transaction-bug, history-first-refused]
  - [select-then-insert-race, concurrent-duplicate]
  - [relay-crash-after-ack, relay-marks-first]
  - [processed-events, reserved-twice]
  - [consume-transform-produce, exactly-once-and-a-database]
  - [stale-dashboard, read-from-write-side]

homework:
  - title:
      en: Your handler, graded by check
      ru: Свой обработчик и его проверка через check
    text:
      en: >-
        Create the example consumer, delete the body of ProcessHistoryOnce in history/process.go, and write your own.
        check plays the lessons on your code and names each mistake. You are done when everything passes. There are also
        the templates typescript, python and java; each prints its own commands.
      ru: >-
        Создайте пример консьюмера, удалите тело ProcessHistoryOnce в history/process.go и напишите своё. check прогонит
        уроки на вашем коде и назовёт каждую ошибку. Задание выполнено, когда проходят все проверки. Есть также шаблоны
        typescript, python и java; каждый сам подскажет нужные команды.
    commands:
      - inbox-sim new --template go
      - go build -o /dev/null ./history
      - inbox-sim check 'go run ./history'
  - title:
      en: Your service, tested by verify
      ru: Свой сервис и его проверка через verify
    text:
      en: >-
        Start from the example service, which has an outbox and an inbox, and add an event of your own. Or describe a
        service that you already have in a service.yaml. verify breaks the service at every commit. You are done when
        nothing is lost or doubled. You need Go and an installed PostgreSQL.
      ru: >-
        Возьмите пример сервиса с outbox и inbox и добавьте в него своё событие. Или опишите в service.yaml сервис,
        который у вас уже есть. verify устроит сбой на каждом коммите. Задание выполнено, когда ничего не теряется и не
        дублируется. Понадобятся Go и установленный PostgreSQL.
    commands:
      - inbox-sim new --template service
      - go build -C shop -o bin/shop
      - inbox-sim verify shop/service.yaml
