setup: [./schema.sql]
topics:
  logs: { partitions: 3 }
on-poison: drops
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: logs
      key: web-1
      value: { event_id: e1, host: web-1, line: server started }
  - send:
      topic: logs
      key: db-1
      value: { event_id: e2, host: db-1, line: checkpoint complete }
  - send:
      topic: logs
      key: web-1
      value: { event_id: e3, host: web-1, line: disk is almost full }
