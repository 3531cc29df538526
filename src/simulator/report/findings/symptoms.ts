import { limits } from '../../../common/base/limits.ts';
import type { FileLine } from '../../../common/model/file-line.ts';
import { toOneLine } from '../../../common/model/text.ts';
import type { Run } from '../../engine/run.ts';
import type { Wording } from '../../messages/wordings.ts';
import { type Problem, problemsOf } from '../../stored/problems/problems.ts';
import { invariantFindings, type RunFinding } from '../../stored/problems/run-findings.ts';
import type { StepBegan } from '../../trace/event.ts';
import { eventsOf } from '../../trace/steps.ts';
import { includedStatement, locationPrefix } from '../errors/included-location.ts';
import { describeSqlError } from '../errors/sql-error.ts';

/** A finding of one run, with the facts that link it to a cause. */
export interface Symptom extends Omit<RunFinding, 'code'> {
  readonly code: RunFinding['code'] | 'postgres';
  /**
   * - `sql-error`: PostgreSQL rejected a statement;
   * - `aborted`: it did so because the transaction had already failed;
   * - `off-plan`: another error, or a step or fault that did not happen;
   * - `invariant`: an unexpected verdict;
   * - `violates`: the expectation that repeats those verdicts;
   * - `value`: any other failed expectation.
   */
  readonly kind: 'sql-error' | 'aborted' | 'off-plan' | 'invariant' | 'violates' | 'value';
  /** Identifies the symptom across branches and variants. */
  readonly key: string;
  /** The step number; Infinity for the end of the run. */
  readonly step: number;
  /** Set for SQL errors. */
  readonly session?: string;
  readonly included?: FileLine | undefined;
  /** Set if the symptom concerns one database, and no data can flow between the databases. */
  readonly database?: string | undefined;
}

const inFailedTransactionCode = '25P02';
/**
 * SQLSTATEs for an undefined table, column, function, object or schema. Each such error is one cause, however many
 * statements hit it.
 */
const undefinedNameCodes = ['42P01', '42703', '42883', '42704', '3F000'];

/** Everything that went wrong in a run, in step order. Within a step, possible causes come first. */
export function collectSymptoms(run: Run, file: string, wording: Wording): Symptom[] {
  const steps = new Map(eventsOf(run.trace, 'step-began').map((stepStart) => [stepStart.step, stepStart]));
  const databaseOf = createDatabaseFinder(run, steps);
  const problems = problemsOf(run, wording, limits.report).map((problem): Symptom => {
    const { code, line, text, event } = problem;
    const subject = event?.kind === 'expectation' ? event.subject : null;
    let kind: Symptom['kind'] = 'value';
    if (subject === null || subject === 'error') kind = 'off-plan';
    else if (subject === 'violates') kind = subject;
    const step = findStep(problem, steps);
    const key = `${code} ${line} ${subject ?? text}`;
    return { code, line, text, kind, key, step, database: kind === 'value' ? databaseOf(step, subject) : undefined };
  });
  const invariants = run.invariants.flatMap((invariant) =>
    invariantFindings({ trace: run.trace, invariants: [invariant] }, wording, limits.report).map(
      (finding): Symptom => ({
        ...finding,
        kind: 'invariant',
        key: `${invariant.name} ${invariant.verdict} ${finding.line}`,
        // Evidence has step 0 if its step is unknown.
        step: invariant.evidence[0]?.step || Infinity,
      }),
    ),
  );
  return [
    ...sqlErrors(run, file, steps, wording).map((error) => ({ ...error, database: databaseOf(error.step, null) })),
    ...problems.filter(({ kind }) => kind === 'off-plan'),
    ...invariants,
    ...problems.filter(({ kind }) => kind !== 'off-plan'),
  ].sort((one, other) => (one.step === other.step ? 0 : one.step - other.step));
}

type Steps = ReadonlyMap<number, StepBegan>;

function findStep({ event, line, unmetInStep }: Problem, steps: Steps): number {
  if (event?.kind === 'fault-unfired' || event?.kind === 'run-stopped') return event.step;
  if (event?.kind === 'step-skipped')
    return [...steps.values()].find((stepStart) => stepStart.line === line)?.step ?? Infinity;
  return unmetInStep?.step ?? Infinity;
}

function sqlErrors(run: Run, file: string, steps: Steps, wording: Wording): Symptom[] {
  const { trace, notes } = run;
  const codesByStep = errorCodesByStep(trace);
  return notes.map((note, index) => {
    const { step, line, message, missingValue } = note;
    const codes = codesByStep.get(step);
    // A step with `each` may have two notes: the error, and then the aborted transaction.
    const isFirstOfTwoNotes = notes[index + 1]?.step === step;
    const code = (isFirstOfTwoNotes ? codes?.[0] : codes?.at(-1)) ?? '';
    const stepStart = steps.get(step);
    const included = includedStatement(run, step, file);
    const isKeyedByMessage = stepStart?.action === 'run' || undefinedNameCodes.includes(code);
    const location = included ? locationPrefix(included) : line;
    return {
      code: 'postgres',
      included,
      line,
      text: `${wording.failure.stepLabel(step)}: ${locationPrefix(included)}${toOneLine(describeSqlError(note, wording))}`,
      kind: code === inFailedTransactionCode && stepStart?.action !== 'run' ? 'aborted' : 'sql-error',
      key: isKeyedByMessage ? (missingValue?.name ?? message) : `${location} ${code}`,
      step,
      session: `${stepStart?.actor} ${stepStart?.subject.session}`,
    };
  });
}

/** Groups error codes by the step that sent the operation, even if the error arrives later. */
function errorCodesByStep(trace: Run['trace']): Map<number, string[]> {
  const byStep = new Map<number, string[]>();
  const byOperation = new Map<number, string[]>();
  let codes: string[] = [];
  for (const event of trace) {
    if (event.kind === 'step-began') {
      codes = [];
      byStep.set(event.step, codes);
    } else if (event.kind === 'operation') {
      if (!byOperation.has(event.id)) byOperation.set(event.id, codes);
      if (event.error && event.fault === null) byOperation.get(event.id)?.push(event.error.code);
    }
  }
  return byStep;
}

/**
 * Returns a function that finds the database of an expected table or a step. It finds none if topics or replicas can
 * carry data between databases.
 */
function createDatabaseFinder(
  { trace }: Run,
  steps: Steps,
): (step: number, subject: string | null) => string | undefined {
  const [world] = eventsOf(trace, 'world-began');
  if (!world || world.topics.length > 0 || world.databases.some(({ replica }) => replica)) return () => undefined;
  return (step, subject) => {
    const stepStart = steps.get(step);
    const actor = stepStart?.subject.session
      ? undefined
      : world.processes.find(({ name }) => name === stepStart?.actor);
    const tableDatabase = world.databases.find(({ name }) => subject?.startsWith(`${name}.`));
    if (tableDatabase) return tableDatabase.name;
    return actor?.database ?? undefined;
  };
}
