import type { Correction } from './correction.ts';
import type { Expected, FoundValue, NameKind } from './expected.ts';
import type { FaultKind } from './fault.ts';
import type { NotSimulatedReason, SettingConflict } from './kafka-setting.ts';
import type { Operation, StepModifier } from './names.ts';
import type { MistypedStep, TransactionPhase } from './not-a-step.ts';
import type { LocalText } from './text.ts';
import type { UnsupportedSqlCode } from './unsupported-sql.ts';
import type { YamlProblem } from './yaml-problem.ts';

export type { YamlProblem };

/** A range of a scenario's text: offsets in UTF-16 units, end exclusive. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

/** A replacement that may remove an error. The user sees it only as a `Correction`, after it has been tried. */
export interface Edit {
  readonly span: Span;
  /** Has no line break. */
  readonly text: string;
  /** Whether it fills in something that the author's values do not determine. */
  readonly isExample?: boolean;
  /** Whether it replaces a foreign key with an optional one of ours, which the author may not have meant. */
  readonly isGuess?: boolean;
}

/** What leads from an error to its fix. */
export interface Help {
  readonly edit?: Edit | undefined;
  /** Ends the message. For an unknown key or name, it replaces the suggested names. */
  readonly advice?: LocalText | undefined;
}

/** For an unknown name: similar names, closest first, and all names that are valid there. */
type NameSuggestions = {
  readonly nearest: readonly string[];
  readonly known: readonly string[];
};

/** A name that differs from the known name `meant` only by look-alike letters of another alphabet. */
export interface LookAlike {
  readonly meant: string;
  readonly letter: string;
  /** The alphabet that `letter` belongs to. */
  readonly alphabet: 'cyrillic' | 'latin';
}

/** Kinds of stray characters that come with pasted text. */
export type OddCharacter = 'blank' | 'unseen' | 'colon' | 'dash' | 'quote' | 'fence';

type NoArgs = Readonly<Record<never, never>>;

/** Why a fault cannot apply to an operation. */
export type ImpossibleFault =
  | 'broker-error'
  | 'sqlstate'
  | 'rollback-error'
  | 'effect-error'
  | 'fetch-delay'
  | 'member-delay'
  | 'no-request'
  | 'wait'
  | 'response'
  | 'noticed';

/** Why a file that a scenario refers to cannot be used. */
export type FileProblem =
  | 'outside'
  | 'missing'
  | 'unreadable'
  | 'too-large'
  | 'not-text'
  | 'dump-archive'
  | 'compressed'
  | 'no-migrations'
  | 'too-many-files'
  | 'include-not-available'
  | 'not-available';

/** Why a file in a migrations directory is skipped, although it may have been intended to run. */
export type SkipReason = 'not-flyway' | 'not-read' | 'looks-down';

/** A prerequisite of a step that the actor does not have. */
type ActorPrerequisite = 'database' | 'group' | 'subscribe' | 'record' | 'dead-letter' | 'transactional-id';

