import { present } from '../base/assert.js';
import { type CheckedInvariant, type Run, runBranch } from '../engine/run.js';
import type { Fault } from '../model/fault.js';
import type { Operation } from '../model/names.js';
import type { OwnProgram } from '../model/own-program.js';
import type { DatabaseServer } from '../postgres/ports.js';
import { history } from '../programs/history/program.js';
import { withOwnPrograms } from '../scenario/own-programs.js';
import type { BranchSpec, Scenario } from '../scenario/scenario.js';
import { eventsOf } from '../trace/steps.js';
import { type MistakeKind, mistakesOf } from './mistakes.js';
import { type Parting, partingOf } from './parting.js';
import { applyTrial, extraTrials, isAsWritten, runsProcess, singleFaultTrials, type Trial } from './trials.js';

export interface LessonGrade {
  /** The first schedule that the program did not pass; null if it passed the lesson. */
  readonly failure: Failure | null;
  /** The mistakes in the failure, or else in any schedule. */
  readonly mistakes: readonly MistakeKind[];
  readonly schedules: number;
}

export interface Failure {
  /**
   * - `violation`: the program violated an invariant that the built-in consumer keeps;
   * - `program`: it exited, stayed silent or could not continue;
   * - `no-start`: the same, before any fault and before its first answer;
   * - `stopped`: PostgreSQL became unusable, so there is no verdict.
   */
  readonly kind: 'violation' | 'program' | 'no-start' | 'stopped';
  readonly trial: Trial;
  readonly run: Run;
  readonly violated: readonly CheckedInvariant[];
  /** Set if a second run did not fail in the same way. */
  readonly parting?: Parting | null;
}

export interface GradeOptions {
  /** If given, each branch is played again with each of these faults at each operation. */
  readonly faultsOf?: ((operation: Operation) => readonly Fault[]) | undefined;
  /** Whether the program has already answered in another lesson. */
  readonly hasStarted?: boolean;
  /** Called before each schedule. `planned` grows as the runs show what the program sends. */
  readonly onSchedule?: (played: number, planned: number) => void;
}

/** Plays a lesson with `program` as each of its processes, up to the first failure. Errors of `runBranch` propagate. */
export async function gradeLesson(
  lesson: Scenario,
  program: OwnProgram,
  server: DatabaseServer,
  { faultsOf, hasStarted, onSchedule }: GradeOptions = {},
): Promise<LessonGrade> {
  const own = withOwnPrograms(lesson, new Map(lesson.processes.map(({ name }) => [name, program])));
  const written = lesson.branches.map((spec, branch) => ({ branch, isKeyless: usesKeylessTables(lesson, spec) }));
  const keyless = written.filter(({ isKeyless }) => isKeyless);
  const queue: Trial[] = written.filter(({ isKeyless }) => !isKeyless);
  const seen = new Set<MistakeKind>();
  let schedules = 0;
  for (let trial = queue.shift(); trial; trial = queue.shift()) {
    onSchedule?.(schedules, schedules + queue.length + 1);
    schedules++;
    const run = await play(own, trial, server);
    const failure = await judge(lesson, trial, run, server);
    const mistakes = mistakesOf(run).map(({ kind }) => kind);
    if (failure?.kind === 'stopped') return { failure, mistakes, schedules };
    if (failure?.kind === 'program' && !hasStarted && schedules === 1 && failsAtOnce(run))
      return { failure: { ...failure, kind: 'no-start' }, mistakes: [], schedules };
    if (failure) {
      const again = await play(own, trial, server);
      const parting = endOf(again) === endOf(run) ? null : partingOf(run, again);
      return { failure: { ...failure, parting }, mistakes, schedules };
    }
    for (const kind of mistakes) seen.add(kind);
    if (!isAsWritten(trial)) continue;
    // A correct program relies on the unique key. Only one that relies on its SELECT has to do without the key.
    if (seen.has('select-then-insert')) queue.unshift(...keyless.splice(0));
    queue.push(...extraTrials(trial.branch, run), ...(faultsOf ? singleFaultTrials(trial.branch, run, faultsOf) : []));
  }
  return { failure: null, mistakes: [...seen], schedules };
}

function play(scenario: Scenario, trial: Trial, server: DatabaseServer, variant?: string): Promise<Run> {
  const processes = scenario.processes.filter(({ name }) => !trial.withDrain?.without.includes(name));
  const branch = applyTrial(present(scenario.branches[trial.branch], 'branch'), trial);
  return runBranch({ ...scenario, processes }, branch, server, { variant });
}

async function judge(lesson: Scenario, trial: Trial, run: Run, server: DatabaseServer): Promise<Failure | null> {
  const [stop] = eventsOf(run.trace, 'run-stopped');
  if (stop) return { kind: stop.why === 'program' ? 'program' : 'stopped', trial, run, violated: [] };
  if (violationsOf(run).length === 0) return null;
  const reference = await playReference(lesson, trial, server);
  if (reference.trace.some(({ kind }) => kind === 'run-stopped'))
    return { kind: 'stopped', trial, run: reference, violated: [] };
  const unavoidable = violationsOf(reference).map(({ name }) => name);
  const violated = violationsOf(run).filter(({ name }) => !unavoidable.includes(name));
  return violated.length > 0 ? { kind: 'violation', trial, run, violated } : null;
}

/** If the built-in consumer never sends the statement with the added fault, its BEGIN takes the fault. */
async function playReference(lesson: Scenario, trial: Trial, server: DatabaseServer): Promise<Run> {
  const { added } = trial;
  const run = await play(lesson, trial, server, history.defaultVariant);
  const isUnfired = eventsOf(run.trace, 'fault-unfired').some(
    ({ step, operation }) => step === added?.step && operation === added.operation,
  );
  if (!added || !isUnfired) return run;
  const atBegin = { ...trial, added: { ...added, operation: 'begin', occurrence: 1 } };
  return play(lesson, atBegin, server, history.defaultVariant);
}

function violationsOf({ invariants }: Run): CheckedInvariant[] {
  return invariants.filter(({ verdict }) => verdict === 'violated');
}

function endOf(run: Run): string {
  const problems = eventsOf(run.trace, 'program-failed').map(({ problem }) => problem.kind);
  return [...problems, ...violationsOf(run).map(({ name }) => name)].join();
}

function failsAtOnce({ trace }: Run): boolean {
  return !trace.some((event) => event.kind === 'concluded' || (event.kind === 'operation' && event.fault !== null));
}

/** The only custom schema in the graded lessons is the one without keys. */
function usesKeylessTables({ processes, databases }: Scenario, branch: BranchSpec): boolean {
  return processes.some(
    (process) =>
      databases.some(({ name, schema }) => name === process.database && schema.kind === 'custom') &&
      runsProcess(branch, process.name),
  );
}
