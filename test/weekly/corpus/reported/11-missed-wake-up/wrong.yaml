setup: [./schema.sql]
topics:
  page-views: { partitions: 3 }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: page-views
      key: /pricing
      value: { event_id: v1, path: /pricing }
  - send:
      topic: page-views
      key: /pricing
      value: { event_id: v2, path: /pricing }
