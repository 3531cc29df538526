import { unlessAborted } from '../../../common/api/abort.ts';
import { assertDefined } from '../../../common/base/assert.ts';
import { UsageError } from '../../../common/model/errors.ts';
import { FAULT_KINDS, type Fault, type FaultKind } from '../../../common/model/fault.ts';
import type { Operation } from '../../../common/model/names.ts';
import type { Language } from '../../../common/model/text.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { causesRetry, createFault } from '../../../explore/free-run/move.ts';
import { encodeReplayToken } from '../../../explore/replay.ts';
import type { PostgresEngine } from '../../../servers/engine.ts';
import type { DatabaseServer } from '../../../servers/postgres/database.ts';
import { flagArguments, pathArgument, suggestCommand } from '../../../simulator/api/suggest-command.ts';
import { gradedLessons, testCases } from '../../../simulator/catalog/check-lessons.ts';
import { childProgram } from '../../../simulator/commands/external-handler/child-program.ts';
import { loadAndWarn } from '../../../simulator/commands/load.ts';
import { scenarioInputPaths } from '../../../simulator/commands/scenario-inputs.ts';
import { classifyError } from '../../../simulator/commands/suite/classify-error.ts';
import { openSuiteOutputs } from '../../../simulator/commands/suite/suite-outputs.ts';
import { UnsupportedAtStartupError } from '../../../simulator/engine/external-handler/driver-sessions.ts';
import { StepRefused } from '../../../simulator/engine/step-runner.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import { readScenario } from '../../../simulator/load/scenario-files.ts';
import { worstStatus } from '../../../simulator/report/reporters/reporter.ts';
import type { SearchResult } from '../../../simulator/report/reporters/search-result.ts';
import { replacedProgram } from '../../../simulator/scenario/external-handlers.ts';
import { whyImpossible } from '../../../simulator/scenario/grammar/fault.ts';
import { runInOrder } from '../../../simulator/suite/in-order.ts';
import { endAllSessions, usesServerWideState } from '../../../simulator/suite/server-wide.ts';
import { exitCodeByStatus } from '../../../terminal/exit-codes.ts';
import { StatusLine } from '../../../terminal/interactive/status-line.ts';
import { interruptSignal } from '../../../terminal/interrupt.ts';
import { checkHandler, type HandlerCheckOptions } from '../../challenge/check-handler.ts';
import { isUnchanged, type Variation, variationToSchedule } from '../../check/variations.ts';
import { courseCommandMessages } from '../../messages/course-command-messages.ts';
import { gradeReporter } from '../../report/grade/grade-reporter.ts';
import { type LessonResult, toLessonResult } from '../../report/grade/lesson-result.ts';
import { nameSearch } from '../../report/grade/search-lines.ts';
import type { CheckFlags } from './check-flags.ts';
import { recordCheck } from './check-record.ts';
import { detectStubHandler, notWrittenPrefix } from './unwritten-handler.ts';

interface CheckRequest {
  readonly command: string;
  readonly lessons: readonly string[];
  /** False if the user selected specific lessons. */
  readonly isWholeCourse: boolean;
  readonly flags: CheckFlags;
  readonly lang: Language;
}

/** Grades the lessons, spreading them over `engines`, and reports each as it ends. Returns the exit code. */
export async function checkLessons(
  request: CheckRequest,
  engines: readonly Promise<PostgresEngine>[],
): Promise<number> {
  const { lessons, flags, lang } = request;
  const loadedLessons: LoadedScenario[] = [];
  for (const target of lessons)
    loadedLessons.push(requireConsumer(await loadAndWarn(readScenario(target), lang, flags)));
  const files = loadedLessons.map(({ file }) => file);
  const testCaseFiles = files.flatMap(({ target, name }) => (testCases.includes(target) ? name : []));
  const targets = flags.reporter ?? [{ reporter: 'default', file: null }];
  const outputs = openSuiteOutputs(
    targets,
    { ...flags, inputs: loadedLessons.flatMap(scenarioInputPaths) },
    lang,
    (_, display) => gradeReporter(lang, display, testCaseFiles),
  );
  const signal = interruptSignal();
  const status = new StatusLine();
  const results: LessonResult[] = [];
  const setupError = () => findSetupError(results[0]);
  const reportEnded = new AbortController();
  const showProgress = (text: string) => {
    // Once the report has ended, a lesson in progress must start no further process.
    reportEnded.signal.throwIfAborted();
    status.update(() => text);
  };
  try {
    const startedEngines = (await unlessAborted(Promise.all(engines), signal)) ?? [];
    const isServerShared = flags.postgres !== undefined && startedEngines.length > 1;
    const needsExclusiveServer = ({ scenario }: LoadedScenario) =>
      isServerShared && usesServerWideState({ scenario, variant: null });
    outputs.begin(files.length);
    await runInOrder(
      loadedLessons,
      startedEngines,
      async (lesson, { server }) => {
        if (needsExclusiveServer(lesson)) await endAllSessions(startedEngines.map((engine) => engine.server));
        const start = performance.now();
        const { id } = lesson.scenario;
        const result = await checkLesson(request, lesson, server, {
          signal: reportEnded.signal,
          onSchedule: (executed, planned) =>
            showProgress(courseCommandMessages().grade.progress(id, executed + 1, planned)),
          onSearch: (search, budget) => showProgress(`${id}: ${describeProgress(search, budget, lang)}`),
        });
        return { ...result, durationMs: Math.round(performance.now() - start) };
      },
      (result) => {
        status.clear();
        results.push(result);
        outputs.caseEnded(result);
        if (setupError() || (flags.bail && result.status !== 'passed')) reportEnded.abort();
        return !reportEnded.signal.aborted;
      },
      signal,
      needsExclusiveServer,
    );
    reportEnded.abort();
    status.clear();
    const notRun = loadedLessons
      .slice(results.length)
      .map(({ scenario, file }) => ({ name: scenario.id, file: file.name }));
    const cause = setupError() ?? 'bail';
    const earlyEnd = notRun.length > 0 ? cause : null;
    const endedBy = signal.aborted ? 'interrupted' : earlyEnd;
    outputs.end({ results, notRun, endedBy, obsolete: [], pruned: false });
    await outputs.finish();
    if (request.isWholeCourse && endedBy === null) recordCheck(results, flags);
    return signal.aborted ? (signal.reason as number) : exitCodeByStatus[worstStatus(results)];
  } finally {
    outputs.abandon();
  }
}

