setup: [./schema.sql]
topics:
  orders: { partitions: 3 }
on-poison: drops
processes:
  service:
    run: node main.mjs
input:
  - send:
      topic: orders
      key: o1
      value: { event_id: e1, order: o1, customer: anna, origin: Lyon, destination: Turin }
  - send:
      topic: orders
      key: o2
      value: { event_id: e2, order: o2, customer: ben, origin: Graz, destination: Brno }
