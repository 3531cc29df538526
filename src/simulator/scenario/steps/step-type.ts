import type { Span } from '../../../common/model/diagnostic.ts';
import type { ActorStep, Operation, StepModifier } from '../../../common/model/names.ts';
import type { LocalText } from '../../../common/model/text.ts';
import type { Located, Reader } from '../../../common/yaml/reader.ts';
import type { Rule } from '../../../common/yaml/rules.ts';
import type { ValueTemplate } from '../../../common/yaml/template.ts';
import type { StepSubject } from '../../trace/event.ts';
import type { StepEvents } from '../../trace/steps.ts';
import type { ActorVariables } from '../link/remembered-names.ts';
import type { SymbolTable } from '../link/symbol-table.ts';
import type { EventSpec } from '../setup.ts';

/** The modifiers that a step type accepts only if it lists them in `modifiers`. */
export const RESTRICTED_MODIFIERS = [
  'fault',
  'as',
  'each',
  'unless',
  'concludes',
  'params',
  'writes',
  'reads',
] as const satisfies readonly StepModifier[];
export type RestrictedModifier = (typeof RESTRICTED_MODIFIERS)[number];

/** The keys of `expect` that describe the step's result. State keys, such as `tables`, are allowed on every step. */
export const RESULT_KEYS = [
  'outcome',
  'response',
  'rows',
  'count',
  'tag',
  'error',
  'constraint',
  'records',
  'client',
  'server',
  'blocked',
  'resumed',
] as const;
export type ResultKey = (typeof RESULT_KEYS)[number];

/** The `expect` keys allowed on every actor step, and on steps that can interrupt a request, such as `crash`. */
export const REQUEST_KEYS: readonly ResultKey[] = ['outcome', 'error', 'client', 'server', 'resumed'];

/**
 * A step type in the scenario language, such as `crash` or `fetch`: how it is written, checked and printed.
 * `src/simulator/engine/steps` has the function that executes it.
 *
 * A step goes from `Parsed` (the YAML value) to `Action` (what the engine gets) to `Subject` (what the trace keeps).
 */
export interface StepType<Parsed, Action, Subject extends StepSubject, Context> {
  /** Reads the value after the step's keyword. Editors get its JSON Schema and description. */
  readonly grammar: Rule<Parsed>;
  /** Resolves the names in the value. Returns undefined after reporting an error. */
  link(parsed: Parsed, context: Context): Action | undefined;
  /** The restricted modifiers that this step type accepts; none by default. */
  readonly modifiers?: readonly RestrictedModifier[];
  /** The result keys allowed in `expect`. Any step can release a lock, so every step type lists `resumed`. */
  readonly expectKeys: readonly ResultKey[];
  /** The operations that the step sends, which a fault can hit. */
  operations?(action: Action, symbols: SymbolTable): readonly Operation[];
  /** The step as `inbox-sim show` prints it, without its modifiers. */
  formatScriptLine(action: Action, events: readonly EventSpec[]): string;
  /** The data that the headings need. Reports read only the trace, never the action. */
  subject?(action: Action): Subject;
  /** The heading in the report. If the action has an `actor`, the report puts that name first. */
  heading(subject: Subject, step: StepEvents): LocalText;
}

export interface LinkContext {
  readonly symbols: SymbolTable;
  readonly reader: Reader;
  /** The position of the step's value. */
  readonly span: Span;
}

export interface ActorContext extends LinkContext {
  /** The key of the step: `actor`, or `actor.session` before SQL. */
  readonly key: Located<string>;
  readonly actor: string;
  readonly word: ActorStep;
  /** The values of the `params` modifier. */
  readonly params: readonly ValueTemplate[];
  readonly variables: ActorVariables;
  /** Whether the step's `expect` has `error` or `client`. */
  readonly expectsError: boolean;
  /** Reports each `${name}` in the template that the actor has not defined by this step. */
  checkReferences(template: ValueTemplate, span: Span): void;
}

/** A step type whose keyword is the step's key: `crash: history`. */
export type WorldStepType<Parsed, Action, Subject extends StepSubject> = StepType<Parsed, Action, Subject, LinkContext>;

/** A step type whose keyword follows an actor's name: `C1: {fetch: 2}`. */
export type ActorStepType<Parsed, Action, Subject extends StepSubject> = StepType<
  Parsed,
  Action,
  Subject,
  ActorContext
>;

/** Returns its argument; the call lets TypeScript infer the three types. */
export function defineWorldStep<Parsed, Action extends object, Subject extends StepSubject>(
  definition: WorldStepType<Parsed, Action, Subject>,
): typeof definition {
  return definition;
}

/** Like {@link defineWorldStep}. */
export function defineActorStep<Parsed, Action extends { readonly actor: string }, Subject extends StepSubject>(
  definition: ActorStepType<Parsed, Action, Subject>,
): typeof definition {
  return definition;
}
