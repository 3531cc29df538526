id: inbox-forgets-first
title:
  en: An old event returns after an inbox cleanup
  ru: Старое событие приходит после чистки inbox
intro:
  en: >-
    To save disk space, the team deletes old inbox markers. A customer pays 100 for an order, and days later an operator
    replays its event.
  ru: >-
    Ради места на диске команда чистит inbox. Покупатель платит за заказ 100, а через несколько дней оператор повторяет
    это событие.
teaches:
  en: >-
    The cleanup deleted the marker, the event was redelivered, and the customer paid twice. The deduplication window
    (the inbox TTL) must cover every possible redelivery: from the log after an offset reset, from a dead-letter topic,
    or from an outbox replay.
  ru: >-
    Маркер удалили, событие вернулось, и покупатель заплатил дважды. Окно дедупликации (TTL маркера) должно перекрывать
    любой повтор: из лога после сброса offset, из DLQ или при переотправке из outbox.

databases:
  history:
    schema: history
    rows:
      inbox: [[event-ticket-900]]
      history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
  billing:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY, seen_at timestamptz NOT NULL DEFAULT now());
      CREATE TABLE charges (event_id text NOT NULL, amount integer NOT NULL);
      CREATE TABLE clocks (clock text PRIMARY KEY, remembers interval NOT NULL);
    roles: { marker: inbox, effect: charges }
    rows:
      clocks: [[inbox, 7 days], [log, 7 days], [dead letters, 14 days]]
topics:
  orders: { partitions: 1, config: { retention.ms: 7d } }
  orders.dlq: { partitions: 1, config: { retention.ms: 14d } }
