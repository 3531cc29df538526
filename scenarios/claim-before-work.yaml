id: claim-before-work
title:
  en: The marker first, the work later
  ru: Сначала маркер, потом работа
intro:
  en: >-
    A customer places an order for 100, and the shop must get paid. To avoid charging twice, the developer marks each
    order as done before the charge.
  ru: >-
    Покупатель оформил заказ на 100, и магазин ждёт оплату. Боясь двойного списания, разработчик сначала помечает заказ
    обработанным, а потом списывает деньги.
teaches:
  en: >-
    If "done" is committed before the work, a crash in between loses the event without an error (at-most-once
    processing). A killed process cannot delete its marker. Commit "done" in the same transaction as the work, as a
    transactional inbox does.
  ru: >-
    Если закоммитить done до самой работы, то при падении событие молча потеряется (at-most-once): убитый процесс свой
    маркер уже не удалит. Отметку done нужно коммитить в одной транзакции с работой, как в transactional inbox.

databases:
  billing:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY, status text NOT NULL);
      CREATE TABLE charges (event_id text NOT NULL, amount integer NOT NULL);
    roles: { marker: inbox, effect: charges }
topics:
  orders: { partitions: 1 }
events:
  order-placed-7: { topic: orders, key: order-7, value: { event_id: order-placed-7, amount: 100 } }
groups:
  billing: { topic: orders, reset: earliest, committed: { 0: 0 } }
actors:
  billing: { database: billing, group: billing, formerly: C1 }
invariants:
  - marker-with-row
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome
  - drained

steps:
  - publisher: { produce: order-placed-7 }
  - billing: fetch
    as: record
    expect: { records: [order-placed-7] }
    say:
      en: billing must charge the customer once for this order.
      ru: billing должен один раз списать деньги за этот заказ.

