id: group-position-gone
title:
  en: A long downtime, or an operator moves the offset
  ru: Долгий простой и ручной сдвиг offset
intro:
  en: >-
    The history service goes down while agents keep working on ticket-42. The on-call engineer must bring it back
    without gaps or duplicates in the history.
  ru: >-
    Сервис history лежит, а поддержка продолжает работать с ticket-42. Дежурному нужно поднять его так, чтобы в истории
    не было ни дыр, ни дублей.
teaches:
  en: >-
    A committed offset can expire or be overwritten while the records are still in the log. Resetting the offset to
    replay the log is safe, because the inbox filters out duplicates; jumping ahead loses events.
  ru: >-
    Даже если записи на месте, закоммиченный offset может истечь, а оператор может его сдвинуть. Перечитать лог (replay)
    не страшно: inbox отсеет дубли. А при прыжке вперёд события теряются.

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
  # While the group has no members, the broker accepts this client's commit for any partition.
  operator: { group: history, partitions: [0] }
  member: { group: history, subscribe: true }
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
      en: history picks its partition itself (assign, not subscribe). It commits offsets for the group but never joins it.
      ru: history сам выбирает партицию (assign, а не subscribe). Offset группы он коммитит, но в саму группу не входит.
  - publisher: { produce: event-ticket-901 }

