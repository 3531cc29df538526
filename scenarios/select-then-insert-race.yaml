id: select-then-insert-race
title:
  en: Two consumers SELECT, then INSERT
  ru: "Два консьюмера: SELECT, потом INSERT"
intro:
  en: >-
    An agent resolves ticket-42, and two instances of history get the same event. The team's report must count the
    ticket only once.
  ru: >-
    Поддержка решила ticket-42, и событие досталось двум инстансам history. В отчёт тикет должен попасть один раз.
teaches:
  en: >-
    Both consumers looked for the marker, found nothing and stored the event. This is a check-then-act race: a SELECT
    that finds no row does not block another INSERT. A unique key on event_id does: it stops the second consumer.
  ru: >-
    Оба консьюмера поискали маркер, не нашли и сохранили событие. Это гонка check-then-act: SELECT, который ничего не
    нашёл, не мешает чужому INSERT. Второго консьюмера останавливает уникальный ключ на event_id.

databases:
  history: { schema: history }
  # The same two tables with no keys.
  keyless:
    schema: |
      CREATE TABLE inbox (event_id text NOT NULL);
      CREATE TABLE history_events (
        event_id    text        NOT NULL,
        ticket_id   text        NOT NULL,
        from_status text        NOT NULL,
        to_status   text        NOT NULL,
        changed_at  timestamptz NOT NULL
      );
    roles: { marker: inbox, effect: history_events }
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
  keyless: { topic: tickets.status.v1, reset: earliest, committed: { 0: 0 } }
processes:
  history-1:
    {
      program: history,
      variant: check-then-insert,
      group: history,
      database: history,
      subscribe: true,
      on-unknown: seek-back,
    }
  history-2:
    {
      program: history,
      variant: check-then-insert,
      group: history,
      database: history,
      subscribe: true,
      on-unknown: seek-back,
    }
  keyless-1: { program: history, variant: check-then-insert, group: keyless, database: keyless, subscribe: true }
  keyless-2: { program: history, variant: check-then-insert, group: keyless, database: keyless, subscribe: true }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome

steps:
  - publisher: { produce: event-ticket-900 }
  - advance: 6s
    expect:
      assignment:
        history: { history-1: [0], history-2: [] }
        keyless: { keyless-1: [0], keyless-2: [] }
    say:
      en: >-
        Two instances of history share each database. The tables in the database "history" have primary keys; those in
        "keyless" have none.
      ru: На каждую базу по два инстанса history. В базе history у таблиц есть первичные ключи, в keyless их нет.

branches:
  without-key:
    title: { en: no unique key, ru: без уникального ключа }
    steps:
      - run: { process: keyless-1, until: tryInbox }
        say:
          en: The consumer hangs between SELECT and INSERT (here tryInbox is a plain INSERT).
          ru: Он зависает между SELECT и INSERT (tryInbox здесь — обычный INSERT).
      - advance: 5m
        expect: { assignment: { keyless: { keyless-2: [0] } } }
        say:
          en: The partition moves to keyless-2 while keyless-1 is processing the record.
          ru: Партиция переходит к keyless-2, хотя keyless-1 ещё обрабатывает запись.
      - run: { process: keyless-2, until: tryInbox }
        say:
          en: Both have now read an empty inbox, so both treat the event as new.
          ru: Оба увидели пустой inbox, и оба считают событие новым.
      - run: { process: keyless-1, until: commit }
      - run: keyless-2
        expect: { outcome: applied, offsets: { keyless: { tickets.status.v1: { 0: 1 } } } }
        ask:
          question:
            en: >-
              keyless-1 has inserted the marker but not committed. The table has no unique key. What happens when
              keyless-2 runs the same INSERT?
            ru: >-
              keyless-1 вставил маркер, но не закоммитил. Уникального ключа в таблице нет. Что будет с таким же INSERT у
              keyless-2?
          answers:
            - { en: It waits until keyless-1 ends its transaction, ru: Он будет ждать конца транзакции keyless-1 }
            - { en: "It succeeds at once, and keyless-2 commits", ru: "Он сразу пройдёт, и keyless-2 сделает commit" }
            - { en: "It fails, because the SELECT result is out of date", ru: "Он упадёт: результат SELECT устарел" }
          right: 2
          because:
            en: Without a unique key two equal rows do not conflict, and READ COMMITTED does not recheck the SELECT.
            ru: Без уникального ключа одинаковые строки не конфликтуют, а SELECT в READ COMMITTED не перепроверяется.
      - run: keyless-1
        expect: { outcome: applied }
        say:
          en: keyless-1 is out of the group. That stops its offset commit, but not its COMMIT in PostgreSQL.
          ru: keyless-1 уже не в группе. Offset он закоммитить не может, а транзакцию в PostgreSQL — может.
    end:
      tables:
        history.inbox: []
        history.history_events: []
        keyless.inbox: [[event-ticket-900], [event-ticket-900]]
        keyless.history_events:
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
      offsets:
        history: { tickets.status.v1: { 0: 0 } }
        keyless: { tickets.status.v1: { 0: 1 } }
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      violates: [one-row-per-event]
  with-key:
    title: { en: primary key on event_id, ru: первичный ключ на event_id }
    steps:
      - run: { process: history-1, until: tryInbox }
        say:
          en: The consumer hangs between SELECT and INSERT (here tryInbox is a plain INSERT).
          ru: Он зависает между SELECT и INSERT (tryInbox здесь — обычный INSERT).
      - advance: 5m
        expect: { assignment: { history: { history-2: [0] } } }
      - run: { process: history-2, until: tryInbox }
        say:
          en: Both have now read an empty inbox, so both treat the event as new.
          ru: Оба увидели пустой inbox, и оба считают событие новым.
      - run: { process: history-1, until: commit }
      - run: history-2
        expect: { blocked: history-1, outcome: unknown, error: "23505", constraint: inbox_pkey }
        ask:
          question:
            en: >-
              history-1 has inserted the marker but not committed. Here event_id is the primary key. What happens when
              history-2 runs the same INSERT?
            ru: >-
              history-1 вставил маркер, но не закоммитил. Здесь event_id — первичный ключ. Что будет с таким же INSERT у
              history-2?
          answers:
            - { en: It waits until history-1 ends its transaction, ru: Он будет ждать конца транзакции history-1 }
            - { en: "It succeeds: an uncommitted row is invisible", ru: "Он пройдёт: незакоммиченную строку не видно" }
            - { en: It fails at once with a unique violation, ru: Он сразу упадёт с unique violation }
          right: 1
          because:
            en: The key is already in the unique index, but history-1 may still roll back.
            ru: Ключ уже в уникальном индексе, но history-1 ещё может откатиться.
      - run: history-1
        expect:
          outcome: applied
          resumed: [history-2]
          tables: { history.inbox: [[event-ticket-900]] }
          offsets: { history: { tickets.status.v1: { 0: 0 } } }
        say:
          en: >-
            The COMMIT makes the conflict final: the key catches what the SELECT missed. history-1 cannot commit the
            offset, because it is out of the group.
          ru: >-
            SELECT дубля не заметил, но после COMMIT срабатывает первичный ключ. history-1 уже не в группе и закоммитить
            offset не может.
      - run: history-2
        expect: { outcome: already-applied }
        say:
          en: The marker is committed now, so the retry sees it.
          ru: Маркер уже закоммичен, поэтому при ретрае SELECT его находит.
    end:
      tables:
        keyless.inbox: []
        keyless.history_events: []
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      offsets:
        keyless: { tickets.status.v1: { 0: 0 } }
        history: { tickets.status.v1: { 0: 1 } }
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      violates: []
