id: lesson-group-position-gone
title:
  en: The record is kept, the group's position is not
  ru: Запись на месте, а позиции группы больше нет
teaches:
  en: A redelivery needs two things, a record in the log and a position before it. The committed offset can expire, and anybody can overwrite it.
  ru: Для повторной доставки нужны и запись в логе, и позиция перед ней. Сохранённый offset может истечь, и перезаписать его может кто угодно.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3, config: { retention.ms: 30d } }
broker: { offsets.retention.minutes: 7d }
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
  history: { topic: tickets.status.v1, reset: earliest }
processes:
  history: { program: history, variant: inbox, group: history, partitions: [1], database: history }
actors:
  # Whatever partition a client reads itself, the broker takes its commit for any other.
  operator: { group: history, partitions: [0] }
invariants:
  - one-row-per-event
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - repository-contract
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
  - run: history
    expect: { outcome: applied, offsets: { history: { tickets.status.v1: { 1: 1 } } } }
  - crash: history
    say:
      en: The service goes down, and nobody starts it again for a while.
      ru: Сервис падает, и какое-то время его никто не поднимает.
  - publisher: { produce: event-ticket-901 }

branches:
  expired-earliest:
    title: { en: "the offset has expired, auto.offset.reset=earliest", ru: "offset истёк, auto.offset.reset=earliest" }
    groups:
      history: { reset: earliest }
    steps:
      - advance: 8d
        expect:
          log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
          offsets: { history: { tickets.status.v1: { 1: "-" } } }
        say:
          en: Seven days after the commit the broker forgets it, since the group has no members. The topic keeps its records for thirty.
          ru: Через семь дней после подтверждения брокер его забывает, ведь участников в группе нет. Записи топик хранит тридцать.
      - restart: history
      - run: { process: history, until: idle }
        ask:
          en: Both records are in the log. Which of them will be read, and what will be concluded?
          ru: Обе записи в логе. Какие из них будут прочитаны и каким будет вывод?
    end:
      tables:
        history.inbox: [[event-ticket-900], [event-ticket-901]]
        history.history_events:
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
          - [event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 2 } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates:
        inbox: []
        no-inbox: [one-row-per-event]
  expired-latest:
    title: { en: "the offset has expired, auto.offset.reset=latest", ru: "offset истёк, auto.offset.reset=latest" }
    groups:
      history: { reset: latest }
    steps:
      - advance: 8d
        expect:
          log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
          offsets: { history: { tickets.status.v1: { 1: "-" } } }
        say:
          en: Seven days after the commit the broker forgets it, since the group has no members. The topic keeps its records for thirty.
          ru: Через семь дней после подтверждения брокер его забывает, ведь участников в группе нет. Записи топик хранит тридцать.
      - restart: history
      - run: { process: history, until: idle }
        ask:
          en: Event 901 was written while the service was down. Will it be read?
          ru: Событие 901 записано, пока сервис лежал. Будет ли оно прочитано?
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: "-" } } }
      lag: { history: { tickets.status.v1: { 1: "-" } } }
      violates:
        inbox: [no-lost-event]
        no-inbox: [no-lost-event]
  expired-none:
    title: { en: "the offset has expired, auto.offset.reset=none", ru: "offset истёк, auto.offset.reset=none" }
    groups:
      history: { reset: none, committed: { 1: 0 } }
    steps:
      - advance: 8d
        expect:
          log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
          offsets: { history: { tickets.status.v1: { 1: "-" } } }
        say:
          en: Seven days after the commit the broker forgets it, since the group has no members. The topic keeps its records for thirty.
          ru: Через семь дней после подтверждения брокер его забывает, ведь участников в группе нет. Записи топик хранит тридцать.
      - restart: history
      - run: { process: history, until: idle }
        ask:
          en: Nothing is committed, and no policy says where to begin. What does the consumer do?
          ru: Ничего не подтверждено, и политики нет. Что сделает консюмер?
      - history: { seek: { partition: 1, offset: 0 } }
        say:
          en: It refuses to guess. A person chooses the beginning, and can afford to, because the inbox knows what is done.
          ru: Угадывать он отказывается. Человек выбирает начало лога и может себе это позволить, потому что inbox знает, что уже обработано.
      - run: { process: history, until: idle }
    end:
      tables:
        history.inbox: [[event-ticket-900], [event-ticket-901]]
        history.history_events:
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
          - [event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 2 } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates:
        inbox: []
        no-inbox: [one-row-per-event]
  moved-back:
    title: { en: an operator has moved the offset back, ru: оператор сдвинул offset назад }
    steps:
      - operator: { commit-offset: { partition: 1, offset: 0 } }
        expect: { offsets: { history: { tickets.status.v1: { 1: 0 } } } }
        say:
          en: The broker compares an offset with nothing. It takes a lower one like any other.
          ru: Брокер ни с чем не сравнивает offset. Меньший он принимает так же, как любой другой.
      - restart: history
      - run: { process: history, until: idle }
        ask:
          en: Event 900 comes a second time, without a crash having asked for it. Does it do any harm?
          ru: Событие 900 приходит второй раз, хотя никакое падение этого не требовало. Повредит ли это?
    end:
      tables:
        history.inbox: [[event-ticket-900], [event-ticket-901]]
        history.history_events:
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
          - [event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 2 } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates:
        inbox: []
        no-inbox: [one-row-per-event]
  moved-forward:
    title: { en: an operator has moved the offset forward, ru: оператор сдвинул offset вперёд }
    steps:
      - operator: { commit-offset: { partition: 1, offset: 2 } }
        expect: { lag: { history: { tickets.status.v1: { 1: 0 } } } }
        say:
          en: Somebody resets the group to the end, to make the lag go away.
          ru: Кто-то сбрасывает группу на конец, чтобы убрать lag.
      - restart: history
      - run: { process: history, until: idle }
        ask:
          en: The record is there, and earliest is configured. Will event 901 be read?
          ru: Запись на месте, и задан earliest. Будет ли прочитано событие 901?
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 2 } } }
      lag: { history: { tickets.status.v1: { 1: 0 } } }
      violates:
        inbox: [no-lost-event, contiguous-checkpoint]
        no-inbox: [no-lost-event, contiguous-checkpoint]
