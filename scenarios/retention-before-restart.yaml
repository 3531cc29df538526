id: retention-before-restart
title:
  en: The consumer is down for days
  ru: Консьюмер не работает несколько дней
intro:
  en: >-
    The history service crashes before a long weekend, while agents keep working on ticket-42. Their manager needs every
    change in the next report.
  ru: >-
    Сервис history падает перед длинными выходными, а поддержка продолжает работать с ticket-42. Руководителю нужны в
    отчёте все переходы.
teaches:
  en: >-
    After one day Kafka delivered the record again. After three days the record is gone: retention does not wait for the
    group, and an inbox cannot replay an event. With auto.offset.reset=latest history also skips the records that are
    still in the log.
  ru: >-
    Через день Kafka доставила запись снова. Через три дня её уже нет: retention не ждёт группу, а inbox событие не вернёт. С
    auto.offset.reset=latest history пропустит ещё и уцелевшие записи.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 1, config: { retention.ms: 2d } }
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
  event-ticket-901:
    topic: tickets.status.v1
    key: ticket-42
    value:
      event_id: event-ticket-901
      ticket_id: ticket-42
      from_status: resolved
      to_status: closed
      changed_at: "2026-10-03T08:01:00Z"
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 0: 0 } }
processes:
  history: { program: history, variant: inbox, group: history, database: history }
invariants:
  - no-lost-event
  - repository-contract
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
  - run: history
    fault: { commit: crash-before }
    say:
      en: "The offset has not moved: history relies on getting the record again."
      ru: "Offset не сдвинут: history рассчитывает на повторную доставку."

