id: auto-commit
title: A consumer commits offsets automatically before it stores the records
databases:
  stats:
    schema: CREATE TABLE clicks (event_id text PRIMARY KEY)
    roles: { effect: clicks }
topics:
  clicks: { partitions: 1 }
events:
  c1: { topic: clicks, value: { event_id: c1 } }
groups:
  analytics: { topic: clicks, reset: earliest }
actors:
  analytics:
    database: stats
    group: analytics
    consumer: { enable.auto.commit: true, auto.commit.interval.ms: 5000 }
invariants: [no-lost-event]
steps:
  - site: { produce: c1 }
  - analytics: { fetch: 10 }
    as: buffer
  - advance: 6s
  - analytics: fetch
  - crash: analytics
  - restart: analytics
  - analytics: { fetch: 10 }
    as: buffer
  - analytics: INSERT INTO clicks VALUES (${each.event}) ON CONFLICT DO NOTHING
    each: buffer
end: { violates: [no-lost-event] }
