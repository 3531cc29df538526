id: two-relays-skip-locked
title:
  en: Two relays share an outbox
  ru: Два relay разбирают один outbox
intro:
  en: >-
    The team adds a second relay for speed. Agents pick their work from a board, which must show that ticket-42 is now
    closed.
  ru: >-
    Для скорости команда запускает второй relay. Поддержка берёт задачи с доски, и там должно быть видно, что ticket-42
    закрыт.
teaches:
  en: >-
    With SKIP LOCKED two relays (polling publishers) work in parallel, so events of one ticket can reach Kafka out of
    order. With plain FOR UPDATE the second relay waits: the order is preserved, and a crash only causes duplicates.
  ru: >-
    Со SKIP LOCKED два relay (polling publisher) работают параллельно, и события одного тикета могут попасть в Kafka не
    по порядку. С обычным FOR UPDATE второй relay ждёт: порядок сохраняется, а падение даёт только дубли.

databases:
  tickets:
    schema: |
      CREATE TABLE outbox (
        seq          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
        event_id     text   NOT NULL UNIQUE,
        ticket_id    text   NOT NULL,
        status       text   NOT NULL,
        published_at timestamptz
      );
    rows:
      outbox:
        - { event_id: event-1, ticket_id: ticket-42, status: open }
        - { event_id: event-2, ticket_id: ticket-42, status: in progress }
        - { event_id: event-3, ticket_id: ticket-42, status: resolved }
        - { event_id: event-4, ticket_id: ticket-42, status: closed }
    roles: { source: { table: outbox, pending: published_at } }
  board:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE ticket_board (ticket_id text PRIMARY KEY, status text NOT NULL);
    roles: { effect: inbox }
topics:
  tickets.status.v1: { partitions: 1 }
groups:
  board: { topic: tickets.status.v1, reset: earliest, committed: { 0: 0 } }
actors:
  relay-1:
    database: tickets
    formerly: R1
    listing: &relay |
      BEGIN
      SELECT seq, event_id, ticket_id, status FROM outbox
        WHERE published_at IS NULL ORDER BY seq
        LIMIT 2 FOR UPDATE SKIP LOCKED
      for each row
        send to tickets.status.v1 key :ticket_id
      end
      for each row
        UPDATE outbox SET published_at = now() WHERE seq = :seq
      end
      COMMIT
  relay-2:
    database: tickets
    formerly: R2
    listing: *relay
  board: { database: board, group: board, formerly: C1 }
invariants:
  - no-lost-event
  - key-order
  - one-row-per-event
  - drained

steps:
  - say:
      en: The outbox holds four events of one ticket. Each relay takes two.
      ru: В outbox четыре события одного тикета. Каждый relay берёт по два.
  - relay-1: BEGIN
  - relay-2: BEGIN

