id: pay-once
title: A payment survives a crash before the offset commit
include: ./billing.yaml
define:
  pay: |
    WITH claimed AS (INSERT INTO inbox VALUES (${batch.event}) ON CONFLICT DO NOTHING RETURNING event_id)
    INSERT INTO payments SELECT event_id, 'o1' FROM claimed
  handle: [read, pay, done]
variants:
  no-claim:
    pay: INSERT INTO payments VALUES (${batch.event}, 'o1')
invariants:
  - once-per-fact: { table: shop.payments, fact: order_id, topic: orders }
steps:
  - publisher: { produce: e1 }
  - C1: { do: handle }
    fault: { pay: crash-after }
  - restart: C1
  - C1: { do: handle, until: done }
  - C1: { do: handle, from: done }
end:
  violates: { default: [], no-claim: [once-per-fact] }
