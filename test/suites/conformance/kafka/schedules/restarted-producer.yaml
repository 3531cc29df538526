id: restarted-producer
title: A relay restarts and sends a row again
teaches: The broker knows only the retries of one session, so the record is there twice.
topics: { t: { partitions: 1 } }
events:
  e1: { topic: t, value: { event_id: e1 } }
actors: { W1: { producer: { acks: all } } }
steps:
  - W1: { produce: e1 }
  - restart: W1
  - W1: { produce: e1 }
  - W1: { produce: e1 }
