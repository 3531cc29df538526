id: new-group-replays
title:
  en: A new consumer group on an old topic
  ru: Новая consumer group на старом топике
intro:
  en: >-
    After a crash, the history of ticket-42 says that it was closed but never resolved. The on-call engineer tries to
    repair it with a new consumer group.
  ru: >-
    После падения по истории выходит, что ticket-42 закрыли, так и не решив. Дежурный пробует починить её с помощью
    новой группы консьюмеров.
teaches:
  en: >-
    A new group has no committed offset, so auto.offset.reset decides. With earliest it replayed the log and filled the
    gap, and the inbox filtered out the duplicate. With latest it reads none of the old records.
  ru: >-
    У новой группы нет закоммиченного offset, поэтому решает auto.offset.reset. С earliest она перечитала лог (replay) и
    закрыла пропуск, а inbox отсеял дубль. С latest старых записей она не увидит.

databases:
  history: { schema: history }
topics:
  tickets.status.v1: { partitions: 3 }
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
  history: { topic: tickets.status.v1, reset: earliest, committed: { 1: 0 } }
  again: { topic: tickets.status.v1, reset: earliest }
processes:
  history: { program: history, variant: offset-first, group: history, database: history }
  again: { program: history, variant: inbox, group: again, database: history }
invariants:
  - one-row-per-event
  - marker-with-row
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
  - run: history
    fault: { commit: crash-before }
    say:
      en: This consumer commits the offset first, so the crash makes it skip event 900.
      ru: Этот консьюмер сначала коммитит offset, поэтому из-за падения пропустит событие 900.
  - restart: history
  - publisher: { produce: event-ticket-901 }
  - run: history
    expect:
      outcome: applied
      tables:
        history.inbox: [[event-ticket-901]]
        history.history_events: [[event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]]
      offsets: { history: { tickets.status.v1: { 1: 2 } }, again: { tickets.status.v1: { 1: "-" } } }
    say:
      en: The group has caught up with the log, but event 900 is missing.
      ru: Группа дочитала лог до конца, а события 900 в истории нет.

branches:
  earliest:
    title: { en: the new group uses earliest, ru: новая группа с earliest }
    groups:
      again: { reset: earliest }
    steps:
      - restart: again
        say:
          en: >-
            The consumer "again" is an instance of history without the bug. It has a new group.id and the same database.
          ru: again — инстанс сервиса history, уже без бага. У него новый group.id, а база та же.
      - run: { process: again, until: idle }
        ask:
          question:
            en: The old group skipped event 900 and stored 901. Which events will the new group store?
            ru: Старая группа пропустила событие 900 и сохранила 901. Какие события сохранит новая?
          answers:
            - { en: "Both: every event is new to a new group", ru: "Оба: для новой группы все события новые" }
            - { en: "Only 900: it treats 901 as a duplicate", ru: "Только 900: событие 901 она сочтёт дублем" }
            - { en: "Neither: tryInbox has already seen both", ru: "Ни одного: оба уже проходили через tryInbox" }
          right: 2
          because:
            en: Both groups use one inbox. The marker of 901 is there; the marker of 900 was rolled back in the crash.
            ru: Inbox у групп общий. Маркер 901 в нём есть, а маркер 900 откатился при падении.
    end:
      tables:
        history.inbox: [[event-ticket-901], [event-ticket-900]]
        history.history_events:
          - [event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]
          - [event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 2 } }, again: { tickets.status.v1: { 1: 2 } } }
      violates: [contiguous-checkpoint]
  latest:
    title: { en: the new group uses latest, ru: новая группа с latest }
    groups:
      again: { reset: latest }
    steps:
      - restart: again
        ask:
          question:
            en: >-
              The consumer "again" starts with a new group.id and the Java client's default, auto.offset.reset=latest.
              Where will it begin?
            ru: >-
              Консьюмер again стартует с новым group.id и auto.offset.reset=latest (по умолчанию в Java-клиенте). Откуда
              он начнёт читать?
          answers:
            - en: At offset 0, the first record this group has not read
              ru: С offset 0, первой записи, которую группа не читала
            - { en: "At offset 1, the latest record in the log", ru: "С offset 1, самой свежей записи в логе" }
            - { en: "At offset 2, after both records", ru: "С offset 2, после обеих записей" }
          right: 3
          because:
            en: With latest a new group reads only the records that arrive after it starts.
            ru: С latest новая группа читает только то, что придёт после её старта.
      - run: { process: again, until: idle }
        say:
          en: There is nothing to read, so event 900 stays missing.
          ru: Читать нечего, и событие 900 в историю так и не попадёт.
    end:
      tables:
        history.inbox: [[event-ticket-901]]
        history.history_events: [[event-ticket-901, ticket-42, resolved, closed, "2026-10-03 08:01:00+00"]]
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900, event-ticket-901], 2: [] } }
      offsets: { history: { tickets.status.v1: { 1: 2 } }, again: { tickets.status.v1: { 1: "-" } } }
      violates: [no-lost-event, contiguous-checkpoint]
