/** Errors in the input to `verify`. Callers must escape the names that they pass. */
export const en = {
  invalidFile: (file: string, errors: string) => `${file} is not a valid service file (${errors}):`,
  isDraft: (file: string) => `${file} is still a draft; resolve and delete each "todo" item:`,
  invalidCommand: (errors: string) => `the command line does not describe a valid service (${errors}):`,
  /** Replaces the file name in a diagnostic. */
  commandLine: 'command line',
  isScenario: (name: string) => `${name} is a scenario, not a service; run it with "inbox-sim run ${name}"`,
  notFile: (name: string) => `${name} is not a regular file; a service file is a YAML file`,
  noInput:
    'the service needs input; add --send TOPIC=FILE with one JSON record per line, or pass a service file, as in "inbox-sim verify service.yaml"',
  wrongSend: (found: string) => `--send needs a topic and a file, such as orders=events.jsonl; found "${found}"`,
  wrongSchema: (found: string) => `--schema needs a topic and a file, such as orders=order.avsc; found "${found}"`,
  invalidRecoveryTimeout: (found: string) =>
    `--recovery-timeout needs a duration from 1ms to 1h, such as 30s; found "${found}"`,
  flagBesideFile: (flag: string, key: string) =>
    `${flag} applies only when you verify a command; in a service file, use "${key}"`,
};