branches:
  in-time:
    title: { en: down for 1 day, ru: простой 1 день }
    invariants: [contiguous-checkpoint]
    steps:
      - advance: 1d
      - publisher: { produce: event-ticket-901 }
      - restart: history
      - run: { process: history, until: idle }
        ask:
          question:
            en: The topic keeps records for two days, and history was down for one. Which events will it store?
            ru: Топик хранит записи два дня, history не работал один день. Какие события он сохранит?
          answers:
            - en: "Only 901: Kafka deleted 900 after delivering it"
              ru: "Только 901: запись 900 Kafka удалила после доставки"
            - { en: "Both: 900 comes again and counts as new", ru: "Оба: 900 придёт снова и окажется новым" }
            - en: "Only 901: 900 comes again and counts as a duplicate"
              ru: "Только 901: 900 придёт снова и окажется дублем"
          right: 2
          because:
            en: Reading deletes nothing, and retention has not run out. The marker of 900 was rolled back in the crash.
            ru: При чтении записи не удаляются, а срок retention ещё не вышел. Маркер 900 откатился при падении.
    end:
      tables:
        history.inbox: [[event-ticket-900], [event-ticket-901]]
        history.history_events:
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
          - [event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]
      log: { tickets.status.v1: { 0: [event-ticket-900, event-ticket-901] } }
      offsets: { history: { tickets.status.v1: { 0: 2 } } }
      lag: { history: { tickets.status.v1: { 0: 0 } } }
      violates:
        inbox: []
        offset-first: [no-lost-event, contiguous-checkpoint]
  earliest:
    title: { en: "down for 3 days, reset=earliest", ru: "простой 3 дня, reset=earliest" }
    groups:
      history: { reset: earliest }
    invariants: [contiguous-checkpoint]
    steps:
      - advance: 3d
        expect:
          log: { tickets.status.v1: { 0: [] } }
          offsets: { history: { tickets.status.v1: { 0: 0 } } }
        ask:
          question:
            en: The topic keeps records for two days, and history stays down for three. What happens to the unhandled record?
            ru: Топик хранит записи два дня, а history не будет работать три. Что будет с необработанной записью?
          answers:
            - en: Kafka keeps it until the group commits past it
              ru: "Kafka будет хранить её, пока группа не сдвинет offset"
            - { en: Kafka moves it to a dead-letter topic, ru: Kafka переложит её в DLQ }
            - { en: Kafka deletes it like any other old record, ru: "Kafka удалит её, как любую старую запись" }
          right: 3
          because:
            en: Retention ignores the offsets of consumer groups.
            ru: Retention не учитывает, докуда дочитали группы.
      - publisher: { produce: event-ticket-901 }
      - restart: history
      - run: { process: history, until: idle }
        say:
          en: Offset 0 is gone. history moves on without an error and never sees event 900.
          ru: Записи с offset 0 больше нет. history без ошибки читает дальше и события 900 уже не увидит.
    end:
      tables:
        history.inbox: [[event-ticket-901]]
        history.history_events: [[event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]]
      log: { tickets.status.v1: { 0: [{ event: event-ticket-901, offset: 1 }] } }
      offsets: { history: { tickets.status.v1: { 0: 2 } } }
      lag: { history: { tickets.status.v1: { 0: 0 } } }
      violates:
        inbox: [no-lost-event]
        offset-first: [no-lost-event, contiguous-checkpoint]
  latest:
    title: { en: "down for 3 days, reset=latest", ru: "простой 3 дня, reset=latest" }
    groups:
      history: { reset: latest }
    steps:
      - advance: 3d
        expect:
          log: { tickets.status.v1: { 0: [] } }
          offsets: { history: { tickets.status.v1: { 0: 0 } } }
        say:
          en: The topic keeps records for two days, handled or not.
          ru: Через два дня Kafka удаляет из этого топика даже необработанные записи.
      - publisher: { produce: event-ticket-901 }
      - restart: history
      - run: { process: history, until: idle }
        ask:
          question:
            en: Offset 0 is gone, and event 901 waits at offset 1. What will history do with auto.offset.reset=latest?
            ru: Записи с offset 0 уже нет, на offset 1 ждёт событие 901. Что сделает history с auto.offset.reset=latest?
          answers:
            - { en: Jump to offset 2 and lose event 901 as well, ru: Перейдёт на offset 2 и потеряет ещё и 901 }
            - { en: Move to offset 1 and store event 901, ru: Перейдёт на offset 1 и сохранит 901 }
            - en: "Fail: latest applies only without a committed offset"
              ru: "Упадёт: latest действует, только если нет коммита offset"
          right: 1
          because:
            en: The setting also applies when the committed offset is outside the log, and latest means the end of the log.
            ru: Настройка действует и тогда, когда закоммиченный offset оказался вне лога, а latest означает конец лога.
    end:
      tables:
        history.inbox: []
        history.history_events: []
      log: { tickets.status.v1: { 0: [{ event: event-ticket-901, offset: 1 }] } }
      offsets: { history: { tickets.status.v1: { 0: 0 } } }
      lag: { history: { tickets.status.v1: { 0: 2 } } }
      violates:
        inbox: [no-lost-event]
        offset-first: [no-lost-event]
  none:
    title: { en: "down for 3 days, reset=none", ru: "простой 3 дня, reset=none" }
    groups:
      history: { reset: none }
    invariants: [contiguous-checkpoint]
    steps:
      - advance: 3d
        expect:
          log: { tickets.status.v1: { 0: [] } }
          offsets: { history: { tickets.status.v1: { 0: 0 } } }
        say:
          en: The topic keeps records for two days, handled or not.
          ru: Через два дня Kafka удаляет из этого топика даже необработанные записи.
      - publisher: { produce: event-ticket-901 }
      - restart: history
      - run: { process: history, until: idle }
        ask:
          question:
            en: Offset 0 is gone, and event 901 waits at offset 1. What will history do with auto.offset.reset=none?
            ru: Записи с offset 0 уже нет, на offset 1 ждёт событие 901. Что сделает history с auto.offset.reset=none?
          answers:
            - { en: "Read event 901, the next record that exists", ru: "Прочитает 901, ближайшую уцелевшую запись" }
            - { en: Get an exception and read nothing, ru: Получит исключение и ничего не прочитает }
            - { en: Wait at offset 0 without an error, ru: Будет без ошибок ждать на offset 0 }
          right: 2
          because:
            en: With none the client never picks a new position itself. Event 900 is still lost, but the loss is noticed.
            ru: С none клиент сам новую позицию не выбирает. Событие 900 всё равно потеряно, но это хотя бы заметят.
      - history: { seek: { partition: 0, offset: 1 } }
        say:
          en: An operator sees the error and decides to continue from the start of the log.
          ru: Оператор видит ошибку и решает читать с начала лога.
      - run: { process: history, until: idle }
    end:
      tables:
        history.inbox: [[event-ticket-901]]
        history.history_events: [[event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]]
      log: { tickets.status.v1: { 0: [{ event: event-ticket-901, offset: 1 }] } }
      offsets: { history: { tickets.status.v1: { 0: 2 } } }
      lag: { history: { tickets.status.v1: { 0: 0 } } }
      violates:
        inbox: [no-lost-event]
        offset-first: [no-lost-event, contiguous-checkpoint]
