import { kinds } from '../../verify/messages/kinds.en.ts';

/** Descriptions of `verify` outcomes and schedule kinds. */
export const verify = {
  concepts: {
    baseline:
      'In verify, the run of your service without faults. It determines where faults are injected, and every later run is compared with it. The comparison misses bugs that also occur in the baseline, so read the summary of each input, or add "expect" to the service file.',
    'side-effect':
      'In verify, an operation whose result outlives the process: a COMMIT that wrote data, a produce, an offset commit, a replication slot confirmation or an HTTP call. Faults are injected at the side effects of the baseline run.',
    'recovery-timeout':
      'How long verify waits for the service to recover before it reports a difference from the baseline. A timeout shorter than your leases or retry backoffs causes false positives. Set it with --recovery-timeout or in the service file.',
  },
  /** Keyed by outcome name. `no-occasion` means "cannot apply". */
  outcomes: {
    lost: 'After the fault, a write from the baseline run is missing. Common causes: the offset is committed before processing, an error is swallowed, or the inbox row is committed separately from the business data. This is a failure.',
    duplicated:
      'After the fault, a side effect happened twice: there is an extra row, event or call, or an amount was added again. Common causes: the consumer is not idempotent (it has no inbox), or a retry uses a new id. This is a failure.',
    'half-done':
      'The database and the published events are inconsistent: a write has no event, or an event has no write. The usual cause is a dual write to PostgreSQL and Kafka without a transactional outbox. This is a failure.',
    stuck:
      'Even after a restart, the service keeps crashing, fails to start, or never clears its lag. Often it fails on a record that it already processed. A service that keeps rewriting a row after the fault has ended is stuck too. This is a failure.',
    different:
      'The final state differs from the baseline, but nothing was lost or duplicated. If the field is allowed to differ, add it to "ignore" in the service file. This is a failure.',
    reordered:
      'Events with the same key arrived in a different order than in the baseline, not counting duplicates. The usual cause is a relay that moves on to the next row after a failed send. This is a warning, or a failure if the topic has "ordered: true".',
    parked:
      'The service did not finish a message but saved it, for example in a dead-letter topic or a row with the status "failed". That is acceptable if an alert fires and the message can be reprocessed. This is a warning.',
    blocked:
      'A poison record (one that can never be processed) blocks its partition: the service keeps retrying it or keeps crashing. A call or an event that is always refused can block later inputs too. This is a warning, unless the service file says "on-poison: blocks".',
    dropped:
      'A poison record (one that can never be processed) was skipped without being dead-lettered. This is a warning, unless the service file says "on-poison: drops".',
    kept: 'A poison record (one that can never be processed) was saved, for example in a dead-letter topic, and the other records were processed. This is a pass.',
    contained:
      'One input was refused, was a tombstone or an empty object, or was a late copy. It may have left something of its own, but the work of the other inputs is neither missing nor duplicated. This is a pass.',
    'gives-up':
      'After HTTP 429 or a timeout, a status stays pending, or nothing but that call is missing. This is a failure, unless the service file says "on-call-failure: gives-up".',
    'drops-refused':
      'A call or an event was refused for good, but its work is marked as done, and nothing records the failure. This is a failure, unless the service file says "on-poison: drops".',
    'ignores-refusal':
      'A call got HTTP 400, but the tables and events are the same as after a success. This is a failure, unless the service file says "on-refusal: ignores".',
    'not-idempotent':
      'A repeat of a request with its own id had an effect. This is a warning. With "idempotent: true" on the input, duplicated work fails; with "idempotent: false", the request is never repeated.',
    'affects-others':
      'A refused input, a tombstone or an empty object changed the result of other inputs, which may depend on it. This is a warning, unless the service file says "on-bad-input: spreads".',
    overwritten:
      'A late copy of an input changed what later inputs had left, for example by restoring an old value. This is a failure, unless the service file says "on-late-copy: overwrites".',
    'head-of-line':
      'While one write or call was slow, unrelated work waited for it. Nothing was lost, and a relay that keeps a total order does this on purpose. This is a warning, unless the service file says "on-slow-dependency: blocks".',
    'long-session':
      'A killed consumer keeps its partitions until its session expires, and its session timeout exceeds both two minutes and the recovery timeout. This is a warning, unless the service file says "on-consumer-crash: waits".',
    'skips-records':
      'A consumer resumed past a record that it never processed, but the tables, topics and stubs match the baseline. This is a warning, unless the service file says "on-restart: skips".',
    'stops-on-fetch-error':
      'The service exited when the broker returned an error for a fetch. This is a warning, unless the service file says "on-fetch-error: stops".',
    'stops-after-retention':
      'Retention deleted records past the committed offset, and the service exits instead of continuing with the remaining records. This is a warning, unless the service file says "on-retention: stops".',
    interleaved:
      'Inputs that each take several transactions ran concurrently, and the final state matches no sequential order of those inputs. This can happen in a correct service, for example when an order is canceled before its stock is reserved. This is a warning.',
    undecided:
      'A stress schedule ran, but cannot tell whether the result is correct, for example because the result depends on the order of the inputs. The report gives the reason. This never changes the exit code, even with --strict.',
    'no-occasion':
      'The run showed that this fault cannot happen to the service. For example, the fault targets the second COMMIT, but the service commits the whole backlog at once. Such schedules are counted apart from passes, and do not affect the exit code.',
    question:
      'A value differs from the baseline, and verify cannot determine whether that matters. Only its name suggests that it is harmless, as with an attempt counter. This is a warning. To resolve it, add the field to "ignore" or "compare" in the service file.',
    'needs-restart':
      'The service reached the correct final state only because verify restarted it. In production it would stall until its next restart.',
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
  kinds,
};
