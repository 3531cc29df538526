id: manual-seek-recovers
title:
  en: A manual seek to a skipped record
  ru: Ручной seek к пропущенной записи
intro:
  en: >-
    An agent resolves ticket-42, but a crash keeps that change out of its history. The on-call engineer has to get it
    back, or the report will be wrong.
  ru: >-
    Поддержка решила ticket-42, но из-за падения это не попало в историю. Дежурному нужно вернуть событие, иначе отчёт
    будет неверным.
teaches:
  en: >-
    Committing an offset does not delete records, so a manual seek recovered the skipped event. Such a replay works only
    until retention deletes the record.
  ru: >-
    Коммит offset ничего не удаляет, поэтому ручной seek вернул пропущенное событие. Перечитать лог (replay) можно,
    только пока запись не удалена по retention.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3, config: { retention.ms: 2d } }
events:
  event-ticket-900:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-900
      ticket_id: ticket-42
      from_status: open
      to_status: resolved
      changed_at: "2026-10-03T08:00:00Z"
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 1: 0 } }
processes:
  history: { program: history, variant: offset-first, group: history, database: history }
invariants:
  - no-lost-event
  - contiguous-checkpoint
  - repository-contract

steps:
  - publisher: { produce: event-ticket-900 }
  - run: history
    fault: { commit: crash-before }
    say:
      en: This consumer commits the offset first, so the crash makes it skip the event.
      ru: Этот консьюмер сначала коммитит offset, поэтому из-за падения пропустит событие.
  - restart: history
  - run: history
    expect:
      tables: { history.inbox: [], history.history_events: [] }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }

branches:
  while-stored:
    title: { en: the record is still in Kafka, ru: запись ещё в Kafka }
    invariants: [drained]
    steps:
      - history: { seek: { partition: 1, offset: 0 } }
        expect: { offsets: { history: { tickets.status.v1: { 1: 1 } } } }
        say:
          en: An operator has noticed that the event is missing.
          ru: Оператор заметил, что события не хватает.
      - check:
          offsets: { history: { tickets.status.v1: { 1: 1 } } }
        say:
          en: A seek does not change the group's committed offset.
          ru: Закоммиченный offset группы от seek не меняется.
      - run: history
        ask:
          question:
            en: The seek was to offset 0, but the committed offset is 1. What will the next fetch return?
            ru: history сделал seek на offset 0, а закоммичен offset 1. Что вернёт следующий fetch?
          answers:
            - en: "The record at offset 0, and history stores the event"
              ru: "Запись с offset 0, и history сохранит событие"
            - en: "Nothing: a fetch starts at the committed offset"
              ru: "Ничего: fetch читает с закоммиченного offset"
            - en: "An error: a consumer cannot go below the committed offset"
              ru: "Ошибку: читать раньше закоммиченного offset нельзя"
          right: 1
          because:
            en: >-
              A fetch follows the consumer's own position. The committed offset only says where to start after a restart
              or a rebalance.
            ru: >-
              Fetch читает с текущей позиции консьюмера. Закоммиченный offset лишь задаёт, откуда начать после рестарта
              или ребалансировки.
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates:
        offset-first: [contiguous-checkpoint]
        inbox: []
        save-after-false: [repository-contract]
  too-late:
    title: { en: retention has deleted the record, ru: запись удалена по retention }
    steps:
      - advance: 3d
        expect: { log: { tickets.status.v1: { 1: [] } } }
        say:
          en: The topic keeps records for two days.
          ru: Топик хранит записи два дня.
      - history: { seek: { partition: 1, offset: 0 } }
        say:
          en: The seek succeeds because the client does not check the offset with the broker.
          ru: "Seek проходит без ошибки: клиент не сверяет offset с брокером."
      - run: history
        ask:
          question:
            en: history now fetches from offset 0, with auto.offset.reset=earliest. What will it get?
            ru: history делает fetch с offset 0, в настройках auto.offset.reset=earliest. Что он получит?
          answers:
            - en: "The skipped event: earliest means offset 0"
              ru: "Пропущенное событие: earliest означает offset 0"
            - en: "No record and no error: it moves on to offset 1"
              ru: "Ни записи, ни ошибки: он перейдёт на offset 1"
            - { en: "OffsetOutOfRangeException: offset 0 is gone", ru: "OffsetOutOfRangeException: offset 0 уже нет" }
          right: 2
          because:
            en: With earliest the client moves to the current start of the log. No seek brings back a deleted record.
            ru: При earliest клиент сам переходит туда, где лог начинается сейчас. Удалённую запись никакой seek не вернёт.
    end:
      tables:
        history.inbox: []
        history.history_events: []
      log: { tickets.status.v1: { 0: [], 1: [], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates:
        offset-first: [no-lost-event, contiguous-checkpoint]
        inbox: []
        save-after-false: []