function describeProgress(search: SearchResult, budget: number, lang: Language): string {
  const { shortening, progress } = courseCommandMessages().grade.searches;
  if (search.status === 'failed') return shortening;
  return progress(escapeControlChars(nameSearch(search, lang)), Math.min(search.schedules + 1, budget), budget);
}

/** Detects a failure in the first lesson that would repeat in every other lesson. */
function findSetupError(firstResult: LessonResult | undefined): 'no-start' | 'not-written' | null {
  if (firstResult?.cannotStart) return 'no-start';
  return firstResult?.findings[0]?.causeKey === notWrittenPrefix ? 'not-written' : null;
}

/** @throws UsageError if a single command cannot replace the scenario's consumers. */
function requireConsumer(loaded: LoadedScenario): LoadedScenario {
  if (replacedProgram(loaded.scenario.processes) !== null) return loaded;
  throw new UsageError(courseCommandMessages().grade.noConsumer(loaded.file.name));
}

async function checkLesson(
  request: CheckRequest,
  loaded: LoadedScenario,
  server: DatabaseServer,
  progress: Pick<HandlerCheckOptions, 'signal' | 'onSchedule' | 'onSearch'>,
): Promise<LessonResult> {
  const { command, lessons, flags, lang } = request;
  const { scenario, file } = loaded;
  const lesson = { name: scenario.id, file: file.name, title: scenario.title[lang] };
  try {
    const grade = await checkHandler(loaded, childProgram(command, flags), server, {
      kind: targetKind(file.target),
      everyFault: flags.everyFault,
      faultsOf: applicableFaults,
      hasStarted: file.target !== lessons[0],
      budget: flags.budget,
      ...progress,
    });
    const commandFor = (variation: Variation, token?: string) => commandToShow(request, loaded, variation, token);
    const result = toLessonResult(lesson, grade, commandFor, lang);
    return { ...result, ...detectStubHandler(grade) };
  } catch (error) {
    const { status, code, text } = classifyError(error, file.name, lang, undefined);
    const unsupported = error instanceof StepRefused ? error.unsupported : null;
    const finding = { code, text, line: null, frame: [], causeKey: unsupported?.reason ?? text };
    return {
      ...lesson,
      status,
      snapshot: null,
      findings: [finding],
      cannotStart: unsupported instanceof UnsupportedAtStartupError,
    };
  }
}

/** A test case is a bundled scenario that `check` runs in addition to the lessons. */
function targetKind(target: string): 'lesson' | 'test-case' | 'file' {
  if (gradedLessons.includes(target)) return 'lesson';
  return testCases.includes(target) ? 'test-case' : 'file';
}

function applicableFaults(operation: Operation): Fault[] {
  const create = (kind: FaultKind) =>
    createFault(kind, operation, { form: causesRetry(kind, operation) ? 'lasting' : undefined });
  return FAULT_KINDS.map(create).filter((fault) => !whyImpossible(operation, fault));
}

function commandToShow(
  { command, flags }: CheckRequest,
  { scenario, file }: LoadedScenario,
  variation: Variation,
  token: string | undefined,
): string {
  const branch = assertDefined(scenario.branches[variation.branch], 'branch');
  const base = { source: file.text, scenario, branch: branch.name, variant: null, processes: 1, asWritten: true };
  const replayed = {
    schedule: variationToSchedule(branch, variation),
    violated: variation.withDrain ? ['drained'] : [],
  };
  const selectionFlags =
    isUnchanged(variation) && token === undefined
      ? { branch: branch.name ?? undefined }
      : { replay: token ?? encodeReplayToken(base, replayed) };
  // `--program` would read `debug=1 ./history` as the command of a process named debug.
  const startsWithAssignment = /^[a-z]\w*=/.test(command);
  const program = startsWithAssignment ? `env ${command}` : command;
  return suggestCommand(['run', pathArgument(file.target), ...flagArguments(selectionFlags)].join(' '), {
    ...flags,
    program: [program],
  });
}
