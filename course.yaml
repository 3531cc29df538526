# The bundled course. docs/courses.md describes the keys; a copy of this file is a start for your own course.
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
  - [stale-dashboard, read-from-write-side]
