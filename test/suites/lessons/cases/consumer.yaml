# A consumer with an inbox. `handle` is its path for new events, and `skip` for duplicates.
define:
  receive: { fetch: 10, as: batch }
  insert-marker: INSERT INTO inbox VALUES ('billing', $1) ON CONFLICT DO NOTHING
  claim: { do: insert-marker, params: ["${each.event}"], each: batch }
  work: { sql: "INSERT INTO biz VALUES (${each.event})", each: batch }
  finish: { sql: COMMIT, concludes: { outcome: applied, record: "${batch}" } }
  acknowledge: { commit-offset: "${batch.last.next}" }
  handle: [receive, BEGIN, claim, work, finish, acknowledge]
  skip:
    - receive
    - { do: claim, expect: { count: 0 }, concludes: already-applied }
    - acknowledge
