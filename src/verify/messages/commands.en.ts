/** The help of the command. */
export const en = {
  help: {
    verify: {
      about: 'inject faults into your service to find lost or duplicated data',
      details:
        'verify starts your unmodified service against a test PostgreSQL database and Kafka broker, and sends it your inputs. The first run has no faults (the baseline). Each later run (a schedule) adds a fault, a backlog or a race. The final state must match a fault-free run of the same inputs in some order.',
      service:
        'a service file (.yaml), or a quoted command that starts the service; it receives DATABASE_URL, PG* and KAFKA_BROKERS',
      send: 'without a service file: the input topic and a file with one JSON record per line; can be repeated',
      schema: 'without a service file: a topic and the Avro or JSON schema of its values; starts a schema registry',
      setup: 'without a service file: SQL files or migration folders that prepare the database',
      postgres:
        'local starts a temporary server; postgres://user@host/database creates test databases on your server (default: local)',
      recoveryTimeout:
        'how long to wait for the service to recover from a fault; must exceed your timers and retry backoffs (default: 70s)',
      budget: 'time limit for the whole verification; --stress extends the default',
      stress:
        'keep trying random faults with new seeds for this long, such as 10m; 0 turns stress off (default: one seed)',
      workers: 'maximum number of schedules to run in parallel (default: based on CPU cores and memory)',
      shard: 'run only one shard of the schedules, such as 1/4',
      list: 'run only the baseline, then list its side effects and the planned schedules',
      quick: 'run one schedule of each kind, and those that expose the most common bugs',
      failed: 'rerun the schedules that failed last time',
      replay: 'run these schedules or kinds of schedule, such as 1a,3c or race, and print their full timelines',
      verbose: 'also print each schedule that did not pass, and what was compared',
      fresh: 'start a new service instance for every schedule',
      strict: 'also fail on warnings and on differences that need your review',
      isolate: 'refuse to run if the service cannot be isolated; by default, verify then asks',
      noIsolate: 'let the service change your files, and reach the network and local servers',
      yes: 'skip the prompt about the real servers that a service without isolation could reach',
      format: 'output format; html writes a single-page report',
      examples: 'Examples:',
    },
    exitCodes: {
      verify: {
        0: 'no schedule failed; there may be warnings and known bugs',
        1: 'a schedule or the baseline run failed',
        2: 'usage error, or the service cannot be verified',
        3: 'nothing failed, but a schedule or a topic was not tested, or time ran out',
      },
    },
  },
};
