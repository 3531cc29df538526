export const help = {
  program: {
    about:
      'A fault-injection simulator for Kafka and PostgreSQL. Learn the transactional inbox and outbox patterns, and test your service for lost and duplicated data.',
    version: 'print the version',
    helpOption: 'show this help',
    helpCommand: 'show the arguments and options of a command',
    groups: { learn: 'Learn:', teach: 'Teach:', test: 'Test your code:' },
    startHere: 'Start here:',
    testingCode:
      'To test your own service, start with verify. The manual compares all five ways\nto test code: docs/README.md in the package.',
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
  new: {
    about: 'create a scenario, a course, a consumer or a service from a template',
    id: 'the id of the scenario, also used as the file name; for a course, a module, a consumer or a service, its folder (default: my-course, billing, history or shop)',
    template:
      'code: a handler in a few lines, with a bug and its fix; operations: actors and SQL; program: a consumer and a fault; challenge: an exercise for students; module: a vitest project with a bug to find; a language name: a consumer in that language; service: a complete service in Go; course: your own course',
    from: 'with --template service: draft service.yaml from this compose file',
    dir: 'the folder for the new file',
    noInput: 'never prompt, even on a terminal',
  },
  exitCodesHeading: 'Exit codes:',
  /** A command lists only the codes that differ from these. */
  commonExitCodes: {
    2: 'usage error or invalid scenario',
    70: 'a bug in inbox-sim',
    130: 'interrupted',
  },
  exitCodes: {
    program: {
      0: 'success: the command finished, and every result was as expected',
      1: 'failure: a check found a problem, or a result was not as expected',
      2: 'usage error, invalid input, or a setup problem',
      3: 'inconclusive: nothing failed, but not everything could be checked',
    },
  },
};