branches:
  skip-locked:
    title: { en: "SKIP LOCKED, relay-2 does not wait", ru: "SKIP LOCKED, relay-2 не ждёт" }
    steps:
      - relay-1: |
          SELECT seq, event_id, ticket_id, status FROM outbox WHERE published_at IS NULL
          ORDER BY seq LIMIT 2 FOR UPDATE SKIP LOCKED
        as: batch
        expect: { rows: [[1, event-1, ticket-42, open], [2, event-2, ticket-42, in progress]] }
      - relay-2: |
          SELECT seq, event_id, ticket_id, status FROM outbox WHERE published_at IS NULL
          ORDER BY seq LIMIT 2 FOR UPDATE SKIP LOCKED
        as: batch
        expect: { rows: [[3, event-3, ticket-42, resolved], [4, event-4, ticket-42, closed]], blocked: false }
        say:
          en: relay-1 has locked rows 1 and 2, so relay-2 skips them.
          ru: Строки 1 и 2 заблокировал relay-1, поэтому relay-2 их пропускает.
      - relay-2:
          {
            produce:
              {
                topic: tickets.status.v1,
                key: "${each.ticket_id}",
                value: { event_id: "${each.event_id}", status: "${each.status}" },
              },
          }
        each: batch
      - relay-2: UPDATE outbox SET published_at = now() WHERE seq = ${each.seq}
        each: batch
        expect: { count: 2 }
      - relay-2: COMMIT
      - relay-1:
          {
            produce:
              {
                topic: tickets.status.v1,
                key: "${each.ticket_id}",
                value: { event_id: "${each.event_id}", status: "${each.status}" },
              },
          }
        each: batch
        ask:
          question:
            en: >-
              relay-1 now sends events 1 and 2, with the same key and to the same partition as relay-2. In what order will a
              consumer read the four events?
            ru: >-
              Теперь relay-1 отправляет события 1 и 2: ключ и партиция те же, что у relay-2. В каком порядке консьюмер прочитает
              все четыре?
          answers:
            - en: "Events 1, 2, 3, 4: one key guarantees the order"
              ru: "События 1, 2, 3, 4: у них общий ключ"
            - en: "Events 1, 2, 3, 4: both relays use ORDER BY seq"
              ru: "События 1, 2, 3, 4: у обоих relay стоит ORDER BY seq"
            - en: "Events 3, 4, 1, 2: relay-2 sent its batch first"
              ru: "События 3, 4, 1, 2: relay-2 отправил свой батч раньше"
          right: 3
          because:
            en: A partition keeps the order of arrival and knows nothing about seq.
            ru: Партиция хранит записи в порядке прихода, про seq она не знает.
      - relay-1: UPDATE outbox SET published_at = now() WHERE seq = ${each.seq}
        each: batch
        expect: { count: 2 }
      - relay-1: COMMIT
      - board: fetch
        as: batch
        expect: { records: [event-3, event-4, event-1, event-2] }
      - board: BEGIN
      - board: INSERT INTO inbox VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        expect: { count: 4 }
      - board: |
          INSERT INTO ticket_board VALUES (${each.key}, ${each.value.status})
          ON CONFLICT (ticket_id) DO UPDATE SET status = excluded.status
        each: batch
      - board: COMMIT
        concludes: { outcome: applied, record: "${batch}" }
        say:
          en: >-
            The ticket is closed, but the board shows "in progress": event-2 was last.
          ru: "Тикет закрыт, а на доске in progress: последним пришло event-2."
      - board: { commit-offset: 4 }
    end:
      tables:
        tickets.outbox:
          - { seq: 1, published_at: "2026-10-03 09:00:00+00" }
          - { seq: 2, published_at: "2026-10-03 09:00:00+00" }
          - { seq: 3, published_at: "2026-10-03 09:00:00+00" }
          - { seq: 4, published_at: "2026-10-03 09:00:00+00" }
        board.inbox: [[event-1], [event-2], [event-3], [event-4]]
        board.ticket_board: [[ticket-42, in progress]]
      log:
        tickets.status.v1: { 0: [event-3, event-4, event-1, event-2] }
      offsets:
        board: { tickets.status.v1: { 0: 4 } }
      violates: [key-order]
  waiting:
    title: { en: "FOR UPDATE, relay-2 waits", ru: "FOR UPDATE, relay-2 ждёт" }
    actors:
      relay-1:
        listing: &waiting |
          BEGIN
          SELECT seq, event_id, ticket_id, status FROM outbox
            WHERE published_at IS NULL ORDER BY seq
            LIMIT 2 FOR UPDATE
          for each row
            send to tickets.status.v1 key :ticket_id
          end
          for each row
            UPDATE outbox SET published_at = now() WHERE seq = :seq
          end
          COMMIT
      relay-2:
        listing: *waiting
    steps:
      - relay-1: SELECT seq, event_id, ticket_id, status FROM outbox WHERE published_at IS NULL ORDER BY seq LIMIT 2 FOR UPDATE
        as: batch
        expect: { rows: [[1, event-1, ticket-42, open], [2, event-2, ticket-42, in progress]] }
      - relay-2: SELECT seq, event_id, ticket_id, status FROM outbox WHERE published_at IS NULL ORDER BY seq LIMIT 2 FOR UPDATE
        as: batch
        expect: { blocked: relay-1, rows: [[3, event-3, ticket-42, resolved], [4, event-4, ticket-42, closed]] }
        say:
          en: Without SKIP LOCKED, relay-2 stops at the first row that relay-1 has locked.
          ru: Без SKIP LOCKED relay-2 встаёт на первой же строке, которую держит relay-1.
      - relay-1:
          {
            produce:
              {
                topic: tickets.status.v1,
                key: "${each.ticket_id}",
                value: { event_id: "${each.event_id}", status: "${each.status}" },
              },
          }
        each: batch
      - relay-1: UPDATE outbox SET published_at = now() WHERE seq = ${each.seq}
        each: batch
        expect: { count: 2 }
      - relay-1: COMMIT
        expect: { resumed: { relay-2: 2 } }
        ask:
          question:
            en: relay-1 has marked rows 1 and 2 and now commits. What will relay-2's waiting SELECT return in READ COMMITTED?
            ru: relay-1 отметил строки 1 и 2 и коммитит. Уровень изоляции — READ COMMITTED. Что вернёт SELECT, на котором ждёт relay-2?
          answers:
            - { en: "Rows 1 and 2, as in its snapshot", ru: "Строки 1 и 2, как в его снапшоте" }
            - { en: "Rows 3 and 4, the next unmarked ones", ru: "Строки 3 и 4, следующие без отметки" }
            - { en: "No rows: LIMIT 2 was spent on rows 1 and 2", ru: "Ничего: LIMIT 2 ушёл на строки 1 и 2" }
          right: 2
          because:
            en: After the wait PostgreSQL checks WHERE again. Rows 1 and 2 no longer match and do not count toward LIMIT.
            ru: После ожидания PostgreSQL перепроверяет WHERE. Строки 1 и 2 уже не подходят и в LIMIT не засчитываются.
      - relay-2:
          {
            produce:
              {
                topic: tickets.status.v1,
                key: "${each.ticket_id}",
                value: { event_id: "${each.event_id}", status: "${each.status}" },
              },
          }
        each: batch
      - relay-2: UPDATE outbox SET published_at = now() WHERE seq = ${each.seq}
        each: batch
        expect: { count: 2 }
      - relay-2: COMMIT
      - board: fetch
        as: batch
        expect: { records: [event-1, event-2, event-3, event-4] }
      - board: BEGIN
      - board: INSERT INTO inbox VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        expect: { count: 4 }
      - board: |
          INSERT INTO ticket_board VALUES (${each.key}, ${each.value.status})
          ON CONFLICT (ticket_id) DO UPDATE SET status = excluded.status
        each: batch
      - board: COMMIT
        concludes: { outcome: applied, record: "${batch}" }
      - board: { commit-offset: 4 }
    end:
      tables:
        tickets.outbox:
          - { seq: 1, published_at: "2026-10-03 09:00:00+00" }
          - { seq: 2, published_at: "2026-10-03 09:00:00+00" }
          - { seq: 3, published_at: "2026-10-03 09:00:00+00" }
          - { seq: 4, published_at: "2026-10-03 09:00:00+00" }
        board.inbox: [[event-1], [event-2], [event-3], [event-4]]
        board.ticket_board: [[ticket-42, closed]]
      log:
        tickets.status.v1: { 0: [event-1, event-2, event-3, event-4] }
      offsets:
        board: { tickets.status.v1: { 0: 4 } }
      violates: []
  dies-after-publishing:
    title: { en: "FOR UPDATE, relay-1 crashes after sending", ru: "FOR UPDATE, relay-1 падает после отправки" }
    actors:
      relay-1:
        listing: *waiting
      relay-2:
        listing: *waiting
    steps:
      - relay-1: SELECT seq, event_id, ticket_id, status FROM outbox WHERE published_at IS NULL ORDER BY seq LIMIT 2 FOR UPDATE
        as: batch
      - relay-2: SELECT seq, event_id, ticket_id, status FROM outbox WHERE published_at IS NULL ORDER BY seq LIMIT 2 FOR UPDATE
        as: batch
        expect: { blocked: relay-1, rows: [[1, event-1, ticket-42, open], [2, event-2, ticket-42, in progress]] }
      - relay-1:
          {
            produce:
              {
                topic: tickets.status.v1,
                key: "${each.ticket_id}",
                value: { event_id: "${each.event_id}", status: "${each.status}" },
              },
          }
        each: batch
      - crash: relay-1
        expect: { resumed: { relay-2: 2 } }
        ask:
          question:
            en: relay-1 has sent two events and crashes before it marks their rows. Its connection closes. What will relay-2 get?
            ru: relay-1 отправил два события и падает, не отметив строки. Его соединение закрывается. Что получит relay-2?
          answers:
            - { en: "Rows 1 and 2, which relay-1 has already sent", ru: "Строки 1 и 2, которые relay-1 уже отправил" }
            - { en: "Rows 3 and 4, which are not sent yet", ru: "Строки 3 и 4, которые ещё не отправлены" }
            - en: Nothing until relay-1 restarts and frees its locks
              ru: "Ничего, пока relay-1 не поднимется и не снимет блокировки"
          right: 1
          because:
            en: PostgreSQL rolls relay-1 back and releases its locks, and the rows are still unmarked.
            ru: PostgreSQL откатил транзакцию relay-1 и снял блокировки, а отметок на строках нет.
      - relay-2:
          {
            produce:
              {
                topic: tickets.status.v1,
                key: "${each.ticket_id}",
                value: { event_id: "${each.event_id}", status: "${each.status}" },
              },
          }
        each: batch
      - relay-2: UPDATE outbox SET published_at = now() WHERE seq = ${each.seq}
        each: batch
        expect: { count: 2 }
      - relay-2: COMMIT
      - relay-2: BEGIN
      - relay-2: SELECT seq, event_id, ticket_id, status FROM outbox WHERE published_at IS NULL ORDER BY seq LIMIT 2 FOR UPDATE
        as: batch
        expect: { rows: [[3, event-3, ticket-42, resolved], [4, event-4, ticket-42, closed]] }
      - relay-2:
          {
            produce:
              {
                topic: tickets.status.v1,
                key: "${each.ticket_id}",
                value: { event_id: "${each.event_id}", status: "${each.status}" },
              },
          }
        each: batch
      - relay-2: UPDATE outbox SET published_at = now() WHERE seq = ${each.seq}
        each: batch
        expect: { count: 2 }
      - relay-2: COMMIT
      - board: { fetch: 2 }
        as: batch
        expect: { records: [event-1, event-2] }
      - board: BEGIN
      - board: INSERT INTO inbox VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        expect: { count: 2 }
      - board: INSERT INTO ticket_board VALUES (${batch.last.key}, ${batch.last.value.status})
      - board: COMMIT
        concludes: { outcome: applied, record: "${batch}" }
      - board: { commit-offset: 2 }
      - board: { fetch: 2 }
        as: batch
        expect: { records: [event-1, event-2] }
      - board: INSERT INTO inbox VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        expect: { count: 0 }
        concludes: already-applied
        say:
          en: Both events are already in inbox, so board leaves the board as it is.
          ru: Оба события уже есть в inbox, поэтому доску board не трогает.
      - board: { commit-offset: 4 }
      - board: fetch
        as: batch
        expect: { records: [event-3, event-4] }
      - board: BEGIN
      - board: INSERT INTO inbox VALUES (${each.event}) ON CONFLICT DO NOTHING
        each: batch
        expect: { count: 2 }
      - board: UPDATE ticket_board SET status = ${batch.last.value.status} WHERE ticket_id = ${batch.last.key}
        expect: { count: 1 }
      - board: COMMIT
        concludes: { outcome: applied, record: "${batch}" }
      - board: { commit-offset: 6 }
    end:
      tables:
        tickets.outbox:
          - { seq: 1, published_at: "2026-10-03 09:00:00+00" }
          - { seq: 2, published_at: "2026-10-03 09:00:00+00" }
          - { seq: 3, published_at: "2026-10-03 09:00:00+00" }
          - { seq: 4, published_at: "2026-10-03 09:00:00+00" }
        board.inbox: [[event-1], [event-2], [event-3], [event-4]]
        board.ticket_board: [[ticket-42, closed]]
      log:
        tickets.status.v1: { 0: [event-1, event-2, event-1, event-2, event-3, event-4] }
      offsets:
        board: { tickets.status.v1: { 0: 6 } }
      violates: []
