/** Help, errors and progress of `--program`. */
export const programFlag = {
  help: 'run your handler as the consumer; use NAME=COMMAND to replace only the process NAME (repeatable)',
  timeoutHelp: (start: string, answer: string) =>
    `how long to wait for your handler (default: ${start} to start, ${answer} for each answer)`,
  envHelp: 'pass this environment variable to your handler; reports mask its value (repeatable)',
  noIsolateHelp: 'let your handler change your files, and reach the network and local servers',
  envTakesName:
    "Expected only a name, so that no report repeats the value. Set the variable in your shell, or write a value that is no secret into the command: 'LEVEL=debug ./history'.",
  envNotSet: 'This variable is not set.',
  notIsolated: 'Isolation is unavailable: your handler can change files and use the network.',
  blocked: (targets: string) =>
    `Isolation blocked your handler's attempts to reach something outside the test: ${targets}. To allow them, add --no-isolate.`,
  discarded: (files: string) => `Your handler's changes to these files were discarded: ${files}`,
  cannotLaunch: (reason: string) => `cannot start your handler: ${reason}`,
  noCommand: "Expected a command in quotes, such as 'go run ./history'.",
  noConsumer: '--program has nothing to replace: no process here reads Kafka; try the lesson duplicate-900',
  noProcess: (name: string, consumers: string) =>
    `--program: there is no process "${name}"; you can replace ${consumers}. To set an environment variable, write "env ${name}=..."`,
  notConsumer: (name: string, consumers: string) =>
    `--program: ${name} does not read Kafka, so it has no records for your handler; you can replace ${consumers}`,
  duplicateCommand: (name: string | null) =>
    `--program gives two commands for ${name ?? 'the same process'}; give each process one: --program 'process=command'`,
  whichProcess: (consumers: string) =>
    `${consumers} run different programs; say which one to replace: --program 'process=command'`,
  variantReplaced: (process: string) =>
    `--variant and --program both choose the program of ${process}; keep one, or use "inbox-sim compare"`,
  notInFile: '--program is not saved in the scenario file: pass it again when you run the file.',
  oneVariant: 'with --program, name one variant to compare with your handler',
  skippedScenarios: (count: number) => `Scenarios skipped because they have no consumer to replace: ${count}`,
  waiting: (hasStarted: boolean, elapsed: string, limit: string) =>
    `Waiting for your handler to ${hasStarted ? 'answer' : 'start'}: ${elapsed} of ${limit}`,
};
