setup: [./schema.sql]
topics:
  comments: { partitions: 3 }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: comments
      key: d1
      value: { event_id: c1, document: d1, text: Looks good }
  - send:
      topic: comments
      key: d1
      value: { event_id: c2, document: d1, text: Please add a date }