/** The message arguments for each error code. An error makes the scenario invalid. */
export interface ErrorArgs {
  /** `message` comes from the YAML parser. */
  readonly 'yaml-syntax': { readonly problem: YamlProblem; readonly message: string };
  readonly 'too-deep': { readonly limit: number };
  readonly empty: NoArgs;
  /** `step`: the key is in a step, so it may be a misspelled or undeclared actor. */
  readonly 'unknown-key': NameSuggestions & {
    readonly key: string;
    readonly step: boolean;
    /** The key is in the place of an invariant's kind. */
    readonly invariant?: true;
    /** A required key that the mapping lacks. The unknown key may stand for it. */
    readonly missing?: string;
  };
  /**
   * Inside braces, YAML splits unquoted text at a comma and reads the `rest` as a key without a value. Anywhere, it
   * reads the text before a colon as a `key`.
   */
  readonly 'unquoted-text': { readonly rest: string } | { readonly key: string };
  readonly 'look-alike-letter': LookAlike & { readonly name: string };
  readonly 'actor-runs': { readonly actor: string; readonly example: string };
  /** Here and in other codes, `right` is the correct spelling of `found`. */
  readonly 'operation-as-sql': { readonly actor: string; readonly found: string; readonly right: string };
  readonly 'not-a-step': MistypedStep;
  readonly 'comment-cuts-text': NoArgs;
  readonly 'odd-character': { readonly kind: OddCharacter; readonly character: string };
  readonly 'each-missing': NoArgs;
  /** `otherFile` is another scenario that has the same id. */
  readonly 'duplicate-name':
    | { readonly what: NameKind; readonly name: string }
    | { readonly id: string; readonly otherFile: string };
  /** One of `keys` is needed. */
  readonly 'missing-key': { readonly keys: readonly string[] };
  readonly 'actor-lacks': { readonly actor: string; readonly lack: ActorPrerequisite; readonly action: string };
  readonly 'process-acts': { readonly process: string; readonly action: string };
  readonly 'wrong-type': { readonly expected: Expected; readonly found: FoundValue };
  readonly 'wrong-value': { readonly expected: Expected; readonly found: FoundValue };
  readonly 'unknown-name': NameSuggestions & { readonly what: NameKind; readonly name: string; readonly of?: string };
  readonly 'not-one-action': { readonly actions: readonly string[] };
  readonly 'impossible-fault': {
    readonly operation: Operation;
    readonly fault: FaultKind;
    readonly why: ImpossibleFault;
    readonly detail: string;
  };
  readonly 'fault-not-in-step': { readonly operation: string; readonly known: readonly string[] };
  readonly 'reserved-name': { readonly name: string };
  readonly 'wrong-expression': { readonly found: string; readonly why: 'syntax' | 'event' | 'records' | 'invariant' };
  readonly 'quoted-expression': { readonly found: string };
  /** A parameter such as `$2` has no value. `given` counts the values; it is null if the statement cannot take any. */
  readonly 'missing-parameter': { readonly parameter: string; readonly given: number | null };
  readonly 'not-remembered': NameSuggestions & { readonly actor: string; readonly name: string };
  readonly 'modifier-not-here': { readonly modifier: StepModifier; readonly action: string };
  /** The step can never produce the result that `key` expects. */
  readonly 'expectation-not-here': { readonly key: string; readonly action: string };
  readonly 'refused-statement': {
    readonly why: UnsupportedSqlCode;
    readonly words: string;
    readonly place: 'step' | 'definition';
    /** The statement's location if it is in a separate file: `./shop.sql:12`. */
    readonly file?: string;
  };
  readonly 'several-statements': NoArgs;
  readonly 'schema-file': { readonly file: string; readonly problem: FileProblem | LocalText };
  readonly 'not-simulated': {
    readonly setting: string;
    readonly reason: NotSimulatedReason;
  };
  readonly 'conflicting-settings': { readonly conflict: SettingConflict };
  /** Two program options conflict. `knob` (the stored word for an option) and `other` have the form `name: value`. */
  readonly 'knobs-conflict': {
    readonly program: string;
    readonly knob: string;
    readonly other: string;
    readonly why: LocalText;
  };
  /** `line` counts within the code of a program, from 1. */
  readonly 'wrong-code': { readonly line: number; readonly why: LocalText };
  readonly 'wrong-challenge': { readonly why: LocalText };
  /** This code and the next two occur only in a service file. Their reasons are in `src/verify/service-file/texts.ts`. */
  readonly 'wrong-template': { readonly found: string; readonly why: LocalText };
  readonly 'unusable-file': { readonly file: string; readonly why: FileProblem | LocalText };
  readonly todo: { readonly text: string };
}

/** The message arguments for each warning code. A warning marks something valid that is probably a mistake. */
export interface WarningArgs {
  /** `fields` are those of the scenario's records and requests. */
  readonly 'unknown-placeholder': { readonly name: string; readonly fields: string };
  readonly 'suspicious-code': { readonly line: number; readonly why: LocalText };
  readonly 'unknown-command': { readonly line: number; readonly why: LocalText };
  readonly 'fault-never-fires': {
    readonly operation: Operation;
    readonly fault: FaultKind;
    /** `once` and `unit`: the step, or one unit of work, sends the operation fewer than `occurrence` times. */
    readonly why: 'once' | 'unit' | 'variant' | 'pause' | 'dead';
    readonly occurrence: number;
    /** The participant that sends the operation. */
    readonly who: string;
    /** The maximum number of times that the operation can be sent. */
    readonly most: number;
  };
  readonly 'never-produced': { readonly event: string };
  readonly 'postgres-spelling': { readonly found: string; readonly right: string };
  readonly 'unused-actor': { readonly name: string; readonly process: boolean };
  readonly 'keyless-outbox': { readonly process: string; readonly database: string };
  /** `file` is the place in a schema file, as `./shop.sql:12`. */
  readonly 'server-difference': {
    readonly why: 'renamed' | 'own-objects' | 'database-name';
    readonly word: string;
    readonly file?: string;
  };
  readonly 'ignored-role': {
    readonly what: 'policy' | 'definer' | 'current-user' | 'path';
    readonly name: string;
    readonly file?: string;
  };
  /** `advice` overrides the default advice, for a service file. */
  readonly 'skipped-migration': {
    readonly file: string;
    readonly why: SkipReason;
    readonly tool?: string;
    readonly advice?: LocalText;
  };
  /** Occurs only in a service file. */
  readonly 'array-as-record': { readonly file: string };
  /** A record's value is a mapping that looks like an attempt to specify raw bytes. */
  readonly 'bytes-as-json': NoArgs;
  readonly 'unused-label': { readonly label: string };
  /** YAML reads part of a text as a comment or an anchor. */
  readonly 'lost-words': { readonly sign: '#' | '&'; readonly lost: string };
  readonly 'missing-translation': { readonly what: string };
  readonly 'numeric-event-id': NoArgs;
  readonly 'no-event-id': { readonly found: NonNullable<FoundValue> };
  /** `place` is the expected location of the event id, and `guess` is its likely location in the records. */
  readonly 'topic-without-ids': {
    readonly topic: string;
    readonly place: string;
    readonly invariant: string;
    readonly guess: string | null;
  };
  /** `value` is the column's default as YAML, or a placeholder. */
  readonly 'never-pending': { readonly column: string; readonly why: 'not-null' | 'default'; readonly value: string };
  /** `line` is the line of the first step that sends the id. */
  readonly 'repeated-event-id': {
    readonly id: string;
    readonly why: 'each' | 'count' | 'events';
    readonly line: number;
  };
  readonly 'wall-clock': { readonly word: string };
  readonly 'plain-transaction-id': { readonly column: string };
  /** `read` is the date as PostgreSQL parses it; `other` has day and month swapped. */
  readonly 'ambiguous-date': { readonly found: string; readonly read: string; readonly other: string };
  readonly 'dead-actor': { readonly name: string; readonly line: number };
  readonly 'transaction-order': { readonly actor: string; readonly action: string; readonly why: TransactionPhase };
  readonly 'records-never-race': { readonly process: string };
  readonly 'never-compacted': { readonly topic: string };
  /** This code and the next are also those of a run's warnings. `why` is the whole message. */
  readonly 'no-effect': { readonly why: LocalText };
  readonly simplified: { readonly why: LocalText };
  readonly 'no-steps': NoArgs;
  /** Nothing is checked: there are no invariants or expectations. */
  readonly 'nothing-judged': NoArgs;
}

