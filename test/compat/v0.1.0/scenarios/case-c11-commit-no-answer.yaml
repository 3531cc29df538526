id: case-c11-commit-no-answer
title:
  en: COMMIT, and no answer
  ru: COMMIT без ответа
teaches:
  en: "A commit that was applied and one that never arrived look the same to the client: the outcome is unknown, the offset stays, and the inbox tells at the redelivery which of the two it was."
  ru: "Применённый commit и commit, который не дошёл, для клиента неразличимы: исход unknown, offset остаётся на месте, а какой из двух случаев был, выясняет inbox при повторной доставке."

databases:
  shop:
    schema: |
      CREATE TABLE inbox (consumer text, event_id text, PRIMARY KEY (consumer, event_id));
      CREATE TABLE biz (event_id text, amount int);
    roles: { marker: inbox, effect: biz }
topics:
  payments: { partitions: 1 }
events:
  e1: { topic: payments, key: order-1, value: { event_id: e1, amount: 100 } }
groups:
  g: { topic: payments, reset: earliest, committed: { 0: 0 } }
actors:
  C1: { database: shop, group: g }
invariants:
  - one-row-per-event
  - no-lost-event
  - contiguous-checkpoint
  - honest-outcome

steps:
  - producer: { produce: e1 }
  - C1: fetch
    as: got
    expect: { records: [e1] }
  - C1: BEGIN
  - C1: SELECT pg_current_xact_id() AS xid
    as: transaction
    say:
      en: C1 remembers the number of its transaction, to ask about it later.
      ru: C1 запоминает номер своей транзакции, чтобы потом о ней спросить.

branches:
  applied:
    title:
      en: with an inbox, the server has committed
      ru: с inbox, сервер выполнил commit
    steps:
      - C1: INSERT INTO inbox VALUES ('g', ${got.first.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[e1]] }
      - C1: INSERT INTO biz VALUES (${got.first.event}, ${got.first.value.amount})
      - C1: COMMIT
        fault: lost-reply
        concludes: unknown
        expect:
          client: no-reply
          server: done
          error: "08006"
          outcome: unknown
          tables: { shop.inbox: [[g, e1]], shop.biz: [[e1, 100]] }
          offsets: { g: { payments: { 0: 0 } } }
        say:
          en: 'The client sees an error, and the row is there. Neither "applied" nor "failed" would be honest: C1 concludes unknown and leaves the offset alone.'
          ru: "Клиент видит ошибку, а строка в базе есть. Ни «применено», ни «не удалось» сказать честно нельзя: исход unknown, offset не трогаем."
      - C1: SELECT pg_xact_status(${transaction.xid}::xid8)
        expect: { rows: [[committed]] }
        say:
          en: Whoever still remembers the number of the transaction can ask PostgreSQL what became of it.
          ru: Кто ещё помнит номер транзакции, может спросить PostgreSQL, чем она кончилась.
      - restart: C1
      - C1: fetch
        as: got
        expect: { records: [e1] }
        say:
          en: The committed offset is still 0, so the record comes again.
          ru: "Сохранённый offset по-прежнему 0: повторная доставка."
      - C1: BEGIN
      - C1: INSERT INTO inbox VALUES ('g', ${got.first.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [], count: 0 }
        concludes: already-applied
        say:
          en: "No row came back: the lost commit had been applied."
          ru: "Строка не вернулась: потерянный commit был применён."
      - C1: ROLLBACK
      - C1: { commit-offset: 1 }
    end:
      tables: { shop.inbox: [[g, e1]], shop.biz: [[e1, 100]] }
      log: { payments: { 0: [e1] } }
      offsets: { g: { payments: { 0: 1 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: []
  not-applied:
    title:
      en: with an inbox, the commit never arrived
      ru: с inbox, commit не дошёл
    steps:
      - C1: INSERT INTO inbox VALUES ('g', ${got.first.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[e1]] }
      - C1: INSERT INTO biz VALUES (${got.first.event}, ${got.first.value.amount})
      - C1: COMMIT
        fault: lost-request
        concludes: unknown
        expect:
          client: no-reply
          server: nothing
          error: "08006"
          outcome: unknown
          tables: { shop.inbox: [], shop.biz: [] }
          offsets: { g: { payments: { 0: 0 } } }
        say:
          en: The client sees exactly the same. This time the server has rolled back.
          ru: Клиент видит в точности то же самое. Но на этот раз сервер откатил транзакцию.
      - C1: SELECT pg_xact_status(${transaction.xid}::xid8)
        expect: { rows: [[aborted]] }
      - restart: C1
      - C1: fetch
        as: got
        expect: { records: [e1] }
      - C1: BEGIN
      - C1: INSERT INTO inbox VALUES ('g', ${got.first.event}) ON CONFLICT DO NOTHING RETURNING event_id
        expect: { rows: [[e1]], count: 1 }
        say:
          en: "A row came back: nothing had been applied, and the work is done now."
          ru: "Строка вернулась: ничего применено не было, работа выполняется сейчас."
      - C1: INSERT INTO biz VALUES (${got.first.event}, ${got.first.value.amount})
      - C1: COMMIT
        concludes: applied
        expect: { tag: COMMIT }
      - C1: { commit-offset: 1 }
    end:
      tables: { shop.inbox: [[g, e1]], shop.biz: [[e1, 100]] }
      log: { payments: { 0: [e1] } }
      offsets: { g: { payments: { 0: 1 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: []
  applied-without-inbox:
    title:
      en: without an inbox, the server has committed
      ru: без inbox, сервер выполнил commit
    steps:
      - C1: INSERT INTO biz VALUES (${got.first.event}, ${got.first.value.amount})
      - C1: COMMIT
        fault: lost-reply
        concludes: unknown
        expect: { client: no-reply, server: done, error: "08006", outcome: unknown }
      - restart: C1
      - C1: fetch
        as: got
        expect: { records: [e1] }
        say:
          en: Nothing in the database tells C1 that it has handled this record.
          ru: Ничто в базе не говорит C1, что эта запись уже обработана.
      - C1: BEGIN
      - C1: INSERT INTO biz VALUES (${got.first.event}, ${got.first.value.amount})
      - C1: COMMIT
        concludes: applied
      - C1: { commit-offset: 1 }
    end:
      tables: { shop.inbox: [], shop.biz: [[e1, 100], [e1, 100]] }
      log: { payments: { 0: [e1] } }
      offsets: { g: { payments: { 0: 1 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: [one-row-per-event]
  not-applied-without-inbox:
    title:
      en: without an inbox, the commit never arrived
      ru: без inbox, commit не дошёл
    steps:
      - C1: INSERT INTO biz VALUES (${got.first.event}, ${got.first.value.amount})
      - C1: COMMIT
        fault: lost-request
        concludes: unknown
        expect: { client: no-reply, server: nothing, error: "08006", outcome: unknown }
      - restart: C1
      - C1: fetch
        as: got
        expect: { records: [e1] }
        say:
          en: "The same steps as before, and this time they are right. Without an inbox it is a matter of luck."
          ru: "Те же шаги, и на этот раз они верны. Без inbox это дело случая."
      - C1: BEGIN
      - C1: INSERT INTO biz VALUES (${got.first.event}, ${got.first.value.amount})
      - C1: COMMIT
        concludes: applied
      - C1: { commit-offset: 1 }
    end:
      tables: { shop.inbox: [], shop.biz: [[e1, 100]] }
      log: { payments: { 0: [e1] } }
      offsets: { g: { payments: { 0: 1 } } }
      lag: { g: { payments: { 0: 0 } } }
      violates: []