broker: { offsets.retention.minutes: 30d }
events:
  order-placed-7: { topic: orders, key: order-7, value: { event_id: order-placed-7, amount: 100 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
  redrive: { topic: orders.dlq, reset: earliest, committed: { 0: 0 } }
actors:
  billing:
    database: billing
    group: billing
    formerly: C1
    listing: |
      WITH mark AS (
        INSERT INTO inbox (event_id) VALUES (:event_id)
        ON CONFLICT DO NOTHING RETURNING event_id
      )
      INSERT INTO charges SELECT event_id, :amount FROM mark
      commit offset
  operator: { database: billing, group: redrive }
  cleaner:
    sessions: { billing: billing, history: history }
    listing: |
      -- cleaner.history
      DELETE FROM inbox WHERE event_id = :event_id

      -- cleaner.billing
      SELECT clock, remembers FROM clocks ORDER BY remembers, clock

      -- cleaner.billing
      DELETE FROM inbox USING clocks
        WHERE clock = 'inbox' AND seen_at < now() - remembers
invariants:
  - one-row-per-event
  - no-lost-event
  - name: inbox-remembers-longest
    database: billing
    sql: |
      SELECT other.clock, other.remembers, inbox.remembers AS inbox_ttl
      FROM clocks AS other JOIN clocks AS inbox ON inbox.clock = 'inbox'
      WHERE other.remembers > inbox.remembers
    message:
      en: An event can be redelivered after its marker is deleted.
      ru: Событие может вернуться, когда его маркер уже удалён.

steps:
  - cleaner.history: DELETE FROM inbox WHERE event_id = 'event-ticket-900'
    expect: { error: "23503", constraint: history_events_event_id_fkey }
    say:
      en: A cleanup job deletes old markers. In history's database it cannot, because a history row refers to the marker.
      ru: cleaner чистит inbox от старых маркеров. В базе history маркер не удалить, пока на него ссылается строка истории.
  - publisher: { produce: order-placed-7 }
  - billing: fetch
    as: record
    expect: { records: [order-placed-7] }
  - billing: |
      WITH mark AS (INSERT INTO inbox (event_id) VALUES (${record.event}) ON CONFLICT DO NOTHING RETURNING event_id)
      INSERT INTO charges SELECT event_id, ${record.value.amount} FROM mark
    expect: { count: 1 }
    concludes: applied
    say:
      en: billing has its own inbox. Its charges table has no unique key and no foreign key to the marker.
      ru: >-
        У billing свой inbox. В таблице списаний charges нет ни уникального ключа, ни внешнего ключа на
        маркер.

branches:
  dead-letter:
    title: { en: "TTL 7 days, dead letter resent on day 8", ru: "TTL 7 дней, повтор из DLQ через 8 дней" }
    actors:
      operator:
        listing: &dead-letter |
          send to orders
          commit offset
    steps:
      - billing: { produce: { topic: orders.dlq, key: "${record.key}", value: "${record.value}" } }
        say:
          en: "Suppose the handler fails after COMMIT: the framework then copies the record to the dead-letter topic."
          ru: "Допустим, уже после COMMIT обработчик вернул ошибку: фреймворк отправляет запись в DLQ."
      - billing: { commit-offset: 1 }
      - advance: 8d
        expect: { log: { orders: { 0: [] }, orders.dlq: { 0: [order-placed-7] } } }
      - cleaner.billing: SELECT clock, remembers FROM clocks ORDER BY remembers, clock
        expect: { rows: [[inbox, 7 days], [log, 7 days], [dead letters, 14 days]] }
        say:
          en: The clocks table lists retention periods. Markers live as long as the records of the main topic (log).
          ru: В clocks записаны сроки хранения. TTL маркеров в inbox выбрали по retention основного топика (log).
      - cleaner.billing: DELETE FROM inbox USING clocks WHERE clock = 'inbox' AND seen_at < now() - remembers
        expect: { count: 1 }
      - operator: fetch
        as: letter
        expect: { records: [order-placed-7] }
      - operator: { produce: { topic: orders, key: "${letter.key}", value: "${letter.value}" } }
        say:
          en: The handler is fixed, so the operator sends the dead letter back.
          ru: Обработчик починили, и оператор возвращает запись из DLQ в топик.
      - operator: { commit-offset: 1 }
      - billing: fetch
        as: record
        expect: { records: [{ event: order-placed-7, offset: 1 }] }
      - billing: |
          WITH mark AS (INSERT INTO inbox (event_id) VALUES (${record.event}) ON CONFLICT DO NOTHING RETURNING event_id)
          INSERT INTO charges SELECT event_id, ${record.value.amount} FROM mark
        expect: { count: 1 }
        concludes: applied
        ask:
          question:
            en: The customer paid for this order eight days ago. billing runs the statement of step 4 again. What will it do?
            ru: За этот заказ деньги списали восемь дней назад. Что теперь сделает запрос из шага 4?
          answers:
            - { en: "Insert nothing: the event_id is the same", ru: "Ничего не вставит: event_id тот же" }
            - { en: Insert a marker and a second charge, ru: Вставит маркер и второе списание }
            - { en: "Insert only a marker: the charge exists", ru: "Вставит только маркер: списание уже есть" }
          right: 2
          because:
            en: Only the marker prevented a second charge, and the cleanup deleted it.
            ru: От второго списания защищал только маркер, а его удалили при чистке.
      - billing: { commit-offset: 2 }
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
        billing.inbox: [[order-placed-7, "2026-10-11 09:00:00+00"]]
        billing.charges: [[order-placed-7, 100], [order-placed-7, 100]]
        billing.clocks: [[inbox, 7 days], [log, 7 days], [dead letters, 14 days]]
      log: { orders: { 0: [{ event: order-placed-7, offset: 1 }] }, orders.dlq: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 2 } }, redrive: { orders.dlq: { 0: 1 } } }
      violates: [one-row-per-event, inbox-remembers-longest]
  offset-reset:
    title: { en: "TTL 5 days, log reread on day 6", ru: "TTL 5 дней, повтор из лога через 6 дней" }
    steps:
      - billing: { commit-offset: 1 }
      - operator: UPDATE clocks SET remembers = interval '5 days' WHERE clock = 'inbox'
        expect: { count: 1 }
        say:
          en: The inbox has grown large, so the operator shortens its TTL.
          ru: Inbox разросся, и оператор сокращает TTL.
      - advance: 6d
      - cleaner.billing: DELETE FROM inbox USING clocks WHERE clock = 'inbox' AND seen_at < now() - remembers
        expect: { count: 1 }
      - billing: { seek: { offset: 0 } }
        say:
          en: To fix an unrelated bug, the operator makes the consumer reread the log.
          ru: Оператор чинит другой баг и запускает чтение лога с начала.
      - billing: fetch
        as: record
        expect: { records: [{ event: order-placed-7, offset: 0 }] }
      - billing: |
          WITH mark AS (INSERT INTO inbox (event_id) VALUES (${record.event}) ON CONFLICT DO NOTHING RETURNING event_id)
          INSERT INTO charges SELECT event_id, ${record.value.amount} FROM mark
        expect: { count: 1 }
        concludes: applied
        ask:
          question:
            en: This is the very record that billing handled six days ago, at the same offset. Will the customer pay again?
            ru: Эту самую запись, с тем же offset, billing обработал шесть дней назад. Спишет ли он деньги снова?
          answers:
            - { en: "Yes: the inbox treats the event as new", ru: "Да: для inbox это новое событие" }
            - { en: "No: the group has already committed past it", ru: "Нет: offset за этой записью уже закоммичен" }
            - { en: "No: ON CONFLICT finds the row in charges", ru: "Нет: ON CONFLICT найдёт строку в charges" }
          right: 1
          because:
            en: The log keeps a record for 7 days, but the inbox keeps its marker for only 5.
            ru: Запись лежит в логе 7 дней, а её маркер в inbox только 5.
      - billing: { commit-offset: 1 }
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
        billing.inbox: [[order-placed-7, "2026-10-09 09:00:00+00"]]
        billing.charges: [[order-placed-7, 100], [order-placed-7, 100]]
        billing.clocks: [[inbox, 5 days], [log, 7 days], [dead letters, 14 days]]
      log: { orders: { 0: [order-placed-7] }, orders.dlq: { 0: [] } }
      offsets: { billing: { orders: { 0: 1 } }, redrive: { orders.dlq: { 0: 0 } } }
      violates: [one-row-per-event, inbox-remembers-longest]
  remembers-longest:
    title: { en: "TTL 21 days, dead letter resent on day 8", ru: "TTL 21 день, повтор из DLQ через 8 дней" }
    actors:
      operator:
        listing: *dead-letter
    steps:
      - operator: UPDATE clocks SET remembers = interval '21 days' WHERE clock = 'inbox'
        expect: { count: 1 }
        say:
          en: "The TTL needs a margin: Kafka deletes whole segments, so records often outlive retention.ms."
          ru: "TTL берут с запасом: Kafka удаляет записи сегментами, часто позже срока."
      - billing: { produce: { topic: orders.dlq, key: "${record.key}", value: "${record.value}" } }
        say:
          en: "Suppose the handler fails after COMMIT: the framework then copies the record to the dead-letter topic."
          ru: "Допустим, уже после COMMIT обработчик вернул ошибку: фреймворк отправляет запись в DLQ."
      - billing: { commit-offset: 1 }
      - advance: 8d
        expect: { log: { orders: { 0: [] }, orders.dlq: { 0: [order-placed-7] } } }
      - cleaner.billing: DELETE FROM inbox USING clocks WHERE clock = 'inbox' AND seen_at < now() - remembers
        expect: { count: 0 }
      - operator: fetch
        as: letter
        expect: { records: [order-placed-7] }
      - operator: { produce: { topic: orders, key: "${letter.key}", value: "${letter.value}" } }
        say:
          en: The handler is fixed, so the operator sends the dead letter back.
          ru: Обработчик починили, и оператор возвращает запись из DLQ в топик.
      - operator: { commit-offset: 1 }
      - billing: fetch
        as: record
        expect: { records: [{ event: order-placed-7, offset: 1 }] }
      - billing: |
          WITH mark AS (INSERT INTO inbox (event_id) VALUES (${record.event}) ON CONFLICT DO NOTHING RETURNING event_id)
          INSERT INTO charges SELECT event_id, ${record.value.amount} FROM mark
        expect: { count: 0 }
        concludes: already-applied
        ask:
          question:
            en: The original record is deleted, and its copy has a new offset. What will the statement of step 4 do now?
            ru: Исходная запись удалена, у копии новый offset. Что теперь сделает запрос из шага 4?
          answers:
            - { en: Insert a marker and a second charge, ru: Вставит маркер и второе списание }
            - { en: Skip the marker but insert a second charge, ru: "Маркер пропустит, а второе списание вставит" }
            - { en: Insert neither a marker nor a charge, ru: "Не вставит ни маркер, ни списание" }
          right: 3
          because:
            en: The marker survived the cleanup, and only a new marker leads to a charge.
            ru: Маркер пережил чистку, а списание вставляется только вместе с новым маркером.
      - billing: { commit-offset: 2 }
    end:
      tables:
        history.inbox: [[event-ticket-900]]
        history.history_events: [[event-ticket-900, ticket-42, open, resolved, "2026-10-03 08:00:00+00"]]
        billing.inbox: [[order-placed-7, "2026-10-03 09:00:00+00"]]
        billing.charges: [[order-placed-7, 100]]
        billing.clocks: [[inbox, 21 days], [log, 7 days], [dead letters, 14 days]]
      log: { orders: { 0: [{ event: order-placed-7, offset: 1 }] }, orders.dlq: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 2 } }, redrive: { orders.dlq: { 0: 1 } } }
      violates: []
