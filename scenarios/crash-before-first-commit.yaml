id: crash-before-first-commit
title:
  en: A crash before the first offset commit
  ru: Падение до первого коммита offset
intro:
  en: >-
    The history service has just gone live, and crashes on its first event: ticket-42 is resolved. The support team
    expects a complete history from day one.
  ru: >-
    Сервис history только что выкатили, и он падает на первом же событии: ticket-42 решён. А поддержке нужна полная
    история с первого дня.
teaches:
  en: >-
    The group had no committed offset, so auto.offset.reset decided where to restart. With earliest history read the
    record again. With latest it skips the record, which breaks at-least-once delivery: even a correct inbox cannot save
    the event.
  ru: >-
    Закоммиченного offset у группы не было, и всё решил auto.offset.reset. С earliest history прочитал запись снова. С
    latest он её пропустит: гарантии at-least-once нет, и даже правильный inbox событие не спасёт.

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
groups:
  history: { topic: tickets.status.v1, reset: earliest }
processes:
  history: { program: history, variant: inbox, group: history, database: history }
invariants:
  - no-lost-event
  - repository-contract
  - drained

steps:
  - publisher: { produce: event-ticket-900 }
    say:
      en: history is already polling, so it gets this record whether auto.offset.reset is earliest or latest.
      ru: history уже читает топик, поэтому получит эту запись и с auto.offset.reset=earliest, и с latest.
  - run: history
    fault: { commit: crash-before }
    say:
      en: "The group has never committed an offset: this is its very first record."
      ru: "Для группы это самая первая запись: offset она ещё ни разу не коммитила."

branches:
  earliest:
    title: { en: auto.offset.reset=earliest, ru: auto.offset.reset=earliest }
    groups:
      history: { reset: earliest }
    steps:
      - restart: history
        ask:
          question:
            en: history restarts with auto.offset.reset=earliest. Where will it begin?
            ru: history перезапускается с auto.offset.reset=earliest. Откуда он начнёт читать?
          answers:
            - { en: "At offset 0: the log starts there", ru: "С offset 0: там начинается лог" }
            - en: "At offset 1: Kafka has already delivered offset 0"
              ru: "С offset 1: запись 0 Kafka ему уже отдала"
            - en: "Nowhere: it fails without a committed offset"
              ru: "Ниоткуда: без закоммиченного offset будет ошибка"
          right: 1
          because:
            en: Kafka does not track what it has delivered. Without a committed offset the consumer follows auto.offset.reset.
            ru: Kafka не запоминает, что уже отдала. Если закоммиченного offset нет, консьюмер смотрит на auto.offset.reset.
      - run: history
        expect: { outcome: applied }
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
      offsets:
        history: { tickets.status.v1: { 1: 1 } }
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      violates: []
  latest:
    title: { en: auto.offset.reset=latest, ru: auto.offset.reset=latest }
    groups:
      history: { reset: latest }
    steps:
      - restart: history
        ask:
          question:
            en: history restarts with auto.offset.reset=latest. The record is still in Kafka. Where will history begin?
            ru: history перезапускается с auto.offset.reset=latest. Запись всё ещё в Kafka. Откуда он начнёт читать?
          answers:
            - en: "At offset 0: a record comes again until it is committed"
              ru: "С offset 0: запись приходит снова, пока нет коммита"
            - en: "At offset 0: latest applies only to the very first start"
              ru: "С offset 0: latest действует только при первом запуске"
            - en: "At offset 1: it skips the record it did not finish"
              ru: "С offset 1: необработанную запись он пропустит"
          right: 3
          because:
            en: Its position was only in memory. Until the first offset commit, every restart jumps to the end of the log.
            ru: >-
              Позиция хранилась только в памяти. До первого коммита offset консьюмер после каждого рестарта читает с конца
              лога.
      - run: history
    end:
      tables:
        history.inbox: []
        history.history_events: []
      offsets:
        history: { tickets.status.v1: { 1: "-" } }
      log: { tickets.status.v1: { 0: [], 1: [event-ticket-900], 2: [] } }
      violates: [no-lost-event]
