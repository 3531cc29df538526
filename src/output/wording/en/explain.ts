import type { Outcome } from '../../../common/model/names.js';
import type { TermKind } from '../term-kinds.js';
import { diagnostics } from './explain-diagnostics.js';
import { identifiers } from './explain-identifiers.js';
import { operations } from './explain-operations.js';
import { settings } from './explain-settings.js';
import { setupKeys } from './explain-setup-keys.js';
import { stepKeys } from './explain-step-keys.js';
import { verify } from './explain-verify.js';
import { words } from './explain-words.js';

const kinds: Readonly<Record<TermKind, { readonly one: string; readonly many: string }>> = {
  word: { one: 'word', many: 'words' },
  identifier: { one: 'name in the code of the lessons', many: 'names in the code of the lessons' },
  outcome: { one: 'outcome', many: 'outcomes' },
  program: { one: 'program', many: 'programs' },
  knob: { one: 'knob, a setting of a process', many: 'knobs of programs' },
  variant: { one: 'variant of a program', many: 'variants of programs' },
  step: { one: 'step', many: 'steps' },
  operation: { one: 'operation', many: 'operations' },
  key: { one: 'key of a scenario', many: 'keys of a scenario' },
  'service-key': { one: 'key of a service file', many: 'keys of a service file' },
  'course-key': { one: 'key of a course file', many: 'keys of a course file' },
  value: { one: 'value of a key', many: 'values of keys' },
  setting: { one: 'Kafka setting', many: 'Kafka settings' },
  fault: { one: 'fault', many: 'faults' },
  invariant: { one: 'invariant', many: 'invariants' },
  diagnostic: { one: 'error in a scenario', many: 'errors in a scenario' },
  warning: { one: 'warning about a scenario', many: 'warnings about a scenario' },
  'service-diagnostic': { one: 'error in a service or course file', many: 'errors in a service or course file' },
  refusal: { one: 'reason for refusing a statement', many: 'reasons for refusing a statement' },
  'verify-outcome': { one: 'outcome of verify', many: 'outcomes of verify' },
  'verify-schedule': { one: 'kind of schedule in verify', many: 'kinds of schedule in verify' },
};

/** Texts of `explain`. */
export const en = {
  /** `one` follows the name of a term; `many` is a heading in the list. */
  kinds,
  wrong: 'Wrong:',
  right: 'Right:',
  example: 'Example:',
  /** Follows an example that is not a complete scenario. */
  restLeftOut: '(The rest of the scenario is left out.)',
  /** Points to the scenario that demonstrates the term. */
  asKey: (name: string) => `As a key in a file: inbox-sim explain ${name}:`,
  shownBy: (scenario: string) => `Watch it: inbox-sim run ${scenario}`,
  mentionedIn: 'It also comes up in these lessons:',
  onlyInLessons: (words: string) => `There is no term "${words}", but these lessons mention it:`,
  moreLessons: (count: number) => `and ${count} more`,
  didYouMean: (nearest: readonly string[]) => `Or did you mean ${nearest.join(', ')}?`,
  /** Turns an entry of `refusals.ts` into full sentences. */
  refused: (why: string, instead: string) => `The statement is refused because ${why}. What to do: ${instead}.`,
  heading: 'inbox-sim explain <term or code> explains:',
  /** Ends the list, which omits the kinds that have too many names. */
  alsoExplained:
    'It also explains every key of a scenario (until) or a service file (patience), value (earliest), variant (no-inbox) and Kafka setting (session.timeout.ms).',
  where: 'Where to write it:',
  topLevel: 'at the top level of the file',
  /** Stand for the parts of a path that the author chooses. */
  placeholders: { name: '<name>', actor: '<actor>', operation: '<operation>' },
  innerKeys: (names: string) => `Its keys: ${names}.`,
  values: (names: string) => `Values: ${names}.`,
  sentBy: (programs: string) => `Programs that send it: ${programs}.`,
  kafkaDefault: (value: string) => `Default in Kafka: ${value}.`,
  /** Words of `${...}` expressions. */
  selectors: {
    first: `In an expression, the first row or record of a variable: \${batch.first.seq}.`,
    last: `In an expression, the last row or record of a variable: \${batch.last.offset}.`,
    next: `In an expression, the offset after a record, which is the one to commit: \${batch.last.next}.`,
  },
  service: {
    file: 'A YAML file that tells "inbox-sim verify" how to start your service and what to send it.',
    template:
      'In a service file, a name that stands for an address or a path of the schedule. It works in "run", "cwd", "env" and "files".',
    otherTemplates: `\${port} is the port on which this process should listen, \${files} the folder with the config files, \${folder} that of the service file, and \${env.NAME} a variable of your environment. In the input, \${saved.NAME} is a part of an earlier reply. Write $\${ for a literal \${.`,
    restLeftOut: '(The rest of the service file is left out.)',
    /** The grammar has the English texts. */
    keys: {} as Readonly<Record<string, string>>,
  },
  oneWordSql: "An SQL statement of one word. In an actor's step it is read as SQL, not as a misspelt operation.",
  builtInSchema: (tables: string) => `A built-in schema. Its tables: ${tables}. The example creates the same tables.`,
  later: 'With "later", the fault lasts until the steps end.',
  unknown: (term: string, nearest: readonly string[]) =>
    `unknown term "${term}"; ${nearest.length > 0 ? `did you mean ${nearest.join(', ')}?` : '"inbox-sim explain" lists all terms.'}`,
  diagnostics,
  outcomes: {
    applied:
      "The database confirmed the handler's commit, so this delivery stored the data of the event. The record counts as processed. In Go code this is OutcomeApplied.",
    'already-applied':
      'The handler found the marker, so an earlier delivery stored the data of the event. INSERT ... ON CONFLICT DO NOTHING returns no row in this case, which is not an error. The record counts as processed. In Go code this is OutcomeAlreadyApplied.',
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
  verify,
};

export type ExplainWording = typeof en;
