setup: [./schema.sql]
topics:
  views: { partitions: 3 }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/25-dedup-per-batch
input:
  - send:
      topic: views
      key: pricing
      value: { event_id: v1, page: pricing }
  - send:
      topic: views
      key: pricing
      value: { event_id: v2, page: pricing }
