id: lesson-retention-before-restart
title:
  en: Retention is faster than the restart
  ru: Retention успевает раньше рестарта
teaches:
  en: A redelivery is possible only while the log keeps the record. Retention does not wait for the group, and auto.offset.reset then decides how much more is lost.
  ru: Повторная доставка возможна, только пока запись хранится в логе. Retention не ждёт группу, а сколько ещё потеряется, решает auto.offset.reset.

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
      en: The process dies before COMMIT. PostgreSQL has rolled back, the group stands at offset 0, and the topic keeps its records for two days.
      ru: Процесс падает перед COMMIT. PostgreSQL всё откатил, группа стоит на offset 0, а топик хранит записи двое суток.

branches:
  in-time:
    title: { en: the restart comes in time, ru: рестарт успевает }
    invariants: [contiguous-checkpoint]
    steps:
      - advance: 1d
      - publisher: { produce: event-ticket-901 }
      - restart: history
      - run: { process: history, until: idle }
        ask:
          en: One day has passed, and the topic keeps two. What will the restarted process read?
          ru: Прошли сутки, а топик хранит записи двое суток. Что прочитает перезапущенный процесс?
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
    title: { en: "too late, auto.offset.reset=earliest", ru: "поздно, auto.offset.reset=earliest" }
    groups:
      history: { reset: earliest }
    invariants: [contiguous-checkpoint]
    steps:
      - advance: 3d
        expect:
          log: { tickets.status.v1: { 0: [] } }
          offsets: { history: { tickets.status.v1: { 0: 0 } } }
        say:
          en: After three days the record is gone, whether somebody has read it or not. The committed offset has stayed where it was.
          ru: Через трое суток записи уже нет, прочитал её кто-нибудь или нет. Сохранённый offset остался на месте.
      - publisher: { produce: event-ticket-901 }
      - restart: history
      - run: { process: history, until: idle }
        ask:
          en: Offset 0 is no longer there. Where does earliest begin, and does the inbox help?
          ru: "Записи с offset 0 больше нет. Откуда начнёт earliest и поможет ли inbox?"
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
    title: { en: "too late, auto.offset.reset=latest", ru: "поздно, auto.offset.reset=latest" }
    groups:
      history: { reset: latest }
    steps:
      - advance: 3d
        expect:
          log: { tickets.status.v1: { 0: [] } }
          offsets: { history: { tickets.status.v1: { 0: 0 } } }
        say:
          en: After three days the record is gone, whether somebody has read it or not. The committed offset has stayed where it was.
          ru: Через трое суток записи уже нет, прочитал её кто-нибудь или нет. Сохранённый offset остался на месте.
      - publisher: { produce: event-ticket-901 }
      - restart: history
      - run: { process: history, until: idle }
        ask:
          en: Event 901 still lies in the log. Will latest read it?
          ru: Событие 901 ещё лежит в логе. Прочитает ли его latest?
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
    title: { en: "too late, auto.offset.reset=none", ru: "поздно, auto.offset.reset=none" }
    groups:
      history: { reset: none }
    invariants: [contiguous-checkpoint]
    steps:
      - advance: 3d
        expect:
          log: { tickets.status.v1: { 0: [] } }
          offsets: { history: { tickets.status.v1: { 0: 0 } } }
        say:
          en: After three days the record is gone, whether somebody has read it or not. The committed offset has stayed where it was.
          ru: Через трое суток записи уже нет, прочитал её кто-нибудь или нет. Сохранённый offset остался на месте.
      - publisher: { produce: event-ticket-901 }
      - restart: history
      - run: { process: history, until: idle }
        ask:
          en: There is no policy to fall back on. What does the consumer do with a position that is not in the log?
          ru: Политики на этот случай нет. Что сделает консюмер с позицией, которой нет в логе?
      - history: { seek: { partition: 0, offset: 1 } }
        say:
          en: The error stops the consumer instead of skipping anything in silence. A person sees it, and decides to go on from the start of the log.
          ru: Ошибка останавливает консюмер, и молча ничего не пропускается. Человек видит её и решает продолжить с начала лога.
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
