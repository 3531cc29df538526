setup: [./schema.sql]
topics:
  logs: { partitions: 3 }
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: logs
      key: web
      value: { event_id: l1, source: web, line: server started }
  - send:
      topic: logs
      key: web
      value: { event_id: l2, source: web, line: user signed in }
