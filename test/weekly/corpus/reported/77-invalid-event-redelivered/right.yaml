setup: [./schema.sql]
topics:
  observations: { partitions: 3 }
on-poison: drops
env: { FIXED: "1" }
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: observations
      key: berlin
      value: { event_id: e1, node: berlin, block: { slot: 101, root: ab12 } }
  - send:
      topic: observations
      key: sydney
      value: { event_id: e2, node: sydney, block: { slot: 101, root: ab12 } }
  - send:
      topic: observations
      key: berlin
      value: { event_id: e3, node: berlin, block: { slot: 102, root: cd34 } }
