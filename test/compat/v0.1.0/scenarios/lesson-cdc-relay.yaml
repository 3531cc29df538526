id: lesson-cdc-relay
title:
  en: A relay that reads the log of commits
  ru: Relay, который читает журнал коммитов
teaches:
  en: "Change data capture polls nothing: a replication slot hands out committed outbox rows in the order of their commits and keeps a confirmed position. A crash costs second copies, as with any relay, and a slot that is made anew begins where it is made and skips what nobody has read."
  ru: "CDC ничего не опрашивает: слот репликации отдаёт закоммиченные строки outbox в порядке коммитов и хранит подтверждённую позицию. Падение, как у любого relay, стоит повторных копий, а созданный заново слот начинается с момента создания и пропускает всё, что ещё никто не прочитал."

databases:
  tickets: { schema: tickets }
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 1 }
groups:
  history: { topic: tickets.status.v1, reset: earliest, committed: { 0: 0 } }
processes:
  relay: { program: relay, variant: cdc, database: tickets, topic: tickets.status.v1 }
  history: { program: history, variant: inbox, group: history, database: history }
actors:
  W1: { database: tickets }
  W2: { database: tickets }
invariants:
  - no-lost-event
  - no-phantom-event
  - one-row-per-event
  - drained

steps:
  - W1: BEGIN
  - W1: |
      INSERT INTO outbox (event_id, ticket_id, payload) VALUES ('event-ticket-900', 'ticket-42',
        '{"event_id": "event-ticket-900", "ticket_id": "ticket-42", "from_status": "open", "to_status": "resolved", "changed_at": "2026-10-03T08:00:00Z"}')
  - W2: |
      INSERT INTO outbox (event_id, ticket_id, payload) VALUES ('event-ticket-700', 'ticket-7',
        '{"event_id": "event-ticket-700", "ticket_id": "ticket-7", "from_status": "open", "to_status": "closed", "changed_at": "2026-10-03T08:00:30Z"}')
    say:
      en: W1 has taken number 1 and not committed. W2 takes number 2 and commits at once.
      ru: W1 получила номер 1 и не закоммитила. W2 получает номер 2 и коммитит сразу.

branches:
  commit-order:
    title: { en: the order of commits, ru: порядок коммитов }
    steps:
      - run: relay
        expect: { log: { tickets.status.v1: { 0: [event-ticket-700] } } }
        say:
          en: The slot hands out what is committed. W1's row is not.
          ru: Слот отдаёт то, что закоммичено. Строка W1 ещё не закоммичена.
      - W1: COMMIT
      - run: relay
        ask:
          en: A relay with a cursor over numbers would look above 2 now. Where does this one go on?
          ru: Relay с курсором по номерам искал бы теперь выше 2. Откуда продолжит этот?
        expect: { log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-900] } } }
        say:
          en: Behind the commit that it has confirmed. Number 1 comes second, because it was committed second.
          ru: После того коммита, который подтвердил. Номер 1 идёт вторым, потому что закоммичен вторым.
      - run: { process: history, until: idle }
        expect: { outcome: applied }
    end:
      tables:
        tickets.tickets: []
        tickets.outbox:
          - { seq: 1, event_id: event-ticket-900, published_at: ~ }
          - { seq: 2, event_id: event-ticket-700, published_at: ~ }
        history.inbox: [[event-ticket-700], [event-ticket-900]]
        history.history_events:
          - [event-ticket-700, ticket-7, open, closed, "2026-10-03 08:00:30+00"]
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
      log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-900] } }
      offsets: { history: { tickets.status.v1: { 0: 2 } } }
      ledger: []
      violates: []
  crash:
    title: { en: a crash before the position is confirmed, ru: падение до подтверждения позиции }
    steps:
      - W1: COMMIT
      - run: relay
        fault: { confirm: { kind: crash-before, occurrence: 2 } }
        expect: { log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-900] } } }
        say:
          en: Both records are acknowledged. The relay has confirmed the first commit and dies before it confirms the second.
          ru: Обе записи подтверждены брокером. Relay подтвердил первый коммит и падает, не подтвердив второй.
      - restart: relay
      - run: relay
        ask:
          en: The slot outlives the relay. What does it hand out to the next connection?
          ru: Слот переживает падение relay. Что он отдаст новому соединению?
        expect: { log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-900, event-ticket-900] } } }
        say:
          en: Everything behind the confirmed position, event-ticket-900 again. It is at-least-once here too.
          ru: Всё после подтверждённой позиции — снова event-ticket-900. Доставка и здесь at-least-once.
      - run: { process: history, until: idle }
        expect: { outcome: already-applied }
    end:
      tables:
        tickets.tickets: []
        tickets.outbox:
          - { seq: 1, event_id: event-ticket-900, published_at: ~ }
          - { seq: 2, event_id: event-ticket-700, published_at: ~ }
        history.inbox: [[event-ticket-700], [event-ticket-900]]
        history.history_events:
          - [event-ticket-700, ticket-7, open, closed, "2026-10-03 08:00:30+00"]
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
      log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-900, event-ticket-900] } }
      offsets: { history: { tickets.status.v1: { 0: 3 } } }
      ledger: []
      violates: []
  slot-recreated:
    title: { en: the slot is made anew, ru: слот создан заново }
    steps:
      - run: relay
        expect: { log: { tickets.status.v1: { 0: [event-ticket-700] } } }
      - W1: COMMIT
      - recreate-slot: relay
        say:
          en: Before the relay reads on, the slot is lost in a failover, and somebody makes it anew.
          ru: Прежде чем relay прочитал дальше, слот потерян при failover, и кто-то создаёт его заново.
      - W2: |
          INSERT INTO outbox (event_id, ticket_id, payload) VALUES ('event-ticket-901', 'ticket-42',
            '{"event_id": "event-ticket-901", "ticket_id": "ticket-42", "from_status": "resolved", "to_status": "closed", "changed_at": "2026-10-03T08:01:00Z"}')
      - run: relay
        ask:
          en: The relay connects without complaint. Which events does it get?
          ru: Relay подключается без единой ошибки. Какие события он получит?
        expect: { log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-901] } } }
        say:
          en: Only what was committed after the slot was made. event-ticket-900 lies in the outbox, and nobody will publish it.
          ru: Только закоммиченное после создания слота. event-ticket-900 лежит в outbox, и никто его не опубликует.
      - run: { process: history, until: idle }
        expect: { outcome: applied }
    end:
      tables:
        tickets.tickets: []
        tickets.outbox:
          - { seq: 1, event_id: event-ticket-900, published_at: ~ }
          - { seq: 2, event_id: event-ticket-700, published_at: ~ }
          - { seq: 3, event_id: event-ticket-901, published_at: ~ }
        history.inbox: [[event-ticket-700], [event-ticket-901]]
        history.history_events:
          - [event-ticket-700, ticket-7, open, closed, "2026-10-03 08:00:30+00"]
          - [event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]
      log: { tickets.status.v1: { 0: [event-ticket-700, event-ticket-901] } }
      offsets: { history: { tickets.status.v1: { 0: 2 } } }
      ledger: []
      violates: [no-lost-event]
