# A polling relay. Each scenario defines its own `poll`, which saves the rows as `batch`.
define:
  write: INSERT INTO outbox (event_id, key) VALUES ($1, $2)
  send:
    produce: { topic: orders, key: "${each.key}", value: { event_id: "${each.event_id}" } }
    each: batch
  mark:
    sql: UPDATE outbox SET published_at = now() WHERE event_id = ${each.event_id}
    each: batch
  publish: [poll, send, mark]
