id: lesson-select-then-insert-race
title:
  en: Look first, then insert
  ru: Сначала SELECT, потом INSERT
teaches:
  en: Two consumers look for the marker at once, and both find nothing. Only a unique key stops the second row; the SELECT never could.
  ru: Два консюмера одновременно ищут маркер, и оба видят «пусто». Вторую строку останавливает только уникальный ключ; SELECT этого не может.

databases:
  history: { schema: history }
  # The same two tables without a single key.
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
      en: The service runs on two databases, in two instances each. The only partition goes to the first instance.
      ru: Сервис работает с двумя базами, в двух экземплярах на каждую. Единственная partition достаётся первому.

branches:
  without-key:
    title: { en: the inbox has no unique key, ru: у inbox нет уникального ключа }
    steps:
      - run: { process: keyless-1, until: tryInbox }
        say:
          en: It takes the record and looks for the marker with a SELECT. There is none. Before it can insert one, it stalls.
          ru: Он берёт запись и ищет маркер через SELECT. Маркера нет. Вставить его он не успевает и зависает.
      - advance: 5m
        expect: { assignment: { keyless: { keyless-2: [0] } } }
        say:
          en: Five minutes without a poll, and the group gives the partition to the second instance. The offset is still 0.
          ru: Пять минут без poll — и группа отдаёт partition второму экземпляру. Offset по-прежнему 0.
      - run: { process: keyless-2, until: tryInbox }
        say:
          en: The same record, the same SELECT, the same answer.
          ru: Та же запись, тот же SELECT, тот же ответ.
      - run: { process: keyless-1, until: commit }
        say:
          en: The first instance wakes up. It has seen no marker, so it inserts marker and row.
          ru: Первый экземпляр просыпается. Маркера он не видел, поэтому вставляет маркер и строку.
      - run: keyless-2
        expect: { outcome: applied, offsets: { keyless: { tickets.status.v1: { 0: 1 } } } }
        ask:
          en: The second one has seen no marker either. Does anything in the database stop it?
          ru: Второй экземпляр тоже не видел маркера. Остановит ли его что-нибудь в базе?
        say:
          en: "Nothing does: without a unique key each of them inserts a marker."
          ru: "Ничто: без уникального ключа каждый вставляет свой маркер."
      - run: keyless-1
        expect: { outcome: applied }
        say:
          en: The first commits as well. Two outcomes "applied", two rows, one fact.
          ru: Первый тоже делает commit. Два исхода applied, две строки, один факт.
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
    title: { en: event_id is the primary key, ru: event_id — первичный ключ }
    steps:
      - run: { process: history-1, until: tryInbox }
        say:
          en: The same program on the schema of the lesson. It looks, finds nothing, and stalls.
          ru: Та же программа на схеме из урока. Она ищет, ничего не находит и зависает.
      - advance: 5m
        expect: { assignment: { history: { history-2: [0] } } }
      - run: { process: history-2, until: tryInbox }
        say:
          en: The second instance finds nothing either. The SELECT has warned nobody.
          ru: Второй экземпляр тоже ничего не находит. SELECT никого не предупредил.
      - run: { process: history-1, until: commit }
      - run: history-2
        expect: { blocked: history-1, outcome: unknown, error: "23505", constraint: inbox_pkey }
        ask:
          en: The marker of the first is in the index, not yet committed. What can PostgreSQL answer to the second?
          ru: Маркер первого уже в индексе, но ещё не закоммичен. Что PostgreSQL может ответить второму?
        say:
          en: "Nothing until the first is through: the second waits."
          ru: "Ничего, пока первый не закончит: второй ждёт."
      - run: history-1
        expect:
          outcome: applied
          resumed: [history-2]
          tables: { history.inbox: [[event-ticket-900]] }
          offsets: { history: { tickets.status.v1: { 0: 0 } } }
        say:
          en: "The first commits, and now the second gets 23505: unknown, a rollback, and the offset stays."
          ru: "Первый делает commit, и только теперь второй получает 23505: unknown, rollback, offset остаётся на месте."
      - run: history-2
        expect: { outcome: already-applied }
        say:
          en: The record comes again. This time the SELECT finds the marker, and the offset moves on.
          ru: Запись приходит снова. Теперь SELECT находит маркер, и offset сдвигается.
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
