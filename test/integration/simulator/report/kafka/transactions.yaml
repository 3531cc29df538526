id: transactions
databases:
  db:
    schema: CREATE TABLE done (event_id text)
    roles: { effect: done }
topics:
  in: { partitions: 1 }
  out: { partitions: 1 }
events:
  e1: { topic: in, value: { event_id: e1 } }
  c1: { topic: out, value: { event_id: c1 } }
  c2: { topic: out, value: { event_id: c2 } }
groups:
  copy: { topic: in, reset: earliest }
  careful: { topic: out, reset: earliest }
  hasty: { topic: out, reset: earliest }
actors:
  C1:
    {
      group: copy,
      consumer: { isolation.level: read_committed },
      producer: { transactional.id: copier, transaction.timeout.ms: 60s },
    }
  C2: { group: copy, consumer: { isolation.level: read_committed }, producer: { transactional.id: copier } }
  R: { group: careful, consumer: { isolation.level: read_committed } }
  U: { group: hasty, database: db }
steps:
  - P: { produce: e1 }
  - C1: init-transactions
  - C1: fetch
  - C1: begin-transaction
  - C1: { produce: c1 }
  - C1: { send-offsets: { partition: 0, offset: 1 } }
branches:
  commit:
    steps:
      - R: fetch
      - U: fetch
      - restart: C2
      - C2: fetch
      - check: { last-stable-offset: { out: { 0: 0 } } }
      - C1: commit-transaction
      - R: fetch
      - R: { commit-offset: { partition: 0, offset: 1 } }
      - R: fetch
      - check: { lag: { careful: { out: { 0: 1 } } } }
      - C1: begin-transaction
      - C1: commit-transaction
  abort:
    steps:
      - C1: abort-transaction
      - C1: begin-transaction
      - C1: { produce: c1 }
      - C1: commit-transaction
      - R: { fetch: 5 }
      - U: { fetch: 5 }
      - check: { transactions: { copier: committed } }
  lost-reply:
    steps:
      - C1: commit-transaction
        fault: { kind: lost-reply, retries: fail }
      - C1: abort-transaction
        expect: { error: IllegalStateException }
      - C1: commit-transaction
  lost-request:
    steps:
      - C1: commit-transaction
        fault: { kind: lost-request, retries: fail }
      - advance: 2m
      - C1: commit-transaction
        expect: { error: INVALID_TXN_STATE }
  fenced:
    steps:
      - C2: init-transactions
      - C1: { produce: c2 }
        expect: { error: INVALID_PRODUCER_EPOCH }
      - C1: commit-transaction
        expect: { error: InvalidProducerEpochException }
      - C1: abort-transaction
        expect: { error: PRODUCER_FENCED }
      - C1: begin-transaction
        expect: { error: ProducerFencedException }
  crash:
    steps:
      - C1: commit-transaction
        fault: crash-before
      - restart: C1
      - C1: begin-transaction
        expect: { error: IllegalStateException }
      - C1: init-transactions
      - C1: commit-transaction
        expect: { error: IllegalStateException }
  late:
    steps:
      - C1: commit-transaction
        fault: { delay: 5s }
      - advance: 10s
      - C1: begin-transaction
      - C1: { send-offsets: { partition: 0, offset: 1 } }
        fault: { kind: lost-reply, retries: fail }
      - check: { transactions: { copier: open } }
