id: keys
title: Keys choose the partition
teaches: The same key goes to another partition once the producer knows of more partitions.
topics: { t: { partitions: 3 } }
events:
  order-1: { topic: t, key: order-1, value: { event_id: order-1 } }
  order-2: { topic: t, key: order-2, value: { event_id: order-2 } }
  order-4: { topic: t, key: order-4, value: { event_id: order-4 } }
  japan: { topic: t, key: 日本, value: { event_id: japan } }
  empty: { topic: t, key: "", value: { event_id: empty } }
actors: { W1: { producer: { acks: all } }, W2: { producer: { acks: all } } }
steps:
  - W1: { produce: order-1 }
  - W1: { produce: order-2 }
  - W1: { produce: order-4 }
  - W1: { produce: japan }
  - W1: { produce: empty }
  - W1: { produce: { event: order-1, partition: 2 } }
  - add-partitions: { topic: t, partitions: 4 }
  - W1: { produce: order-1 }
  - W2: { produce: order-1 }
