id: fetch-errors
title: The broker refuses fetches
teaches: The application sees only some of the errors; the others are empty polls.
topics: { t: { partitions: 1 } }
events: { e1: { topic: t, value: { event_id: e1 } } }
groups: { g: { topic: t, reset: earliest } }
actors: { C1: { group: g } }
steps:
  - publisher: { produce: e1 }
  - C1: fetch
    fault: { error: CORRUPT_MESSAGE }
  - C1: fetch
    fault: { error: KAFKA_STORAGE_ERROR }
  - C1: fetch
    fault: { error: TOPIC_AUTHORIZATION_FAILED }
  - C1: fetch
    fault: { error: UNKNOWN_SERVER_ERROR }
  - C1: fetch
