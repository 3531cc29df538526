id: queue
title: A dump of a job queue
teaches: Two workers claim different jobs from a partitioned table.
databases: { queue: { schema: ./queue.sql } }
actors: { A: { database: queue }, B: { database: queue } }
steps:
  - A: BEGIN
  - A: INSERT INTO jobs (queue, args) VALUES ('mail', '1'), ('mail', '2') RETURNING left(fingerprint, 6)
    expect: { rows: [[356a19], [da4b92]] }
  - B: SELECT claim('mail')
    expect: { rows: [[null]] }
  - A: COMMIT
  - A: BEGIN
  - A: SELECT public.claim('mail')
    expect: { rows: [[1]] }
  - B: SELECT claim('mail')
    expect: { rows: [[2]] }
  - A: COMMIT
