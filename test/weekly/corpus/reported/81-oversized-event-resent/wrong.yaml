setup: [./schema.sql]
topics:
  logs: { partitions: 3 }
processes:
  service:
    run: node main.mjs
input:
  - http:
      post: /lines
      json: { event_id: e1, host: web-1, line: server started }
      idempotent: true
  - http:
      post: /lines
      json: { event_id: e2, host: web-2, line: server started }
      idempotent: true
  - http:
      post: /lines
      json: { event_id: e3, host: web-1, line: disk is almost full }
      idempotent: true
