id: timestamp-in-future
title: A record comes from the future
teaches: The broker refuses what is more than an hour ahead.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
steps:
  - publisher: { produce: { event: e1, timestamp: "2099-01-01T00:00:00Z" } }
