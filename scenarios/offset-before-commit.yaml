id: offset-before-commit
title:
  en: The offset is committed before the transaction
  ru: Offset закоммичен раньше транзакции
intro:
  en: >-
    The history team is tired of duplicates, and moves the offset commit to the top of its handler. Then an agent
    resolves ticket-42, which must appear in the report.
  ru: >-
    Команда history устала от дублей и перенесла коммит offset в начало обработчика. Тут поддержка решает ticket-42, и
    он должен попасть в отчёт.
teaches:
  en: >-
    history committed the offset and crashed before COMMIT. The record is still in Kafka, but the group has moved past
    it, so the event is lost. This is at-most-once delivery. Commit the transaction first and the offset second.
  ru: >-
    history закоммитил offset и упал до COMMIT. Запись осталась в Kafka, но группа её уже прошла: событие потеряно. Это
    доставка at-most-once. Коммитить нужно сначала транзакцию, потом offset.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3 }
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
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
  - run: history
    fault: { commit: crash-before }
    say:
      en: This consumer commits the offset as soon as it gets the record.
      ru: Этот консьюмер коммитит offset сразу, как только получил запись.
  - restart: history
    ask:
      question:
        en: The event is not in the database, and its record is still in Kafka. Where will history continue after a restart?
        ru: В базе события нет, а запись всё ещё лежит в Kafka. Откуда history продолжит после рестарта?
      answers:
        - en: "At offset 0: the rollback has undone the offset commit"
          ru: "С offset 0: rollback отменил и коммит offset"
        - { en: "At offset 0: inbox has no marker for this event", ru: "С offset 0: маркера этого события в inbox нет" }
        - en: "At offset 1: it skips the event it never stored"
          ru: "С offset 1: несохранённое событие он пропустит"
      right: 3
      because:
        en: Kafka keeps the committed offset, and a rollback in PostgreSQL cannot undo it.
        ru: Закоммиченный offset хранится в Kafka, и rollback в PostgreSQL его не отменяет.
  - run: history
  - check:
      tables: { history.inbox: [], history.history_events: [] }
      offsets: { history: { tickets.status.v1: { 1: 1 } } }
    say:
      en: The group is at the end of the log, so its lag does not reveal the loss.
      ru: Группа дошла до конца лога, так что по лагу потерю не заметить.

end:
  tables:
    history.inbox: []
    history.history_events: []
  offsets:
    history: { tickets.status.v1: { 1: 1 } }
  log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
  violates:
    offset-first: [no-lost-event, contiguous-checkpoint]
    inbox: []
