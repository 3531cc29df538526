id: groups
topics:
  orders: { partitions: 2 }
  retry: { partitions: 1 }
events:
  e1: { topic: orders, partition: 0, value: { event_id: e1 } }
  e2: { topic: orders, partition: 1, value: { event_id: e2 } }
  r1: { topic: retry, value: { event_id: r1 } }
groups:
  billing: { topics: [orders, retry], reset: earliest }
  audit: { topic: orders, reset: earliest }
actors:
  C1: { group: billing, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
  C2: { group: billing, subscribe: true, consumer: { partition.assignment.strategy: cooperative-sticky } }
  A1: { group: audit, subscribe: true }
  A2: { group: audit, subscribe: true }
steps:
  - P: { produce: e1 }
  - P: { produce: e2 }
branches:
  cooperative:
    steps:
      - P: { produce: r1 }
      - C1: join
      - advance: 3s
      - C1: { pause: { topic: retry } }
      - C1: { fetch: 5 }
      - C1: fetch
      - C2: join
      - advance: 3s
      - C1: fetch
      - advance: 3s
      - C2: fetch
      - C1: fetch
      - C1: { commit-offset: { topic: orders, partition: 0, offset: 1 } }
      - C2: { pause: { topic: orders, partition: 0 } }
        expect: { error: IllegalStateException }
      - check: { offsets: { billing: { orders: { 0: 1 } } } }
      - C1: resume
  eager:
    steps:
      - A1: join
      - advance: 3s
      - A1: pause
      - A1: fetch
      - A2: join
      - advance: 3s
      - A1: fetch
        expect: { records: [{ event: e1 }] }
