setup: [./schema.sql]
topics:
  session-steps: { partitions: 3, ordered: true }
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/17-worker-pool
input:
  - send:
      topic: session-steps
      key: s1
      value: { event_id: e1, session: s1, action: open }
  - send:
      topic: session-steps
      key: s1
      value: { event_id: e2, session: s1, action: scroll }
  - send:
      topic: session-steps
      key: s1
      value: { event_id: e3, session: s1, action: click }
