id: unblocked-by-a-loss
databases: { d: { schema: "CREATE TABLE t (id int PRIMARY KEY)" } }
actors: { A: { database: d }, B: { database: d } }
steps:
  - A: BEGIN
  - B: BEGIN
branches:
  as-the-timeout-expires:
    steps:
      - { A: INSERT INTO t VALUES (1), fault: { kind: lost-reply, noticed: 2s } }
      - B: SET LOCAL lock_timeout = '2s'
      - { B: INSERT INTO t VALUES (1), expect: { blocked: A, count: 1 } }
      - advance: 2s
  with-its-own-loss:
    steps:
      - { A: INSERT INTO t VALUES (1), fault: { kind: lost-reply, noticed: 2s } }
      - { B: INSERT INTO t VALUES (1), fault: { kind: lost-reply, noticed: 2s }, expect: { blocked: A } }
      - advance: 3s
  at-its-next-step:
    steps:
      - { A: INSERT INTO t VALUES (1), fault: { kind: lost-reply, noticed: next } }
      - { B: INSERT INTO t VALUES (1), expect: { blocked: A, count: 1 } }
      - { B: COMMIT, label: next, expect: { tag: COMMIT } }
  as-it-is-killed:
    steps:
      - { A: INSERT INTO t VALUES (1), fault: { kind: lost-reply, noticed: end-it } }
      - { B: INSERT INTO t VALUES (1), expect: { blocked: A, count: 1 } }
      - { kill-session: B, label: end-it }
