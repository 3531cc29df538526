id: record-fields
title: A record has a key, headers and no value
teaches: Headers keep their order and may repeat, and null is not the empty text.
topics: { t: { partitions: 1 } }
events:
  e1:
    topic: t
    key: order-1
    headers: [{ trace: first }, { event: e1 }, { trace: null }, { trace: "" }]
    value: { event_id: e1 }
  gone: { topic: t, key: "", value: ~ }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: gone }