branches:
  expired-earliest:
    title: { en: "down for 8 days, reset=earliest", ru: "простой 8 дней, reset=earliest" }
    groups:
      history: { reset: earliest }
    steps:
      - advance: 8d
        expect:
          log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
          offsets: { history: { tickets.status.v1: { 1: "-" } } }
        ask:
          question:
            en: >-
              history stays down for 8 days. The topic keeps records for 30, and the broker has default settings. What
              happens to the committed offset?
            ru: >-
              history не будет работать 8 дней. Топик хранит записи 30 дней, настройки брокера стандартные. Что будет с
              закоммиченным offset?
          answers:
            - {
                en: It stays as long as the topic keeps the records,
                ru: "Он будет храниться, пока в топике лежат записи",
              }
            - {
                en: It stays until an operator deletes the group,
                ru: "Он будет храниться, пока группу не удалят вручную",
              }
            - { en: "It expires, although the records are still there", ru: "Он истечёт, хотя записи ещё на месте" }
          right: 3
          because:
            en: >-
              Offsets have their own retention, 7 days. With assign it counts from the last commit.
            ru: >-
              У offset свой срок хранения, 7 дней. При assign он идёт с последнего коммита.
      - restart: history
      - run: { process: history, until: idle }
        say:
          en: history rereads the whole log. The inbox makes that harmless.
          ru: history перечитывает весь лог. С inbox это безопасно.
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
    title: { en: "down for 8 days, reset=latest", ru: "простой 8 дней, reset=latest" }
    groups:
      history: { reset: latest }
    steps:
      - advance: 8d
        expect:
          log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
          offsets: { history: { tickets.status.v1: { 1: "-" } } }
        say:
          en: With assign an offset expires 7 days after its commit. Records stay for 30.
          ru: При assign offset живёт 7 дней после коммита. Записи здесь живут 30 дней.
      - restart: history
        ask:
          question:
            en: history restarts with auto.offset.reset=latest. Event 901 is still in Kafka. Where will history begin?
            ru: history перезапускается с auto.offset.reset=latest. Событие 901 всё ещё в Kafka. Откуда он начнёт читать?
          answers:
            - { en: "At offset 2, after event 901", ru: "С offset 2, уже после события 901" }
            - { en: "At offset 1, the latest record in the log", ru: "С offset 1, самой свежей записи в логе" }
            - { en: "At offset 0, because the group counts as new", ru: "С offset 0: группа теперь считается новой" }
          right: 1
          because:
            en: Without a committed offset, latest skips everything that arrived while history was down.
            ru: Закоммиченного offset нет, и latest пропускает всё, что пришло за время простоя.
      - run: { process: history, until: idle }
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
    title: { en: "down for 8 days, reset=none", ru: "простой 8 дней, reset=none" }
    groups:
      history: { reset: none, committed: { 1: 0 } }
    steps:
      - advance: 8d
        expect:
          log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
          offsets: { history: { tickets.status.v1: { 1: "-" } } }
        say:
          en: With assign an offset expires 7 days after its commit. Records stay for 30.
          ru: При assign offset живёт 7 дней после коммита. Записи здесь живут 30 дней.
      - restart: history
      - run: { process: history, until: idle }
        ask:
          question:
            en: The offset has expired, and auto.offset.reset=none. What will history do?
            ru: Offset истёк, в настройках auto.offset.reset=none. Что сделает history?
          answers:
            - { en: Continue after the last event in its inbox, ru: Продолжит после последнего события из inbox }
            - { en: Get an exception and read nothing, ru: Получит исключение и ничего не прочитает }
            - { en: Read the log from offset 0, ru: Прочитает лог с offset 0 }
          right: 2
          because:
            en: With none the client does not guess where to start.
            ru: С none клиент не угадывает, откуда начать.
      - history: { seek: { partition: 1, offset: 0 } }
        say:
          en: An operator picks the start of the log. With an inbox that is safe.
          ru: Оператор выбирает начало лога. С inbox это безопасно.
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
    title: { en: offset moved back, ru: offset сдвинули назад }
    steps:
      - operator: { commit-offset: { partition: 1, offset: 0 } }
        expect: { offsets: { history: { tickets.status.v1: { 1: 0 } } } }
        say:
          en: The broker accepts an offset lower than the committed one.
          ru: Брокер разрешает закоммитить offset меньше прежнего.
      - restart: history
      - run: { process: history, until: idle }
        ask:
          question:
            en: After the operator's reset, event 900 comes again. What will history do with it?
            ru: После ручного сброса offset событие 900 придёт снова. Что с ним сделает history?
          answers:
            - { en: Skip it as a duplicate and go on to 901, ru: Пропустит как дубль и перейдёт к 901 }
            - { en: Store it again and go on to 901, ru: Сохранит ещё раз и перейдёт к 901 }
            - { en: Fail on the primary key and never reach 901, ru: Упадёт на первичном ключе и до 901 не дойдёт }
          right: 1
          because:
            en: Moving an offset does not touch the inbox, so the marker is still there.
            ru: "Сброс offset не затрагивает inbox: маркер на месте."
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
    title: { en: offset moved forward, ru: offset сдвинули вперёд }
    steps:
      - operator: { commit-offset: { partition: 1, offset: 2 } }
        expect: { lag: { history: { tickets.status.v1: { 1: 0 } } } }
        say:
          en: The operator wants to get rid of the lag.
          ru: Оператор хочет избавиться от лага.
      - restart: history
        ask:
          question:
            en: history restarts with auto.offset.reset=earliest and has not handled event 901. Where will it begin?
            ru: history перезапускается с auto.offset.reset=earliest, событие 901 не обработано. Откуда он начнёт читать?
          answers:
            - { en: "At offset 0, as earliest says", ru: "С offset 0, как требует earliest" }
            - { en: "At offset 1, which it committed itself", ru: "С offset 1, который закоммитил сам" }
            - { en: "At offset 2, which the operator committed", ru: "С offset 2, который закоммитил оператор" }
          right: 3
          because:
            en: The last commit wins, and auto.offset.reset applies only when there is no usable offset.
            ru: Действует последний коммит, а auto.offset.reset нужен, только когда подходящего offset нет.
      - run: { process: history, until: idle }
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
  subscribed:
    title: { en: a subscribed group becomes empty, ru: группа с subscribe опустела }
    steps:
      - member: join
        say:
          en: "This consumer uses subscribe. It only polls: it stores and commits nothing."
          ru: Этот консьюмер использует subscribe. Он только делает poll, ничего не сохраняет и не коммитит.
      - advance: 3s
      - member: fetch
        expect: { records: [event-ticket-901] }
      - member: fetch
        expect: { records: [] }
      - advance: 2d
        expect: { assignment: { history: { member: [0, 1, 2] } } }
      - member: leave
      - advance: 6d
        ask:
          question:
            en: >-
              Offsets are kept for 7 days. The last commit was 2 days ago, and the only member has just left. Will the
              offset still be there in 6 days?
            ru: >-
              Offset хранится 7 дней. Последний коммит был 2 дня назад, единственный участник только что вышел из группы.
              Останется ли offset через 6 дней?
          answers:
            - en: "No: the 7 days count from the last commit"
              ru: "Нет: 7 дней считаются с последнего коммита"
            - en: "Yes: the 7 days count from when the member left"
              ru: "Да: 7 дней считаются с выхода участника"
            - en: "No: an empty group loses its offsets at once"
              ru: "Нет: пустая группа сразу теряет offset"
          right: 2
          because:
            en: While a member subscribes to the topic, the offset does not expire at all.
            ru: Пока в группе есть участник с подпиской на топик, offset вообще не истекает.
      - check:
          offsets: { history: { tickets.status.v1: { 1: 1 } } }
        say:
          en: >-
            The commit is 8 days old, yet the group is still at offset 1.
          ru: "Коммиту уже 8 дней, а группа по-прежнему на offset 1."
      - advance: 2d
        expect: { offsets: { history: { tickets.status.v1: { 1: "-" } } } }
        say:
          en: Now the group has been empty for more than 7 days.
          ru: Теперь группа пустует дольше 7 дней.
      - restart: history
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
