id: c11-commit-no-answer
title:
  en: COMMIT, and no answer
  ru: COMMIT без ответа
teaches:
  en: A COMMIT without a reply may or may not have happened. The consumer retries, and the inbox tells which.
  ru: Если на COMMIT нет ответа, результат неизвестен. Консьюмер повторит обработку, а inbox защитит от дубля.

databases:
  shop:
    schema: ./consumer.sql
    roles: { marker: inbox, effect: biz }
topics:
  payments: { partitions: 1, records: [e1] }
events:
  e1: { topic: payments, key: order-1, value: { event_id: e1 } }
groups:
  billing: { topic: payments, reset: earliest, committed: { 0: 0 } }
actors:
  C1: { database: shop, group: billing }
invariants: [one-row-per-event, no-lost-event, contiguous-checkpoint, honest-outcome]

include: ./consumer.yaml
define:
  unanswered-commit: { sql: COMMIT, concludes: unknown, expect: { client: no-reply, error: "08006" } }
  status: SELECT pg_xact_status(${xid}::xid8)
  handle-duplicate: [skip]
variants:
  no-inbox: { claim: [], handle-duplicate: [handle] }

steps:
  - C1: { do: handle, until: commit }
  - { C1: SELECT pg_current_xact_id(), as: xid }

branches:
  applied:
    title:
      en: with an inbox, the server has committed
      ru: с inbox, сервер выполнил commit
    steps:
      - { C1: { do: unanswered-commit }, fault: lost-reply }
      - { C1: { do: status }, expect: { rows: [[committed]] } }
      - restart: C1
      - C1: { do: handle-duplicate }
    end:
      tables: { shop.inbox: [[billing, e1]], shop.biz: [[e1]] }
      offsets: { billing: { payments: { 0: 1 } } }
      violates: { default: [], no-inbox: [one-row-per-event] }

  not-applied:
    title:
      en: with an inbox, the commit never arrived
      ru: с inbox, commit не дошёл
    steps:
      - { C1: { do: unanswered-commit }, fault: lost-request }
      - { C1: { do: status }, expect: { rows: [[aborted]] } }
      - restart: C1
      - C1: { do: handle }
    end:
      tables: { shop.inbox: [[billing, e1]], shop.biz: [[e1]] }
      offsets: { billing: { payments: { 0: 1 } } }
      violates: { default: [], no-inbox: [] }