branches:
  marker-first:
    title: { en: marker committed first, ru: маркер коммитится первым }
    actors:
      billing:
        listing: |
          INSERT INTO inbox (event_id, status) VALUES (:event_id, 'done')
            ON CONFLICT DO NOTHING RETURNING event_id
          if row
            INSERT INTO charges (event_id, amount) VALUES (:event_id, :amount)
          end
          commit offset
    steps:
      - billing: INSERT INTO inbox (event_id, status) VALUES (${record.event}, 'done') ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
        say:
          en: There is no BEGIN, so the marker is committed at once, before the charge.
          ru: BEGIN не было, поэтому маркер коммитится сразу, ещё до списания.
      - billing: INSERT INTO charges (event_id, amount) VALUES (${record.event}, ${record.value.amount})
        fault: crash-before
      - restart: billing
      - billing: fetch
        as: record
        expect: { records: [order-placed-7] }
      - billing: INSERT INTO inbox (event_id, status) VALUES (${record.event}, 'done') ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [] }
        concludes: already-applied
        ask:
          question:
            en: The customer has not been charged, and billing starts again with the marker. What will it do?
            ru: Деньги не списаны, и billing снова начинает со вставки маркера. Что он сделает?
          answers:
            - { en: Skip the event as already applied, ru: Пропустит событие как обработанное }
            - { en: Finish the work and charge the customer, ru: Доделает работу и спишет деньги }
            - { en: Fail on the primary key and retry, ru: Упадёт на первичном ключе и пойдёт в retry }
          right: 1
          because:
            en: The marker survived the crash, so the INSERT returns no row. billing never makes the charge.
            ru: Маркер пережил падение, и INSERT не вернул строку. Списания так и не будет.
      - billing: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: [[order-placed-7, done]]
        billing.charges: []
      log: { orders: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 1 } } }
      lag: { billing: { orders: { 0: 0 } } }
      violates: [marker-with-row, no-lost-event, honest-outcome]
  deleted-on-error:
    title: { en: marker deleted on error, ru: при ошибке маркер удаляется }
    actors:
      billing:
        listing: |
          INSERT INTO inbox (event_id, status) VALUES (:event_id, 'done')
            ON CONFLICT DO NOTHING RETURNING event_id
          if row
            INSERT INTO charges (event_id, amount) VALUES (:event_id, :amount)
          end
          commit offset
          on any error
            DELETE FROM inbox WHERE event_id = :event_id
            fail
    steps:
      - billing: INSERT INTO inbox (event_id, status) VALUES (${record.event}, 'done') ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
      - billing: INSERT INTO charges (event_id, amount) VALUES (${record.event}, ${record.value.amount})
        fault: { error: 57014 }
        ask:
          question:
            en: This INSERT will time out. For such errors billing has code that deletes the marker. Is the order safe?
            ru: Этот INSERT прервётся по таймауту. На такой случай у billing есть код, который удаляет маркер. Заказ в безопасности?
          answers:
            - { en: "Yes, PostgreSQL rolls the marker back", ru: "Да, маркер откатит PostgreSQL" }
            - { en: "Yes, a defer or finally block always runs", ru: "Да, defer или finally выполняется всегда" }
            - { en: "No, the marker may stay", ru: "Нет, маркер может остаться" }
          right: 3
          because:
            en: It is committed, and billing may die before it deletes it.
            ru: Он закоммичен, а billing может упасть раньше, чем удалит его.
      - billing: DELETE FROM inbox WHERE event_id = ${record.event}
        fault: crash-before
        say:
          en: The process is killed just before it sends the DELETE, and a killed process runs no clean-up code.
          ru: Процесс убивают прямо перед отправкой DELETE, а убитый процесс никакой код уже не выполнит.
      - restart: billing
      - billing: fetch
        as: record
        expect: { records: [order-placed-7] }
      - billing: INSERT INTO inbox (event_id, status) VALUES (${record.event}, 'done') ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [] }
        concludes: already-applied
        say:
          en: The leftover marker makes billing skip an order that it has never charged for.
          ru: Из-за оставшегося маркера billing пропускает заказ, хотя деньги не списаны.
      - billing: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: [[order-placed-7, done]]
        billing.charges: []
      log: { orders: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 1 } } }
      lag: { billing: { orders: { 0: 0 } } }
      violates: [marker-with-row, no-lost-event, honest-outcome]
  same-transaction:
    title: { en: marker and work in one transaction, ru: маркер и работа в одной транзакции }
    actors:
      billing:
        listing: |
          BEGIN
          INSERT INTO inbox (event_id, status) VALUES (:event_id, 'done')
            ON CONFLICT DO NOTHING RETURNING event_id
          if row
            INSERT INTO charges (event_id, amount) VALUES (:event_id, :amount)
          end
          COMMIT
          commit offset
    steps:
      - billing: BEGIN
      - billing: INSERT INTO inbox (event_id, status) VALUES (${record.event}, 'done') ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
      - billing: INSERT INTO charges (event_id, amount) VALUES (${record.event}, ${record.value.amount})
        fault: crash-before
      - restart: billing
      - billing: fetch
        as: record
        expect: { records: [order-placed-7] }
      - billing: BEGIN
      - billing: INSERT INTO inbox (event_id, status) VALUES (${record.event}, 'done') ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
        ask:
          question:
            en: billing inserted this marker after BEGIN and then crashed. What will the same INSERT return now?
            ru: billing уже вставлял этот маркер после BEGIN, а потом упал. Что вернёт тот же INSERT теперь?
          answers:
            - { en: "No rows: the marker is already there", ru: "Ничего: маркер уже есть" }
            - { en: "One row: the marker is new", ru: "Одну строку: маркер новый" }
            - { en: "An error: the marker is still locked", ru: "Ошибку: маркер ещё заблокирован" }
          right: 2
          because:
            en: The crash closed the connection, and PostgreSQL rolled back the open transaction.
            ru: При падении соединение закрылось, и PostgreSQL откатил открытую транзакцию.
      - billing: INSERT INTO charges (event_id, amount) VALUES (${record.event}, ${record.value.amount})
      - billing: COMMIT
        expect: { tag: COMMIT }
        concludes: applied
      - billing: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: [[order-placed-7, done]]
        billing.charges: [[order-placed-7, 100]]
      log: { orders: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 1 } } }
      lag: { billing: { orders: { 0: 0 } } }
      violates: []
  pending-then-done:
    title: { en: "marker pending, then done", ru: "маркер сначала pending, потом done" }
    steps:
      - billing: INSERT INTO inbox (event_id, status) VALUES (${record.event}, 'pending') ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[order-placed-7]] }
      - billing: INSERT INTO charges (event_id, amount) VALUES (${record.event}, ${record.value.amount})
        fault: crash-before
      - restart: billing
      - billing: fetch
        as: record
        expect: { records: [order-placed-7] }
      - billing: SELECT status FROM inbox WHERE event_id = ${record.event}
        expect: { rows: [[pending]] }
        say:
          en: billing skips an event only if its marker is "done". On "pending" it tries again.
          ru: billing пропускает событие только при статусе done, а при pending пробует снова.
      - billing: BEGIN
      - billing: INSERT INTO charges (event_id, amount) VALUES (${record.event}, ${record.value.amount})
      - billing: UPDATE inbox SET status = 'done' WHERE event_id = ${record.event} AND status = 'pending'
        expect: { count: 1 }
        say:
          en: If this changes no row, another consumer finished first, and billing must roll back its own charge.
          ru: Если UPDATE не изменит строку, значит, другой консьюмер успел раньше, и billing должен откатить своё списание.
      - billing: COMMIT
        expect: { tag: COMMIT }
        concludes: applied
        ask:
          question:
            en: billing has inserted the charge and set the marker to "done". What will this COMMIT make visible to other sessions?
            ru: billing вставил списание и перевёл маркер в done. Что станет видно другим сессиям после этого COMMIT?
          answers:
            - { en: 'The charge and "done", both at once', ru: Списание и done одновременно }
            - { en: 'Only "done": the charge is visible already', ru: "Только done: списание уже видно" }
            - { en: 'Only the charge: "done" is visible already', ru: "Только списание: done уже видно" }
          right: 1
          because:
            en: They share a transaction, so no crash can leave one without the other.
            ru: Они в одной транзакции, и никакое падение их не разделит.
      - billing: { commit-offset: 1 }
    end:
      tables:
        billing.inbox: [[order-placed-7, done]]
        billing.charges: [[order-placed-7, 100]]
      log: { orders: { 0: [order-placed-7] } }
      offsets: { billing: { orders: { 0: 1 } } }
      lag: { billing: { orders: { 0: 0 } } }
      violates: []
