import type { Outcome } from '../../common/model/names.ts';
import type { TermKind } from '../term-kinds.ts';
import { diagnostics } from './diagnostics.en.ts';
import { identifiers } from './identifiers.en.ts';
import { operations } from './operations.en.ts';
import { sqlStates } from './postgres.en.ts';
import { settings } from './settings.en.ts';
import { setupKeys } from './setup-keys.en.ts';
import { stepKeys } from './step-keys.en.ts';
import { verify } from './verify.en.ts';
import { words } from './words.en.ts';

const kinds: Readonly<Record<TermKind, { readonly one: string; readonly many: string }>> = {
  word: { one: 'term', many: 'terms' },
  identifier: { one: 'identifier in the lessons', many: 'identifiers in the lessons' },
  outcome: { one: 'outcome', many: 'outcomes' },
  program: { one: 'program', many: 'programs' },
  'program-option': { one: 'program option', many: 'program options' },
  variant: { one: 'program variant', many: 'program variants' },
  command: { one: 'command of inline code', many: 'commands of inline code' },
  step: { one: 'step', many: 'steps' },
  operation: { one: 'operation', many: 'operations' },
  key: { one: 'scenario key', many: 'scenario keys' },
  'service-key': { one: 'service file key', many: 'service file keys' },
  'course-key': { one: 'course file key', many: 'course file keys' },
  value: { one: 'value of a key', many: 'values of keys' },
  setting: { one: 'Kafka setting', many: 'Kafka settings' },
  sqlstate: { one: 'PostgreSQL error code', many: 'PostgreSQL error codes' },
  fault: { one: 'fault', many: 'faults' },
  invariant: { one: 'invariant', many: 'invariants' },
  diagnostic: { one: 'error in a scenario', many: 'errors in a scenario' },
  warning: { one: 'warning about a scenario', many: 'warnings about a scenario' },
  'service-diagnostic': { one: 'error in a service or course file', many: 'errors in a service or course file' },
  refusal: { one: 'reason for rejecting a statement', many: 'reasons for rejecting a statement' },
  'verify-outcome': { one: 'verify outcome', many: 'verify outcomes' },
  'verify-schedule': { one: 'kind of verify schedule', many: 'kinds of verify schedule' },
};

/** Messages for `explain`. */
export const en = {
  /** `one` follows the name of a term; `many` is a heading in the list. */
  kinds,
  wrong: 'Wrong:',
  right: 'Correct:',
  example: 'Example:',
  /** Follows an example that is not a complete scenario. */
  restOmitted: '(The rest of the scenario is omitted.)',
  /** Shows how to look up the YAML key with the same name. */
  asKey: (name: string) => `As a key in a file (note the colon): inbox-sim explain ${name}:`,
  watchIt: (scenario: string) => `Watch it: inbox-sim run ${scenario}`,
  mentionedIn: 'It also comes up in these lessons:',
  onlyInLessons: (words: string) => `There is no term "${words}", but these lessons mention it:`,
  moreLessons: (count: number) => `and ${count} more`,
  didYouMean: (nearest: readonly string[]) => `Or did you mean ${nearest.join(', ')}?`,
  /** Turns an entry of `unsupported-sql.ts` into full sentences. */
  refused: (reason: string, alternative: string) =>
    `The statement is rejected because ${reason}. What to do: ${alternative}.`,
  heading: 'inbox-sim explain <term or code> explains:',
  /** Ends the list, which omits the kinds that have too many names. */
  alsoExplained:
    'It also explains every scenario key (until), service file key (recovery-timeout), value (earliest), variant (no-inbox), Kafka setting (session.timeout.ms) and PostgreSQL error code (40001).',
  whereToWrite: 'Where to write it:',
  topLevel: 'at the top level of the file',
  /** Placeholders for user-defined parts of a key path. */
  placeholders: { name: '<name>', actor: '<actor>', operation: '<operation>' },
  innerKeys: (names: string) => `Its keys: ${names}.`,
  values: (names: string) => `Values: ${names}.`,
  sentBy: (programs: string) => `Programs that send it: ${programs}.`,
  kafkaDefault: (value: string) => `Default in Kafka: ${value}.`,
  /** Selectors in `${...}` expressions. */
  selectors: {
    first: `In an expression, the first row or record of a variable: \${batch.first.seq}.`,
    last: `In an expression, the last row or record of a variable: \${batch.last.offset}.`,
    next: `In an expression, the offset after a record, which is the one to commit: \${batch.last.next}.`,
  },
  service: {
    file: 'A YAML file that tells "inbox-sim verify" how to start your service and what to send it.',
    template:
      'In a service file, a placeholder for an address or a path in the current run. It works in "run", "cwd", "env" and "files".',
    otherTemplates: `\${port} is the port on which this process should listen, \${files} the folder with the config files, \${folder} the folder of the service file, \${tls.ca} the certificate file that a TLS client must trust, \${env.NAME} an environment variable, and \${env-files.FILE.NAME} a variable from an env file. In the input, \${saved.NAME} is a value saved from an earlier reply. Write $\${ for a literal \${.`,
    restOmitted: '(The rest of the service file is omitted.)',
    /** Empty, because the English descriptions are in the grammar. */
    keys: {} as Readonly<Record<string, string>>,
  },
  oneWordSql: "A one-word SQL statement. In an actor's step it is read as SQL, not as a misspelled operation.",
  builtInSchema: (tables: string) => `A built-in schema. Its tables: ${tables}. The example creates the same tables.`,
  later: 'With "later", the fault stays active until the last step is done.',
  unknown: (term: string, nearest: readonly string[]) =>
    `unknown term "${term}"; ${nearest.length > 0 ? `did you mean ${nearest.join(', ')}?` : '"inbox-sim explain" lists all terms.'}`,
  diagnostics,
  outcomes: {
    applied:
      "The database confirmed the handler's commit, so this delivery stored the event data. The record counts as processed. In Go code this is OutcomeApplied.",
    'already-applied':
      'The handler found the inbox row, so an earlier delivery stored the event data. INSERT ... ON CONFLICT DO NOTHING returns no row in this case, which is not an error. The record counts as processed. In Go code this is OutcomeAlreadyApplied.',
    unknown:
      'The handler got an error and does not know whether the data is stored: a COMMIT without a reply may have succeeded or failed. The record does not count as processed and blocks the checkpoint. A redelivery shows what happened. In Go code this is OutcomeUnknown.',
    rejected:
      'The handler can never process the record, for example because it is not JSON. The consumer sends it to the topic that its group names in "dead-letter". The record counts as processed only once the broker has stored that copy, so wait for the ack before you commit the offset.',
  } satisfies Record<Outcome, string>,
  words,
  identifiers,
  keys: { ...setupKeys, ...stepKeys },
  operations,
  settings,
  sqlStates,
  verify,
};

export type ExplainWording = typeof en;
