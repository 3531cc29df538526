id: heartbeat-too-slow
title: A heartbeat interval as long as the session
teaches: The client does not start.
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
groups: { g: { topic: t } }
actors: { C1: { group: g, subscribe: true, consumer: { session.timeout.ms: 6s, heartbeat.interval.ms: 6s } } }
steps:
  - C1: join
