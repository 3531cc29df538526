setup: [./schema.sql]
processes:
  service:
    run: ${env.REPORTED_BUILD}/bin/67-backfill-per-request
input:
  - http:
      post: /links
      json: { mailbox: anna@example.com, owner: anna }
      idempotent: true
  - http:
      post: /links
      json: { mailbox: ben@example.com, owner: ben }
      idempotent: true
