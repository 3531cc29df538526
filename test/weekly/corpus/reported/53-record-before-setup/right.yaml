setup: [./schema.sql]
topics:
  edits: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: edits
      key: d1
      value: { event_id: e1, document: d1, change: add title }
  - send:
      topic: edits
      key: d2
      value: { event_id: e2, document: d2, change: add table }
