id: by-duration
title: auto.offset.reset is by_duration
teaches: The consumer begins with the first record that is young enough, and looks again later where all are older.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
  e3: { topic: t, value: { event_id: e3 } }
groups:
  hour: { topic: t, reset: "by_duration:PT1H" }
  seconds: { topic: t, reset: "by_duration:PT40S" }
actors: { C1: { group: hour }, C2: { group: seconds } }
steps:
  - publisher: { produce: e1 }
  - publisher: { produce: e2 }
  - advance: 45s
  - C1: fetch
  - C2: fetch
  - publisher: { produce: e3 }
  - C2: fetch
  - advance: 30s
  - C2: fetch
