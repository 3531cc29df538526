id: sequence-gap
title:
  en: The row with the lower seq commits later
  ru: Строка с меньшим seq коммитится позже
intro:
  en: >-
    Two support agents update ticket-42 and ticket-43 at the same time. Their manager sees a change only if the relay
    delivers it from the outbox to history.
  ru: >-
    Двое сотрудников поддержки одновременно меняют ticket-42 и ticket-43. Руководитель увидит только то, что relay
    доставит из outbox в history.
teaches:
  en: >-
    A row gets its seq at INSERT but becomes visible at COMMIT. Row 1 appeared when the cursor was already at 2, so the
    relay skipped it permanently. A polling publisher avoids this sequence gap bug by selecting on published_at IS NULL.
  ru: >-
    Строка получает seq при INSERT, а видна становится после COMMIT. Строка 1 появилась, когда курсор уже стоял на 2, и
    relay пропустил её навсегда. Это типичный баг polling publisher с курсором. Выборка по published_at IS NULL такую
    строку находит.

databases:
  tickets:
    schema: |
      CREATE TABLE outbox (
        seq          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id     text   NOT NULL UNIQUE,
        ticket_id    text   NOT NULL,
        published_at timestamptz
      );
    roles: { source: outbox }
  history:
    schema: CREATE TABLE history_events (event_id text PRIMARY KEY)
    roles: { effect: history_events }
topics:
  tickets.status.v1: { partitions: 1 }
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 0: 0 } }
actors:
  long-request:
    database: tickets
    formerly: W1
    listing: &long-request |
      BEGIN
      INSERT INTO outbox (event_id, ticket_id)
        VALUES (:event_id, :ticket_id) RETURNING seq
      COMMIT
  quick-request:
    database: tickets
    formerly: W2
    listing: *long-request
  poller-1: { database: tickets, memory: { cursor: 0 }, formerly: R1 }
  poller-2: { database: tickets, memory: { cursor: 0 }, formerly: R2 }
  history:
    database: history
    group: history
    formerly: C1
    listing: |
      INSERT INTO history_events VALUES (:event_id)
      commit offset  -- once per batch
invariants:
  - no-lost-event
  - one-row-per-event

steps:
  - long-request: BEGIN
  - long-request: INSERT INTO outbox (event_id, ticket_id) VALUES ('event-ticket-900', 'ticket-42') RETURNING seq
    expect: { rows: [[1]] }
    say:
      en: The ticket service handles both requests in parallel. This one will take longer.
      ru: Сервис тикетов обрабатывает оба запроса параллельно. Этот займёт больше времени.
  - quick-request: BEGIN
  - quick-request: INSERT INTO outbox (event_id, ticket_id) VALUES ('event-ticket-901', 'ticket-43') RETURNING seq
    expect: { rows: [[2]] }
  - quick-request: COMMIT

