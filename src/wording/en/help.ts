/** Derived from the English texts, so a new option needs only one line in each language. */
export type HelpWording = typeof help;

const commonExitCodes = {
  2: 'wrong usage or an invalid scenario',
  70: 'a bug in inbox-sim',
  130: 'interrupted',
};

export const help = {
  program: {
    about: 'Simulate messaging failures and see why a transactional inbox and outbox survive them.',
    version: 'print the version',
    helpOption: 'show this help',
    helpCommand: 'show the arguments and options of a command',
    startHere: 'Start here:',
    otherLanguage: 'Help in Russian: inbox-sim --help --lang ru',
  },
  shared: {
    scenario: 'the id of a bundled scenario, or the path to a YAML file',
    format: 'output format',
    noPager: 'do not pause when the screen is full',
    out: 'write the output to a file',
    lang: 'output language',
    force: 'let an output overwrite a scenario, snapshot, source file or read-only file',
    postgres:
      'use a real PostgreSQL: local starts a throw-away server, postgres://user@host/database connects to yours',
    statementTimeout: 'time limit for one SQL statement (default: 5s)',
    scenarioTimeout: 'time limit for all SQL of one scenario (default: 30s)',
    memoryLimit: 'memory limit for inbox-sim (default: 1536)',
    maxRows: 'row limit for the result of one statement (default: 10000)',
  },
  menu: {
    about: 'open the menu (on a terminal, "inbox-sim" alone does the same)',
    noProgress: 'do not save which lessons are done',
    plain: 'use plain text prompts, for screen readers',
  },
  run: {
    about: 'run a scenario and check the result',
    variant: 'run another variant of the program, correct or wrong on purpose; can be repeated with --format html',
    tables: 'which tables to show after each step; "all" also shows logs, offsets and every branch',
    branch: 'the branch to show in full: its number, its name or "all" (default: 1 in text, otherwise all)',
    sql: 'show the SQL behind the operations of programs',
    payloads: 'show the keys and values of records, and the payloads of outbox rows',
    replay: 'replay a schedule found by "explore" instead of the steps of the scenario',
    step: 'pause before each operation, so you can see the state, go back or inject a fault',
    predict: 'quiz: predict the result of each key step',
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
    about: 'run a scenario with two variants of a program and compare them',
    variant: 'a variant of a program that the scenario uses',
    other: 'another variant of the same program',
  },
  explore: {
    about: 'find the shortest way to break a program',
    details:
      'The processes run freely. inbox-sim tries their operations in every order and injects faults at every point. One order with its faults is a schedule. The simulated clock does not advance.',
    variant: 'explore another variant of the program',
    against: 'explore this variant too and compare the two',
    branch: 'the branch of the scenario to explore (default: the first)',
    faults: 'faults to inject: all, none or a comma-separated list',
    maxFaults: 'maximum number of faults in one schedule (default: 1)',
    crashes: 'maximum number of crashes among these faults',
    processes: 'minimum number of processes that do the same work',
    budget: 'stop after this many schedules or this much time (default: 10000; 1m with --program or --postgres)',
    sample: 'try this many random schedules instead of all',
    seed: 'seed for the random schedules',
    save: 'save the shortest failing schedule as a scenario',
  },
  play: {
    about: 'type steps one at a time and see the result of each',
    scenario: 'the scenario whose setup to use (default: a small built-in setup)',
    variant: 'use another variant of the program',
    plain: 'read plain lines without completion, for screen readers',
  },
  verify: {
    about: 'break your whole service at every point, and see what it loses or doubles',
    details:
      'verify starts your service, unchanged, with a PostgreSQL and a Kafka of its own, and gives it the input. Then it does so again for each fault at each lasting change. The service must end where it ends without faults.',
    service: 'a service file (.yaml), or a command in quotes, which gets DATABASE_URL, PG* and KAFKA_BROKERS',
    send: 'the input of a command: a topic, and a file with one JSON record on each line; can be repeated',
    setup: 'SQL files or folders of migrations that prepare the database of a command',
    postgres:
      'local starts a throw-away server; on postgres://user@host/database, verify makes databases of its own (default: local)',
    patience:
      'how long a difference must last before it counts; it must outlast your leases and back-offs (default: 70s)',
    budget: 'time limit for the whole verification',
    workers: 'maximum number of schedules at a time (default: by cores and memory)',
    shard: 'play only this part of the schedules, such as 1/4',
    replay: 'play one schedule, and tell all that happens in it',
    yes: 'do not ask about .env files and local servers that could lead the service to real data',
    format: 'html shows the schedule of --replay as a page',
    examples: 'Examples:',
  },
  serve: {
    about: 'start a Kafka broker for real clients, and break their requests',
    scenario: 'take the broker settings, topics and first records of this scenario',
    port: 'the port on 127.0.0.1 (default: a free one)',
    topic: 'create a topic, such as orders:3 for three partitions; can be repeated',
    fault: 'arm a fault; can be repeated',
    kafka: 'forward to this real cluster; only new topics and groups are allowed',
    postgres: 'also serve a new PostgreSQL database: on a throw-away server, or on the one at this URL',
    branch: 'the branch of the scenario, by number or name (default: the first)',
    plain: 'read typed lines instead of keys, for screen readers',
    examples: 'Examples of faults:',
    input:
      'On a terminal, one key arms a fault. Otherwise, write rules, "release",\n"disarm" or "expire CLIENT" to standard input, one on each line.',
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
      'operations: actors and SQL; program: a consumer and a fault; a language: your own consumer; service: a whole service in Go; course: your own course',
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
    bail: 'stop at the first case that does not pass',
    repeat: 'run each case n times; all results must match',
    workers: 'number of databases that run cases in parallel',
    list: 'list the cases without running them',
    watch: 'rerun scenarios when their files change',
    reporter: (names: string) => `report format: ${names}; junit:FILE writes to a file; can be repeated`,
  },
  exitCodesHeading: 'Exit codes:',
  exitCodes: {
    run: {
      ...commonExitCodes,
      0: 'the run ended as the scenario says',
      1: 'the run did not end as the scenario says',
      3: 'the run was inconclusive',
    },
    compare: {
      ...commonExitCodes,
      0: 'the variants were compared, even if they violate invariants',
      3: 'the scenario could not run',
    },
    explore: {
      ...commonExitCodes,
      0: 'your program or a correct variant survived, or a wrong variant broke',
      1: 'your program or a correct variant broke, or a wrong variant survived',
      3: 'nothing was explored, or your program is not deterministic',
    },
    check: {
      ...commonExitCodes,
      0: 'the program passed every lesson',
      1: 'the program failed a lesson or did not start',
      2: 'wrong usage, or the program needs --postgres',
      3: 'a lesson could not be played to its end',
    },
    verify: {
      ...commonExitCodes,
      0: 'no schedule has lost or doubled anything; there may be warnings',
      1: 'a schedule does not end like the run without faults',
      2: 'wrong usage, or the service cannot be verified',
      3: 'the budget has run out before any finding',
    },
    serve: {
      ...commonExitCodes,
      0: 'you quit, or the standard output was closed',
      1: 'a topic, group or database of this run is left on a real server',
      2: 'wrong usage, or a port or a real server is not available',
    },
    validate: { 0: 'all files are valid', 2: 'a file is invalid or cannot be read' },
  },
};
