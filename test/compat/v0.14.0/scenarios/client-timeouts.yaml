id: client-timeouts
title: The four timeouts of a client
broker: { log.retention.ms: 86400000 }
topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, value: { event_id: e1 } }
  e2: { topic: orders, value: { event_id: e2 } }
groups:
  billing: { topic: orders, reset: earliest }
actors:
  P: { producer: { request.timeout.ms: 2000, delivery.timeout.ms: 10000, max.block.ms: 3000 } }
  C: { group: billing, consumer: { default.api.timeout.ms: 4000 } }
steps:
  - P: { produce: e1 }
  - C: fetch
  - broker: down
branches:
  delivery:
    steps:
      - P: { produce: e2 }
        expect: { error: TimeoutException }
      - advance: 11s
      - broker: up
    end: { log: { orders: { 0: [e1] } } }
  metadata:
    steps:
      - advance: 6s
      - P: { produce: e2 }
        expect: { error: TimeoutException }
      - advance: 4s
      - broker: up
    end: { log: { orders: { 0: [e1] } } }
  commit:
    steps:
      - C: { commit-offset: 1 }
        expect: { error: TimeoutException }
      - advance: 5s
      - broker: up
  short-outage:
    steps:
      - P: { produce: e2 }
        expect: { client: ok }
      - advance: 3s
      - broker: up
    end: { log: { orders: { 0: [e1, e2] } } }
