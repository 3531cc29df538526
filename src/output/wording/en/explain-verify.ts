/** Descriptions of `verify` outcomes and schedule kinds. */
export const verify = {
  concepts: {
    baseline:
      'In verify, the run of your service without faults. It determines where faults are injected, and every later run is compared with it. The comparison misses bugs that also occur in the baseline, so read the summary of each input, or add "expect" to the service file.',
    'side-effect':
      'In verify, an operation whose result outlives the process: a COMMIT that wrote data, a produce, an offset commit, a replication slot confirmation or an HTTP call. Faults are injected at the side effects of the baseline run.',
    'recovery-timeout':
      'How long verify waits for the service to recover before it reports a difference from the baseline. A timeout shorter than your leases or retry backoffs causes false positives. Set it with --recovery-timeout or in the service file; "patience" is an alias in both places.',
  },
  outcomes: {
    lost: 'After the fault, a write from the baseline run is missing. Common causes: the offset is committed before processing, an error is swallowed, or the inbox row is committed separately from the business data. This is a failure.',
    doubled:
      'After the fault, a side effect happened twice: there is an extra row, event or call, or an amount was added again. Common causes: the consumer is not idempotent (it has no inbox), or a retry uses a new id. This is a failure.',
    'half-done':
      'The database and the published events are inconsistent: a write has no event, or an event has no write. The usual cause is a dual write to PostgreSQL and Kafka without a transactional outbox. This is a failure.',
    stuck:
      'Even after a restart, the service keeps crashing, fails to start, or never clears its lag. Often it fails on a record that it already processed. This is a failure.',
    different:
      'The final state differs from the baseline, but nothing was lost or duplicated. If the field is allowed to differ, add it to "ignore" in the service file. This is a failure.',
    reordered:
      'Events with the same key arrived in a different order than in the baseline, not counting duplicates. The usual cause is a relay that moves on to the next row after a failed send. This is a warning, or a failure if the topic has "ordered: true".',
    parked:
      'The service stopped retrying a message but saved it, for example in a dead-letter topic or a row with the status "failed". That is acceptable if an alert fires and the message can be reprocessed. This is a warning.',
    blocked:
      'A poison record (one that can never be processed) blocks its partition: the service keeps retrying it or keeps crashing. This is a warning, unless the service file says "on-poison: blocks".',
    dropped:
      'A poison record (one that can never be processed) was skipped without being dead-lettered. This is a warning, unless the service file says "on-poison: drops".',
    kept: 'A poison record (one that can never be processed) was saved, for example in a dead-letter topic, and the other records were processed. This is a pass.',
    'head-of-line':
      'While one write or call was slow, unrelated work waited for it. Nothing was lost, and a relay that keeps a total order does this on purpose. This is a warning, unless the service file says "on-slow-dependency: blocks".',
    'long-session':
      'A killed consumer keeps its partitions until its session expires, and its session timeout exceeds both two minutes and the recovery timeout. This is a warning, unless the service file says "on-consumer-crash: waits".',
    'stops-on-fetch-error':
      'The service exited when the broker returned an error for a fetch. This is a warning, unless the service file says "on-fetch-error: stops".',
    'stops-after-retention':
      'Retention deleted records past the committed offset, and the service exits instead of continuing with the remaining records. This is a warning, unless the service file says "on-retention: stops".',
    interleaved:
      'Inputs that each take several transactions ran concurrently, and the final state matches no sequential order of those inputs. This can happen in a correct service, for example when an order is canceled before its stock is reserved. This is a warning.',
    'no-occasion':
      'The run showed that this fault cannot happen to the service. For example, the fault targets the second COMMIT, but the service commits the whole backlog at once. Such schedules are counted apart from passes, and do not affect the exit code.',
    question:
      'A value differs from the baseline, and verify cannot determine whether that matters. Only its name suggests that it is harmless, as with an attempt counter. This is a warning. To resolve it, add the field to "ignore" or "compare" in the service file.',
    'needs-restart':
      'The service reached the correct final state only because verify restarted it. In production it would stall until its next restart. This is a warning.',
    'not-confirmed':
      'The final state differed once, but not in the confirmation run. The cause may be a race condition in the service or an overloaded machine. Rerun the schedule several times with --replay. This is a warning.',
    suspected:
      'The final state differed once, but verification stopped before a confirmation run could reproduce the difference. Rerun the schedule with --replay.',
    'not-fired':
      'The operation that the fault targets did not occur even in a rerun with longer limits, so the schedule tested nothing. The exit code is 3.',
    'not-tested':
      'The run proves neither a bug nor a pass. For example, two inputs were supposed to race, but did not overlap. The report gives the reason, and says what to change. The exit code is 3.',
    impossible: `The schedule cannot run with this service: two instances cannot share a fixed port. Make the process listen on \${port}. This is a warning.`,
    'out-of-time':
      'The time budget ran out before the schedule finished, so it has no result. Increase --budget, split the schedules with --shard, or reduce --recovery-timeout if your leases and retry backoffs are short.',
  },
  schedules: {
    kill: 'The service is killed after the server applies a side effect but before the reply arrives, and is then restarted. It must finish processing the input without duplicating anything. The id is the side effect number followed by "a", as in 3a.',
    'lost-request':
      'A request is lost before it reaches the server, and the connection breaks. The side effect is not applied. The id is the side effect number followed by "b", as in 3b.',
    'lost-reply':
      'The server applies a side effect, but the reply is lost and the connection breaks. A retry must not duplicate the effect. The id is the side effect number followed by "c", as in 3c.',
    error:
      'The server returns an error once, and the side effect is not applied. Only errors that a real server could return at that point are used. The id is the side effect number followed by "d", as in 3d.',
    twice:
      'Each record, and each request with "idempotent: true", is delivered twice. The duplicate must have no effect.',
    hold: 'A COMMIT, a produce or a call is delayed until the service commits the offset or marks its row, for at most 7 seconds. Then the service is killed. This detects an offset that is committed before processing, for example by auto-commit or by a worker that finishes a later record first. The ids are hold-1, hold-2 and so on.',
    outage:
      'The server returns an error for up to 12 attempts, and then recovers. This detects a service that drops a message after its last retry. The ids are outage-1, outage-2 and so on.',
    'two-copies':
      'The service is paused at a COMMIT, a second instance takes over its record, and then the first instance resumes. This detects deduplication that is not protected by a unique key or a lock. The ids are two-copies-1, two-copies-2 and so on.',
    backlog:
      'Records accumulate in their topic and arrive in one fetch, and rows accumulate in the outbox. The backlog runs without a fault, and with an error or a kill at the first item and at a middle item. This detects batch processing bugs. The ids are backlog-1, backlog-2 and so on.',
    race: 'One input is paused before its COMMIT while another input is processed as far as possible and the relay polls. This detects lost updates, check-then-act races, and a relay that skips a row that commits late. The ids are race-1, race-2 and so on.',
    slow: 'One COMMIT, produce or call takes several seconds, while the remaining inputs arrive one by one. This detects work that is dropped when a buffer is full, and workers that all wait for one locked row. The ids are slow-1, slow-2 and so on.',
    statement:
      'One SQL statement or connection attempt fails once, with a deadlock, a timeout, a read-only error or a broken connection. This detects transient errors that are swallowed or treated as permanent. The ids are statement-1, statement-2 and so on.',
    deploy:
      'The service receives SIGTERM while processing an input or a backlog, has 5 seconds to exit, and is restarted. This detects a shutdown that commits the offsets of unprocessed records. The ids are deploy-1, deploy-2 and so on.',
    rebalance:
      'A second instance joins or leaves the consumer group while a backlog is being processed. The ids are rebalance-1 and rebalance-2. These schedules are skipped if the service file has "instances: 1".',
    restart:
      'PostgreSQL or Kafka closes all connections, including idle ones, and is briefly unavailable. This detects a client that never reconnects. The ids are restart-postgres and restart-kafka.',
    process:
      'One process of the service is killed after a side effect and restarted, while the others keep running. The ids are process-1, process-2 and so on.',
    fetch:
      'One fetch fails as it does during a leader change: with NOT_LEADER_OR_FOLLOWER, or with a broken connection. The consumer must resume by itself. The ids are fetch-1, fetch-2 and so on.',
    retention:
      'While the service is down, retention deletes records past its committed offset. It must then process the records that survive. Stopping with an error is a warning. The ids are retention-1, retention-2 and so on.',
    'long-backlog':
      'All copies of an input with "repeat" pile up and are released together. The result must match a run in which they arrive gradually. This finds bugs at batch and page boundaries.',
    poison:
      'A backlog contains a poison record: one that is malformed or that PostgreSQL always rejects. The report says whether the record blocks the partition, is dropped or is dead-lettered. Any impact on another record is a failure. The ids are poison-1, poison-2 and so on.',
    recovery:
      'A second fault is injected into a side effect that occurs only during recovery from the first fault, such as a dead-letter write. The id 3d+1a means schedule 3d plus a kill at the first such side effect; 3d+1d injects an error there instead.',
  },
};
