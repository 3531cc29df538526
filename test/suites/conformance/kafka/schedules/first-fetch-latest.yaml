id: first-fetch-latest
title: A consumer without a committed offset polls for the first time
teaches: With latest it begins at the end that it finds then.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
  e2: { topic: t, value: { event_id: e2 } }
groups: { g: { topic: t, reset: latest } }
actors: { C1: { group: g } }
steps:
  - publisher: { produce: e1 }
  - C1: fetch
  - publisher: { produce: e2 }
  - C1: fetch
