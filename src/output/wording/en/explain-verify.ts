/** How a schedule of `verify` can end, and the kinds of schedule. */
export const verify = {
  outcomes: {
    lost: 'After the fault, work is missing that the run without faults has done. Usually the offset is committed before the work, an error is swallowed, or a marker is committed apart from the work. This is a failure.',
    doubled:
      'After the fault, work is done twice: there is a second row, event or call, or an amount is added again. Usually the handler has no inbox, or a retry gets a new id. This is a failure.',
    'half-done':
      'The tables and the events disagree: a change has no event, or an event has no change. Usually the service writes to PostgreSQL and to Kafka without an outbox. This is a failure.',
    stuck:
      'Even after a restart, the service keeps exiting, does not come up, or leaves a lag. Often it fails on a record that it has already handled. This is a failure.',
    different:
      'The end differs from the run without faults, but the work is neither lost nor doubled. If the field may differ, add it to "ignore" in the service file. This is a failure.',
    reordered:
      'The first copies of events with one key came in another order than without faults. Usually a relay goes on to the next row after a failed send. This is a warning, and a failure on a topic with "ordered: true".',
    parked:
      'The service has given up on the work, but has kept it, as in a dead-letter topic or a row with the status "failed". That is fine if an alert fires and the work can be replayed. This is a warning.',
    blocked:
      'A record that cannot be handled holds up its partition: the service tries it again and again, or keeps exiting. This is a warning, unless the service file says "on-poison: blocks".',
    dropped:
      'A record that cannot be handled is skipped, and is not put aside. This is a warning, unless the service file says "on-poison: drops".',
    kept: 'A record that cannot be handled is stored, as in a dead-letter topic, and the other records are done. This is a pass.',
    interleaved:
      'Inputs that take several transactions have overlapped, and have ended as no order of whole inputs does. A right service may do so, as when an order is cancelled before its reservation. This is a warning.',
    'no-occasion':
      'The service has ended right, but the place of the fault did not come: one COMMIT for a whole backlog has no second. This is a pass, and the fault does not count as tried.',
    question:
      'A value differs, and what verify has observed cannot decide whether that matters. Only its name suggests leaving it out, as with a counter of attempts. This is a warning. Settle it with a line in "ignore" or "compare" in the service file.',
    'needs-restart':
      'The service came to the right end only because verify restarted it. In production it would stand still until its next restart. This is a warning.',
    'not-confirmed':
      'The end differed once, but not when the schedule was played again. The cause may be a race in the service, or a busy machine. Try it several times with --replay. This is a warning.',
    suspected:
      'The end differed once, and the run ended before the schedule was played again. So the difference is neither confirmed nor cleared. Play it with --replay.',
    'not-fired':
      'The change that the fault waited for did not come this time, so the schedule shows nothing. The service may batch its work differently in each run. This is a warning.',
    impossible: `The schedule cannot be played with this service: two copies cannot share a fixed port. Let the process listen on \${port}. This is a warning.`,
    'out-of-time':
      'The budget ran out before the schedule ended, so it shows nothing. Raise --budget, share the work with --shard, or shorten --patience if your leases and back-offs are short.',
  },
  schedules: {
    kill: 'The service is killed after a change and before the reply, and starts again. It must not repeat the work, or forget the rest of it. The id has the number of the change and "a", as in 3a.',
    'lost-request':
      'The request for a change is lost, and the connection breaks. The change is not made. The id has the number of the change and "b", as in 3b.',
    'lost-reply':
      'The change is made, but its reply is lost, and the connection breaks. A retry must not do the work again. The id has the number of the change and "c", as in 3c.',
    error:
      'The server answers with an error once, and the change is not made. It is an error that a real server can send at that moment. The id has the number of the change and "d", as in 3d.',
    twice:
      'Each record comes twice, and so does each request with "idempotent: true". The second one must change nothing.',
    hold: 'A COMMIT, a produce or a call is held until the service commits the offset or marks its row, for at most 7 seconds. Then the service is killed. This finds an offset that is committed before the work, as by auto-commit. The ids are hold-1, hold-2 and so on.',
    outage:
      'The server answers with an error for up to 12 attempts, and then works again. This finds a service that drops the work after its last retry. The ids are outage-1, outage-2 and so on.',
    'two-copies':
      'The service is frozen at a COMMIT, a second copy takes over its record, and then the first goes on. This finds a check for duplicates that no unique key or lock protects. The ids are two-copies-1, two-copies-2 and so on.',
    backlog:
      'Records wait in their topic and arrive in one fetch, and rows wait in the outbox. It is played alone, and with an error or a kill at the first and at a middle item. This finds mistakes in the handling of a batch. The ids are backlog-1, backlog-2 and so on.',
    race: 'One input is held before its COMMIT, while another goes as far as it can and the relay polls. This finds a lost update, a check that no lock protects, and a relay that passes a row which commits late. The ids are race-1, race-2 and so on.',
    statement:
      'One statement or login fails once, with a deadlock, a timeout, a read-only server or a dead connection. This finds an error that is swallowed, or taken for a final answer. The ids are statement-1, statement-2 and so on.',
    deploy:
      'The service gets SIGTERM in the middle of its work or of a backlog, has 5 seconds to end, and starts again. This finds a shutdown that commits more than it has done. The ids are deploy-1, deploy-2 and so on.',
    rebalance:
      'A second copy joins the group, or leaves it, in the middle of a backlog. The ids are rebalance-1 and rebalance-2. With "copies: 1" in the service file it is not tried.',
    restart:
      'PostgreSQL or Kafka closes all connections, idle ones too, and is away for a moment. This finds a connection that is never opened again. The ids are restart-postgres and restart-kafka.',
    process:
      'One process of the service is killed after a change and starts again, while the others go on. The ids are process-1, process-2 and so on.',
    poison:
      'A backlog has a record that does not parse, or one that PostgreSQL refuses for ever. The report says whether the service blocks, drops or keeps it. Harm to another record is a failure. The ids are poison-1, poison-2 and so on.',
    recovery:
      'A second fault meets a change that only the first has caused, such as the write to the dead letters. The id 3d+1a is the schedule 3d with a kill at the first such change, and 3d+1d has an error there.',
  },
};
