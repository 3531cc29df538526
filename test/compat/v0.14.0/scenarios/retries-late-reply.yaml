# Real Kafka 4.4: after request.timeout.ms (30 s) the client retries; the record is stored twice.
id: retries-late-reply
topics: { orders: { partitions: 1 } }
actors: { W: { producer: { retries: 3, enable.idempotence: false } } }
steps:
  - W: { produce: { topic: orders, value: { event_id: a } } }
    fault: { late-reply: 45s }
  - advance: 1m
end: { log: { orders: { 0: [a, a] } } }
