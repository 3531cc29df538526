id: session-too-short
title: A session shorter than the broker allows
teaches: The broker refuses the member.
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
groups: { g: { topic: t } }
actors:
  C1: { group: g, subscribe: true, consumer: { session.timeout.ms: 500ms, heartbeat.interval.ms: 100ms } }
steps:
  - C1: join
  - C1: fetch
