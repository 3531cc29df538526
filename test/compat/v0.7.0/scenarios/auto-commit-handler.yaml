id: auto-commit-handler
title: A handler with auto-commit is restarted
databases:
  stats:
    schema: CREATE TABLE clicks (event_id text)
    roles: { effect: clicks }
topics:
  clicks: { partitions: 1 }
events:
  c1: { topic: clicks, value: { event_id: c1 } }
  c2: { topic: clicks, value: { event_id: c2 } }
groups:
  analytics: { topic: clicks, reset: earliest }
processes:
  analytics:
    program: handler
    database: stats
    group: analytics
    consumer: { enable.auto.commit: true, auto.commit.interval.ms: 5000 }
    code: INSERT INTO clicks VALUES (:event_id)
invariants: [one-row-per-event, no-lost-event]
steps:
  - site: { produce: c1 }
  - run: analytics
  - advance: 6s
  - site: { produce: c2 }
  - run: analytics
  - restart: analytics
  - run: analytics
