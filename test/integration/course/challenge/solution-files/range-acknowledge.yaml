# Wrong. After sending a batch, the relay marks it with one UPDATE over the batch's range of ids.
# 1. The outbox holds order-1 and order-3. The relay reads the bounds and both rows, and sends them.
# 2. Before the UPDATE, shop commits order-2 (ids arrive out of order).
# 3. The UPDATE marks order-1 to order-3. order-2 is never sent or paid.
code:
  relay: |
    SELECT min(event_id) AS first_id, max(event_id) AS last_id FROM (SELECT event_id FROM outbox WHERE NOT sent ORDER BY event_id LIMIT 500) b HAVING count(*) > 0
    if row
      SELECT event_id, customer, amount FROM outbox WHERE NOT sent AND event_id BETWEEN :first_id AND :last_id ORDER BY event_id
      for each row
        send
      end
      UPDATE outbox SET sent = true WHERE NOT sent AND event_id BETWEEN :first_id AND :last_id
    end