export type DiagnosticArgs = ErrorArgs & WarningArgs;
export type DiagnosticCode = keyof DiagnosticArgs;

/** An error or a warning about a scenario. The messages are in `src/simulator/messages`. */
export type Diagnostic<C extends DiagnosticCode = DiagnosticCode> = {
  readonly [K in C]: { readonly code: K; readonly args: DiagnosticArgs[K]; readonly span: Span };
}[C] &
  Help & {
    readonly correction?: Correction;
    /** The branches in which the error arises, if other branches share its position. */
    readonly branches?: readonly string[];
    /** The lines of further errors that have the same cause. */
    readonly otherLines?: readonly number[];
    /** The location of a problem in an included file. The outer `span` then points at the file name under `include`. */
    readonly included?: { readonly file: string; readonly text: string; readonly span: Span };
  };

const errors: Readonly<Record<keyof ErrorArgs, true>> = {
  'yaml-syntax': true,
  'too-deep': true,
  empty: true,
  'unknown-key': true,
  'unquoted-text': true,
  'look-alike-letter': true,
  'actor-runs': true,
  'operation-as-sql': true,
  'not-a-step': true,
  'comment-cuts-text': true,
  'odd-character': true,
  'each-missing': true,
  'duplicate-name': true,
  'missing-key': true,
  'actor-lacks': true,
  'process-acts': true,
  'wrong-type': true,
  'wrong-value': true,
  'unknown-name': true,
  'not-one-action': true,
  'impossible-fault': true,
  'fault-not-in-step': true,
  'reserved-name': true,
  'wrong-expression': true,
  'quoted-expression': true,
  'missing-parameter': true,
  'not-remembered': true,
  'modifier-not-here': true,
  'expectation-not-here': true,
  'refused-statement': true,
  'several-statements': true,
  'schema-file': true,
  'not-simulated': true,
  'conflicting-settings': true,
  'knobs-conflict': true,
  'wrong-code': true,
  'wrong-challenge': true,
  'wrong-template': true,
  'unusable-file': true,
  todo: true,
};

const warnings: Readonly<Record<keyof WarningArgs, true>> = {
  'fault-never-fires': true,
  'never-produced': true,
  'postgres-spelling': true,
  'unused-actor': true,
  'keyless-outbox': true,
  'server-difference': true,
  'ignored-role': true,
  'skipped-migration': true,
  'array-as-record': true,
  'bytes-as-json': true,
  'unused-label': true,
  'lost-words': true,
  'missing-translation': true,
  'numeric-event-id': true,
  'no-event-id': true,
  'topic-without-ids': true,
  'never-pending': true,
  'repeated-event-id': true,
  'unknown-command': true,
  'suspicious-code': true,
  'unknown-placeholder': true,
  'wall-clock': true,
  'plain-transaction-id': true,
  'ambiguous-date': true,
  'dead-actor': true,
  'transaction-order': true,
  'records-never-race': true,
  'never-compacted': true,
  'no-effect': true,
  simplified: true,
  'no-steps': true,
  'nothing-judged': true,
};

export const ERROR_CODES = Object.keys(errors) as readonly (keyof ErrorArgs)[];
export const WARNING_CODES = Object.keys(warnings) as readonly (keyof WarningArgs)[];
export const DIAGNOSTIC_CODES: readonly DiagnosticCode[] = [...ERROR_CODES, ...WARNING_CODES];

export const SERVICE_CODES: readonly DiagnosticCode[] = [
  'wrong-template',
  'unusable-file',
  'todo',
  'array-as-record',
  'bytes-as-json',
];

/** Whether it says that a part of the scenario does not act as on the real thing. No stored result has such a warning. */
export function isEffectWarning(code: DiagnosticCode): boolean {
  return code === 'no-effect' || code === 'simplified';
}

export function isWarning(code: DiagnosticCode): boolean {
  return Object.hasOwn(warnings, code);
}
