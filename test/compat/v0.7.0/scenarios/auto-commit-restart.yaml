id: auto-commit-restart
title: A consumer with auto-commit shuts down before it stores a record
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
    consumer: { enable.auto.commit: true }
invariants: [no-lost-event]
steps:
  - site: { produce: c1 }
  - analytics: { fetch: 1 }
  - restart: analytics
  - analytics: { fetch: 1 }
    as: buffer
  - analytics: INSERT INTO clicks VALUES (${each.event}) ON CONFLICT DO NOTHING
    each: buffer
end: { violates: [no-lost-event] }
