id: concurrent-duplicate
title:
  en: Two consumers handle one event at once
  ru: Одно событие сразу у двух консьюмеров
intro:
  en: >-
    An agent resolves ticket-42. One instance of history hangs on the event and another takes over, but the report must
    count the ticket only once.
  ru: >-
    Поддержка решила ticket-42. Один инстанс history завис на этом событии, его подхватил другой, а в отчёте тикет нужен
    один раз.
teaches:
  en: >-
    ON CONFLICT DO NOTHING waited for the transaction that held the marker. If that transaction commits, the second
    consumer skips the event; if it rolls back, the second consumer stores it. Either way there is one row: this
    deduplication has no check-then-act race.
  ru: >-
    ON CONFLICT DO NOTHING дождался конца транзакции, которая заняла маркер. После её commit второй консьюмер пропускает
    событие, после rollback сохраняет сам. Строка в любом случае одна: в такой дедупликации нет гонки check-then-act.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 1 }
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
  history: { topic: tickets.status.v1, reset: earliest, committed: { 0: 0 } }
processes:
  history-1: { program: history, variant: inbox, group: history, database: history, subscribe: true }
  history-2: { program: history, variant: inbox, group: history, database: history, subscribe: true }
actors:
  observer:
    database: history
    listing: |
      SELECT event_id FROM inbox
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - repository-contract
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
  - advance: 6s
    expect: { assignment: { history: { history-1: [0], history-2: [] } } }
  - run: { process: history-1, until: saveHistory }
    say:
      en: history-1 hangs right after inserting the marker.
      ru: Он вставил маркер и завис.
  - observer: SELECT event_id FROM inbox
    expect: { rows: [] }
    say:
      en: Other sessions cannot read the marker until it is committed.
      ru: Пока маркер не закоммичен, другие сессии его не видят.
  - advance: 5m
    expect: { assignment: { history: { history-2: [0] } } }
    say:
      en: The partition moves to history-2 while history-1 is processing the record.
      ru: Партиция переходит к history-2, хотя history-1 ещё обрабатывает запись.

branches:
  commit:
    title: { en: history-1 commits, ru: history-1 делает commit }
    steps:
      - run: history-2
        expect: { blocked: history-1, outcome: already-applied }
        ask:
          question:
            en: history-2 inserts the same marker with ON CONFLICT DO NOTHING. What will its tryInbox do?
            ru: history-2 вставляет тот же маркер с ON CONFLICT DO NOTHING. Что сделает его tryInbox?
          answers:
            - en: "Return true at once: it cannot see the other marker"
              ru: "Сразу вернёт true: чужого маркера не видно"
            - { en: "Return false at once: the key is taken", ru: "Сразу вернёт false: ключ занят" }
            - { en: Wait until history-1 ends its transaction, ru: Будет ждать конца транзакции history-1 }
          right: 3
          because:
            en: The key is already in the unique index, but history-1 may still roll back.
            ru: Ключ уже в уникальном индексе, но history-1 ещё может откатиться.
      - run: history-1
        expect: { outcome: applied, resumed: { history-2: 0 } }
        ask:
          question:
            en: >-
              history-1, now out of the group, wakes up and sends COMMIT. What will the waiting tryInbox return in READ
              COMMITTED?
            ru: >-
              history-1, уже выбывший из группы, оживает и отправляет COMMIT. Что вернёт tryInbox у history-2 в READ
              COMMITTED?
          answers:
            - { en: "False: history-1 has stored the event", ru: "False: событие сохранил history-1" }
            - en: "True: only the partition's owner can commit"
              ru: "True: commit пройдёт только у владельца партиции"
            - { en: "An error: the primary key is violated", ru: "Ошибку: нарушен первичный ключ" }
          right: 1
          because:
            en: >-
              PostgreSQL knows nothing about the group, so only the offset commit of history-1 fails. DO NOTHING turns the
              conflict into an empty result.
            ru: >-
              PostgreSQL о группе не знает, так что у history-1 не проходит только коммит offset. А DO NOTHING при
              конфликте просто не возвращает строк.
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      offsets:
        history: { tickets.status.v1: { 0: 1 } }
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      violates: []
  rollback:
    title: { en: history-1 rolls back, ru: history-1 делает rollback }
    steps:
      - run: history-2
        expect: { blocked: history-1, outcome: applied }
      - run: history-1
        fault: { saveHistory: { error: "53100" } }
        expect: { outcome: unknown, resumed: { history-2: 1 } }
        ask:
          question:
            en: history-1 wakes up, and its saveHistory fails with "disk full". What will the waiting tryInbox return?
            ru: history-1 оживает, и его saveHistory падает с ошибкой disk full. Что вернёт tryInbox у history-2?
          answers:
            - { en: "False: history-1 inserted the marker first", ru: "False: history-1 вставил маркер первым" }
            - { en: "True: history-2 inserts its own marker", ru: "True: history-2 вставит свой маркер" }
            - en: "An error: the transaction it waited for has failed"
              ru: "Ошибку: транзакция, которую он ждал, прервана"
          right: 2
          because:
            en: The error aborts the whole transaction of history-1, marker included.
            ru: Ошибка отменяет всю транзакцию history-1 вместе с маркером.
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      offsets:
        history: { tickets.status.v1: { 0: 1 } }
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      violates: []
  killed:
    title: { en: history-1 loses its session, ru: сессию history-1 обрывают }
    steps:
      - run: history-2
        expect: { blocked: history-1, outcome: applied }
      - kill-session: history-1
        expect: { resumed: { history-2: 1 } }
        ask:
          question:
            en: An administrator kills the database session of history-1, which never sent ROLLBACK. What will history-2 do?
            ru: Администратор обрывает сессию history-1 в базе. Сам history-1 ROLLBACK не отправлял. Что сделает history-2?
          answers:
            - en: Keep waiting until history-1 sends ROLLBACK
              ru: "Будет ждать, пока history-1 не отправит ROLLBACK"
            - { en: Find the abandoned marker and skip the event, ru: Найдёт брошенный маркер и пропустит событие }
            - { en: Insert its own marker and store the event, ru: Вставит свой маркер и сохранит событие }
          right: 3
          because:
            en: When a session ends, the server rolls back its open transaction.
            ru: Когда сессия завершается, сервер сам откатывает её транзакцию.
      - run: history-1
        expect: { outcome: unknown, error: 57P01 }
        say:
          en: history-1 finds out only now. It has stored nothing and does not know whether another consumer has.
          ru: >-
            history-1 узнаёт об обрыве только сейчас. Сам он ничего не сохранил, а сохранил ли событие другой консьюмер,
            не знает.
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      offsets:
        history: { tickets.status.v1: { 0: 1 } }
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      violates: []
