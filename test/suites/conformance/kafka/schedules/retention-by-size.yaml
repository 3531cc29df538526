id: retention-by-size
title: A partition grows large
teaches: Whole segments go, the oldest first.
broker: { log.retention.check.interval.ms: 1s }
topics: { t: { partitions: 1, config: { segment.bytes: 200, retention.bytes: 300 } } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
  e4: { topic: t, value: { event_id: e4 } }
  e5: { topic: t, value: { event_id: e5 } }
  e6: { topic: t, value: { event_id: e6 } }
  e7: { topic: t, value: { event_id: e7 } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - publisher: { produce: e3 }
  - publisher: { produce: e4 }
  - publisher: { produce: e5 }
  - publisher: { produce: e6 }
  - publisher: { produce: e7 }
  - advance: 3s
