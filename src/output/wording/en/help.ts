/** Derived from the English texts, so a new option needs only one line in each language. */
export type HelpWording = typeof help;

const commonExitCodes = {
  2: 'usage error or invalid scenario',
  70: 'a bug in inbox-sim',
  130: 'interrupted',
};

export const help = {
  program: {
    about:
      'A fault-injection simulator for Kafka and PostgreSQL. Learn the transactional inbox and outbox patterns, and test your service for lost and duplicated data.',
    version: 'print the version',
    helpOption: 'show this help',
    helpCommand: 'show the arguments and options of a command',
    groups: { learn: 'Learn:', teach: 'Teach:', test: 'Test your code:' },
    startHere: 'Start here:',
    otherLanguage: 'Help in Russian: inbox-sim --help --lang ru',
  },
  shared: {
    scenario: 'the id of a bundled scenario, or the path to a YAML file',
    format: 'output format',
    noPager: 'do not pause when the screen is full',
    out: 'write the output to a file',
    lang: 'output language',
    force: 'allow output files to overwrite a scenario, snapshot, source file or read-only file',
    postgres: 'use a real PostgreSQL: local starts a temporary server, postgres://user@host/database connects to yours',
    statementTimeout: 'time limit for one SQL statement (default: 5s)',
    scenarioTimeout: 'time limit for all SQL of one scenario (default: 30s)',
    memoryLimit: 'memory limit for inbox-sim (default: 1536)',
    maxRows: 'row limit for the result of one statement (default: 10000)',
  },
  menu: {
    about: 'open the menu (on a terminal, "inbox-sim" alone does the same)',
    noProgress: 'do not save lesson progress',
    plain: 'use plain text prompts, for screen readers',
  },
  run: {
    about: 'run a scenario and check the result',
    variant: 'run another variant of the program, correct or intentionally buggy; can be repeated with --format html',
    tables: 'which tables to show after each step; "all" also shows record keys, groups and every branch',
    branch: 'the branch to show in full: its number, its name or "all" (default: 1 in text, otherwise all)',
    sql: 'show the SQL that programs execute',
    payloads: 'show the keys and values of records, and the payloads of outbox rows',
    replay: 'replay a schedule found by "explore" instead of the steps of the scenario',
    step: 'pause before each operation, so you can see the state, go back or inject a fault',
    predict: 'quiz: predict the result of each key step',
    solution:
      'grade a solution to a challenge (a YAML file with "schema" and "code", or with "moves"); a folder or a pattern grades a whole class, as text, json or csv',
    solutionTimeout: 'time limit for each solution of a class (default: 2m)',
    save: 'with --solution: save the failing run as a scenario',
    plain: 'use plain text prompts in --step and --predict, for screen readers',
    answers: 'like --predict, and save your answers to a JSON file',
  },
  list: {
    about: 'list the chapters and lessons of the course',
  },
  show: {
    about: 'show the setup and steps of a scenario without running it',
  },
  explain: {
    about: 'explain a term or an error code, or list them all',
    term: 'a term, invariant, fault, outcome or error code; omit it to list them all',
  },
  compare: {
    about: 'run a scenario with two variants of a built-in program and compare them',
    variant: 'a variant of a program that the scenario uses',
    other: 'another variant of the same program',
  },
  explore: {
    about: 'search for the shortest failing sequence of operations and faults',
    details:
      'explore runs the processes without following the scripted steps. It tries every interleaving of their operations and injects faults at every point. One interleaving with its faults is called a schedule. The simulated clock moves only in "advance" steps.',
    variant: 'explore another variant of the built-in program',
    against: 'explore this variant too and compare the two',
    branch: 'the branch of the scenario to explore (default: the first)',
    faults: 'faults to inject: all, none or a comma-separated list',
    maxFaults: 'maximum number of faults in one schedule (default: 1)',
    crashes: 'maximum number of crashes among these faults',
    processes: 'minimum number of concurrent instances of a process',
    budget:
      'stop after this many schedules or this much time (default: 10000 schedules, or one minute with --program or --postgres)',
    sample: 'try this many random schedules instead of all',
    seed: 'seed for the random schedules',
    save: 'save the shortest failing schedule as a scenario',
  },
  play: {
    about: 'open a sandbox: type steps and see the result of each',
    scenario: 'the scenario whose setup to use (default: a small built-in setup)',
    variant: 'use another variant of the program',
    plain: 'read plain lines without completion, for screen readers',
  },
  verify: {
    about: 'inject faults into your service to find lost or duplicated data',
    details:
      'verify starts your unmodified service against a test PostgreSQL database and Kafka broker, and sends it your inputs. The first run has no faults (the baseline). Each later run (a schedule) adds a fault, a backlog or a race. The final state must match a fault-free run of the same inputs in some order.',
    service:
      'a service file (.yaml), or a quoted command that starts the service; it receives DATABASE_URL, PG* and KAFKA_BROKERS',
    send: 'without a service file: the input topic and a file with one JSON record per line; can be repeated',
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
    quick: 'run one schedule of each kind',
    failed: 'rerun the schedules that failed last time',
    replay: 'run these schedules or kinds of schedule, such as 1a,3c or race, and print their full timelines',
    verbose: 'also print each schedule that did not pass, and what was compared',
    fresh: 'start a new service instance for every schedule',
    strict: 'also fail on warnings and on differences that need your review',
    isolate: 'run each service instance in a network namespace that can reach only the test servers (Linux)',
    yes: 'skip the prompt about .env files and local servers that could expose real data to the service',
    format: 'output format; html writes a single-page report',
    examples: 'Examples:',
  },
  serve: {
    about: 'start a Kafka broker with fault injection for real clients',
    scenario: 'load the broker settings, topics and initial records from this scenario',
    port: 'the port on 127.0.0.1 (default: a free one)',
    topic: 'create a topic, such as orders:3 for three partitions; can be repeated',
    fault: 'inject a fault into the next matching request; can be repeated',
    kafka: 'proxy Kafka traffic to this real cluster; the topics and groups must not exist yet',
    postgres: 'also serve a new PostgreSQL database: on a temporary server, or on the one at this URL',
    branch: 'the branch of the scenario, by number or name (default: the first)',
    plain: 'read typed lines instead of keys, for screen readers',
    examples: 'Examples of faults:',
    input:
      'On a terminal, press a key to inject a fault. Otherwise, write rules, "release",\n"disarm" or "expire CLIENT" to standard input, one per line.',
  },
  validate: {
    about: 'check scenarios, courses and service files without running them',
    paths: 'files, or folders with *.yaml and *.yml files (default: all bundled scenarios)',
    strict: 'treat warnings as errors',
  },
  new: {
    about: 'create a scenario, a course, a consumer or a service from a template',
    id: 'the id of the scenario, also used as the file name; for a course, a consumer or a service, its folder (default: my-course, history or shop)',
    template:
      'operations: actors and SQL; program: a consumer and a fault; challenge: an exercise for students; a language name: a consumer in that language; service: a complete service in Go; course: your own course',
    dir: 'the folder for the new file',
    noInput: 'never prompt, even on a terminal',
  },
  schema: {
    about: 'print the JSON Schema of scenarios, courses or service files',
    kind: 'the kind of file',
  },
  test: {
    about: 'run scenarios as tests and compare them with their snapshots',
    paths: 'files, folders or patterns such as "lessons/**/*.yaml" (default: all bundled scenarios)',
    update: 'update the snapshots from this run',
    noSnapshots: 'check only expectations and invariants; do not read or write snapshots',
    prune: 'remove snapshots that belong to no scenario',
    filter: 'run only the cases whose name or file matches a regular expression',
    variant: 'run this variant of the program instead of those listed in the scenarios',
    fullDiff: 'print snapshot diffs in full',
    bail: 'stop at the first case that does not pass',
    repeat: 'run each case n times; all results must match',
    workers: 'number of databases that run cases in parallel',
    list: 'list the cases without running them',
    watch: 'rerun scenarios when their files change',
    reporter: (names: string) => `result format for CI: ${names}; junit:FILE writes to a file; can be repeated`,
  },
  exitCodesHeading: 'Exit codes:',
  exitCodes: {
    run: {
      ...commonExitCodes,
      0: "the run matched the scenario's expectations, or the solution won",
      1: "the run did not match the scenario's expectations, or the solution lost",
      2: 'usage error, invalid scenario, or a solution that cannot run',
      3: 'the run was inconclusive',
    },
    compare: {
      ...commonExitCodes,
      0: 'the variants were compared, even if they violate invariants',
      3: 'the scenario could not run',
    },
    explore: {
      ...commonExitCodes,
      0: 'as expected: no violation, or one in a deliberately buggy variant',
      1: 'unexpected: a violation, or none in a deliberately buggy variant',
      3: 'nothing was explored, or your handler is not deterministic',
    },
    check: {
      ...commonExitCodes,
      0: 'your handler passed every lesson',
      1: 'your handler failed a lesson or did not start',
      2: 'usage error, or your handler needs --postgres',
      3: 'a lesson could not run to completion',
    },
    verify: {
      ...commonExitCodes,
      0: 'no schedule failed; there may be warnings and known bugs',
      1: 'a schedule or the baseline run failed',
      2: 'usage error, or the service cannot be verified',
      3: 'nothing failed, but a schedule was not tested or the time budget ran out',
    },
    serve: {
      ...commonExitCodes,
      0: 'you quit, or the standard output was closed',
      1: 'a topic, group or database could not be removed from a real server',
      2: 'usage error, or a port or a real server is not available',
    },
    validate: { 0: 'all files are valid', 2: 'a file is invalid or cannot be read' },
  },
};
