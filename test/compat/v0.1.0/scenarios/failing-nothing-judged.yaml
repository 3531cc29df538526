id: failing-nothing-judged
title: Nothing is judged
teaches: A scenario that expects nothing and lists no invariant says nothing.

topics:
  orders: { partitions: 1 }
events:
  e1: { topic: orders, key: anna, value: { event_id: e1 } }

steps:
  - publisher: { produce: e1 }
