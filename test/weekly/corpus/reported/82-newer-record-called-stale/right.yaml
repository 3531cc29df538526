setup: [./schema.sql]
topics:
  page-views: { partitions: 3 }
on-poison: drops
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: page-views
      key: anna
      value: { event_id: e1, visitor: anna, page: /home }
  - send:
      topic: page-views
      key: ben
      value: { event_id: e2, visitor: ben, page: /home }
  - send:
      topic: page-views
      key: anna
      value: { event_id: e3, visitor: anna, page: /prices }
