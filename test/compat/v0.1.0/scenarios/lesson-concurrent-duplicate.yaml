id: lesson-concurrent-duplicate
title:
  en: Two consumers, one event, the same moment
  ru: Два консюмера, одно событие, один момент
teaches:
  en: ON CONFLICT DO NOTHING waits for a marker that is not committed yet. Only the end of the other transaction decides who has applied the event.
  ru: ON CONFLICT DO NOTHING ждёт, если маркер ещё не закоммичен. Кто применил событие, решает только конец чужой транзакции.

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
    say:
      en: Two instances of History join the group. The only partition goes to the first.
      ru: В группу вступают два экземпляра History. Единственная partition достаётся первому.
  - run: { process: history-1, until: saveHistory }
    say:
      en: It inserts the marker and stalls. Its transaction stays open, and nobody else can see the marker.
      ru: Он вставляет маркер и зависает. Его транзакция открыта, и маркера не видит никто, кроме него.
  - advance: 5m
    expect: { assignment: { history: { history-2: [0] } } }
    say:
      en: Five minutes without a poll, and the group gives the partition to the second instance. The offset is still 0.
      ru: Пять минут без poll — и группа отдаёт partition второму экземпляру. Offset по-прежнему 0.

branches:
  commit:
    title: { en: the first one commits, ru: первый делает commit }
    steps:
      - run: history-2
        expect: { blocked: history-1, outcome: already-applied }
        ask:
          en: The second takes the same record. The marker of the first is inserted and not committed. Is it there, or not?
          ru: Второй берёт ту же запись. Маркер первого вставлен, но не закоммичен. Есть он или нет?
        say:
          en: PostgreSQL cannot tell yet, so the INSERT waits.
          ru: PostgreSQL пока не знает, и INSERT ждёт.
      - run: history-1
        expect: { outcome: applied, resumed: { history-2: 0 } }
        ask:
          en: The first wakes up and commits. What will the waiting INSERT answer, 1 row or 0?
          ru: Первый просыпается и делает commit. Что ответит ждущий INSERT — 1 строку или 0?
        say:
          en: The marker of the first is committed, and the waiting INSERT adds none.
          ru: Маркер первого закоммичен, и ждущий INSERT ничего не добавляет.
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      offsets:
        history: { tickets.status.v1: { 0: 1 } }
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      violates: []
  rollback:
    title: { en: the first one rolls back, ru: первый откатывается }
    steps:
      - run: history-2
        expect: { blocked: history-1, outcome: applied }
        say:
          en: The second takes the same record, and its INSERT waits.
          ru: Второй берёт ту же запись, и его INSERT ждёт.
      - run: history-1
        fault: { saveHistory: { error: "53100" } }
        expect: { outcome: unknown, resumed: { history-2: 1 } }
        ask:
          en: The disk is full, and the error will undo the transaction of the first. The second waits with the same INSERT. 1 row or 0?
          ru: Диск полон, и ошибка отменит транзакцию первого. Второй ждёт с тем же самым INSERT. 1 строка или 0?
        say:
          en: The marker of the first is gone, and the waiting INSERT adds its own.
          ru: Маркера первого больше нет, и ждущий INSERT добавляет свой.
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      offsets:
        history: { tickets.status.v1: { 0: 1 } }
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      violates: []
  killed:
    title: { en: the session of the first one is killed, ru: сессию первого обрывают }
    steps:
      - run: history-2
        expect: { blocked: history-1, outcome: applied }
        say:
          en: The second takes the same record, and its INSERT waits.
          ru: Второй берёт ту же запись, и его INSERT ждёт.
      - kill-session: history-1
        expect: { resumed: { history-2: 1 } }
        ask:
          en: An administrator ends the session that has been idle in its transaction for five minutes. Who rolls back its marker?
          ru: Администратор обрывает сессию, которая пять минут простаивает в открытой транзакции. Кто откатит её маркер?
        say:
          en: The server does, at once, and the waiting INSERT goes on.
          ru: Его сразу откатывает сервер, и ждущий INSERT продолжается.
      - run: history-1
        expect: { outcome: unknown, error: 57P01 }
        say:
          en: The first learns of it only with its next statement, and cannot tell what is stored.
          ru: Первый узнаёт об этом только на следующем запросе и не может сказать, что сохранено.
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      offsets:
        history: { tickets.status.v1: { 0: 1 } }
      log: { tickets.status.v1: { 0: [event-ticket-900] } }
      violates: []