branches:
  cursor:
    title: { en: polling by a seq cursor, ru: опрос с курсором по seq }
    actors:
      poller-1:
        listing: |
          SELECT seq, event_id, ticket_id FROM outbox
            WHERE seq > :cursor ORDER BY seq
          for each row
            send to tickets.status.v1 key :ticket_id
            SELECT seq FROM outbox WHERE event_id = :event_id  -- the next :cursor
          end
    steps:
      - poller-1: SELECT seq, event_id, ticket_id FROM outbox WHERE seq > ${cursor} ORDER BY seq
        as: batch
        expect: { rows: [[2, event-ticket-901, ticket-43]] }
        ask:
          question:
            en: long-request has not committed yet. The relay poller-1 polls for rows above its cursor, which starts at 0. What will it get?
            ru: Транзакция long-request ещё открыта. Relay poller-1 выбирает строки после курсора, а курсор равен 0. Что он получит?
          answers:
            - { en: "Rows 1 and 2, at once", ru: "Строки 1 и 2, сразу" }
            - { en: "Rows 1 and 2, after waiting for long-request", ru: "Строки 1 и 2, когда дождётся long-request" }
            - { en: "Only row 2, at once", ru: "Только строку 2, сразу" }
          right: 3
          because:
            en: A SELECT neither sees an uncommitted row nor waits for it.
            ru: Незакоммиченную строку SELECT не видит и не ждёт.
      - poller-1:
          { produce: { topic: tickets.status.v1, key: "${each.ticket_id}", value: { event_id: "${each.event_id}" } } }
        each: batch
        expect: { records: [event-ticket-901] }
      - poller-1: SELECT seq FROM outbox WHERE event_id = ${batch.last.event_id}
        as: cursor
        expect: { rows: [[2]] }
        say:
          en: poller-1 keeps the seq of the last event that it sent in memory. That number is its cursor.
          ru: poller-1 запоминает seq последнего отправленного события. Это число в памяти и есть курсор.
      - long-request: COMMIT
        expect: { tag: COMMIT }
      - poller-1: SELECT seq, event_id, ticket_id FROM outbox WHERE seq > ${cursor} ORDER BY seq
        expect: { rows: [] }
        ask:
          question:
            en: Row 1 is committed now and has never been sent. What will poller-1's next poll return?
            ru: Строка 1 закоммичена и ещё не отправлена. Что вернёт следующий опрос poller-1?
          answers:
            - { en: No rows and no error, ru: Пустой результат без ошибки }
            - { en: "Row 1, as the latest commit", ru: Строку 1 как самую свежую }
            - { en: "Rows 1 and 2, in seq order", ru: Строки 1 и 2 по порядку seq }
          right: 1
          because:
            en: poller-1 asks for seq above 2, and the late row has seq 1.
            ru: poller-1 ищет seq больше 2, а у опоздавшей строки seq 1.
      - advance: 1h
      - poller-1: SELECT seq, event_id, ticket_id FROM outbox WHERE seq > ${cursor} ORDER BY seq
        expect: { rows: [] }
        say:
          en: "Waiting does not help: the cursor never moves back."
          ru: "Ждать бесполезно: назад курсор не двигается."
      - history: fetch
        as: batch
        expect: { records: [event-ticket-901] }
      - history: INSERT INTO history_events VALUES (${each.event})
        each: batch
        concludes: applied
      - history: { commit-offset: 1 }
    end:
      tables:
        tickets.outbox: [[1, event-ticket-900, ticket-42, ~], [2, event-ticket-901, ticket-43, ~]]
        history.history_events: [[event-ticket-901]]
      log:
        tickets.status.v1: { 0: [event-ticket-901] }
      offsets:
        history: { tickets.status.v1: { 0: 1 } }
      violates: [no-lost-event]
  flag:
    title: { en: polling by published_at, ru: опрос по published_at }
    actors:
      poller-1:
        listing: |
          SELECT seq, event_id, ticket_id FROM outbox
            WHERE published_at IS NULL ORDER BY seq
          for each row
            send to tickets.status.v1 key :ticket_id
            UPDATE outbox SET published_at = now() WHERE seq = :seq
          end
    steps:
      - poller-1: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: batch
        expect: { rows: [[2, event-ticket-901, ticket-43]] }
      - poller-1:
          { produce: { topic: tickets.status.v1, key: "${each.ticket_id}", value: { event_id: "${each.event_id}" } } }
        each: batch
        expect: { records: [event-ticket-901] }
      - poller-1: UPDATE outbox SET published_at = now() WHERE seq = ${each.seq}
        each: batch
        expect: { count: 1 }
      - long-request: COMMIT
        expect: { tag: COMMIT }
      - poller-1: SELECT seq, event_id, ticket_id FROM outbox WHERE published_at IS NULL ORDER BY seq
        as: batch
        expect: { rows: [[1, event-ticket-900, ticket-42]] }
        ask:
          question:
            en: This relay selects by published_at and has already sent row 2. What will its next poll return?
            ru: Этот relay выбирает строки по published_at и уже отправил строку 2. Что вернёт следующий опрос?
          answers:
            - { en: "No rows: the relay is past row 1", ru: "Ничего: строку 1 relay уже проскочил" }
            - { en: "Row 1, although it is out of order", ru: "Строку 1, хоть и не по порядку" }
            - { en: "Row 1, and row 2 once more", ru: Строку 1 и ещё раз строку 2 }
          right: 2
          because:
            en: Each row has its own mark, so a late commit cannot hide it.
            ru: Отметка у каждой строки своя, поэтому поздний commit не страшен.
      - poller-1:
          { produce: { topic: tickets.status.v1, key: "${each.ticket_id}", value: { event_id: "${each.event_id}" } } }
        each: batch
        expect: { records: [event-ticket-900] }
      - poller-1: UPDATE outbox SET published_at = now() WHERE seq = ${each.seq}
        each: batch
        expect: { count: 1 }
      - history: fetch
        as: batch
        expect: { records: [event-ticket-901, event-ticket-900] }
      - history: INSERT INTO history_events VALUES (${each.event})
        each: batch
        concludes: applied
      - history: { commit-offset: 2 }
    end:
      tables:
        tickets.outbox:
          - [1, event-ticket-900, ticket-42, "2026-10-03 09:00:00+00"]
          - [2, event-ticket-901, ticket-43, "2026-10-03 09:00:00+00"]
        history.history_events: [[event-ticket-901], [event-ticket-900]]
      log:
        tickets.status.v1: { 0: [event-ticket-901, event-ticket-900] }
      offsets:
        history: { tickets.status.v1: { 0: 2 } }
      violates: []
  second-reader:
    title: { en: a second cursor starts later, ru: второй курсор стартует позже }
    steps:
      - poller-1: SELECT seq, event_id, ticket_id FROM outbox WHERE seq > ${cursor} ORDER BY seq
        as: batch
        expect: { rows: [[2, event-ticket-901, ticket-43]] }
      - poller-1: SELECT seq FROM outbox WHERE event_id = ${batch.last.event_id}
        as: cursor
        expect: { rows: [[2]] }
        say:
          en: poller-1 moves its cursor to 2. In this branch it reads rows but does not send them.
          ru: poller-1 сдвигает курсор на 2. В этой ветке он только читает, без отправки.
      - long-request: COMMIT
        expect: { tag: COMMIT }
      - poller-2: SELECT seq, event_id, ticket_id FROM outbox WHERE seq > ${cursor} ORDER BY seq
        as: batch
        expect: { rows: [[1, event-ticket-900, ticket-42], [2, event-ticket-901, ticket-43]] }
        ask:
          question:
            en: A second relay, poller-2, starts now with its own cursor at 0 and runs the same query as poller-1. What will it get?
            ru: Запускается второй relay, poller-2. Запрос у него тот же, а курсор свой и равен 0. Что он получит?
          answers:
            - en: Only row 2, as poller-1 did
              ru: Только строку 2, как и poller-1
            - en: "Only row 1: poller-1 has taken row 2"
              ru: "Только строку 1: строку 2 забрал poller-1"
            - en: Rows 1 and 2
              ru: Строки 1 и 2
          right: 3
          because:
            en: Both are committed by now. Whether a cursor skips a row depends on when the relay polls.
            ru: Обе уже закоммичены. Пропустит ли курсор строку, зависит от момента опроса.
      - poller-2: SELECT seq FROM outbox WHERE event_id = ${batch.last.event_id}
        as: cursor
        expect: { rows: [[2]] }
      - poller-1: SELECT seq, event_id, ticket_id FROM outbox WHERE seq > ${cursor} ORDER BY seq
        expect: { rows: [] }
        say:
          en: Both cursors are at 2, yet poller-1 has never seen row 1. A cursor does not prove that every row below it was read.
          ru: Оба курсора стоят на 2, но poller-1 строку 1 так и не видел. Курсор не гарантирует, что всё до него прочитано.
      - poller-2:
          { produce: { topic: tickets.status.v1, key: "${each.ticket_id}", value: { event_id: "${each.event_id}" } } }
        each: batch
        expect: { records: [event-ticket-900, event-ticket-901] }
        say:
          en: Event 900 survives only because poller-2 happened to start late.
          ru: "Событие 900 уцелело случайно: просто poller-2 запустился позже."
      - history: fetch
        as: batch
        expect: { records: [event-ticket-900, event-ticket-901] }
      - history: INSERT INTO history_events VALUES (${each.event})
        each: batch
        concludes: applied
      - history: { commit-offset: 2 }
    end:
      tables:
        tickets.outbox: [[1, event-ticket-900, ticket-42, ~], [2, event-ticket-901, ticket-43, ~]]
        history.history_events: [[event-ticket-900], [event-ticket-901]]
      log:
        tickets.status.v1: { 0: [event-ticket-900, event-ticket-901] }
      offsets:
        history: { tickets.status.v1: { 0: 2 } }
      violates: []
