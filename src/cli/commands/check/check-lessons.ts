import type { PostgresEngine } from '../../../app/engine.js';
import { type LoadedScenario, loadFile } from '../../../app/load.js';
import { readScenario } from '../../../app/scenario-files.js';
import { words } from '../../../app/words.js';
import { present } from '../../../base/assert.js';
import { faultOf } from '../../../explore/free-run/move.js';
import { encodeReplayToken } from '../../../explore/replay.js';
import { type Failure, type GradeOptions, gradeLesson } from '../../../grade/grade.js';
import { isAsWritten, scheduleOf } from '../../../grade/trials.js';
import { FAULT_KINDS, type Fault } from '../../../model/fault.js';
import type { Operation } from '../../../model/names.js';
import type { Language } from '../../../model/text.js';
import type { DatabaseServer } from '../../../postgres/ports.js';
import { gradeReporter } from '../../../report/grade/grade-reporter.js';
import { type LessonResult, toLessonResult } from '../../../report/grade/lesson-result.js';
import { worstStatus } from '../../../report/reporters/reporter.js';
import { whyImpossible } from '../../../scenario/grammar/fault.js';
import { runInOrder } from '../../../suite/in-order.js';
import { advisedCommand, flagWords } from '../../advised-command.js';
import { interruptSignal, unlessAborted } from '../../interrupt.js';
import { childProgram } from '../../own-program/child-program.js';
import { StatusLine } from '../../terminal/status-line.js';
import { openSuiteOutputs } from '../test/suite-outputs.js';
import { classifyError, exitCodeByStatus } from '../test/test-suite.js';
import type { CheckFlags } from './check-flags.js';

interface CheckRequest {
  readonly command: string;
  readonly lessons: readonly string[];
  readonly flags: CheckFlags;
  readonly lang: Language;
}

/** Grades the lessons, spreading them over `engines`, and reports each as it ends. Returns the exit code. */
export async function checkLessons(
  request: CheckRequest,
  engines: readonly Promise<PostgresEngine>[],
): Promise<number> {
  const { lessons, flags, lang } = request;
  const files = lessons.map(readScenario);
  const targets = flags.reporter ?? [{ reporter: 'default', file: null }];
  const outputs = openSuiteOutputs(targets, [], lang, (_, display) => gradeReporter(lang, display));
  const signal = interruptSignal();
  const status = new StatusLine();
  const results: LessonResult[] = [];
  const cannotStart = () => results[0]?.findings[0]?.code === 'no-start';
  const ended = new AbortController();
  try {
    const started = (await unlessAborted(Promise.all(engines), signal)) ?? [];
    outputs.begin(files.length);
    await runInOrder(
      files,
      started,
      async (file, { server }) => {
        const start = performance.now();
        const result = await checkLesson(request, loadFile(file, lang), server, (played, planned) => {
          // Once the report has ended, a lesson in progress must start no further process.
          ended.signal.throwIfAborted();
          status.update(() => words().grade.playing(file.target, played + 1, planned));
        });
        return { ...result, durationMs: Math.round(performance.now() - start) };
      },
      (result) => {
        status.clear();
        results.push(result);
        outputs.caseEnded(result);
        if (cannotStart() || (flags.bail && result.status !== 'passed')) ended.abort();
        return !ended.signal.aborted;
      },
      signal,
    );
    ended.abort();
    status.clear();
    const notRun = files.slice(results.length).map(({ target, name }) => ({ name: target, file: name }));
    const cause = cannotStart() ? 'no-start' : 'bail';
    const endedBy = signal.aborted ? 'interrupted' : notRun.length > 0 ? cause : null;
    outputs.end({ results, notRun, endedBy, obsolete: [], pruned: false });
    await outputs.finish();
    return signal.aborted ? (signal.reason as number) : exitCodeByStatus[worstStatus(results)];
  } finally {
    outputs.abandon();
  }
}

async function checkLesson(
  request: CheckRequest,
  loaded: LoadedScenario,
  server: DatabaseServer,
  onSchedule: NonNullable<GradeOptions['onSchedule']>,
): Promise<LessonResult> {
  const { command, lessons, flags, lang } = request;
  const { scenario, file } = loaded;
  const lesson = { name: scenario.id, file: file.name, title: scenario.title[lang] };
  try {
    const grade = await gradeLesson(scenario, childProgram(command, flags), server, {
      faultsOf: flags.everyFault ? faultsOf : undefined,
      hasStarted: scenario.id !== lessons[0],
      onSchedule,
    });
    return toLessonResult(lesson, grade, (failure) => commandToShow(request, loaded, failure), lang);
  } catch (error) {
    const { status, code, text } = classifyError(error, file.name, lang, undefined);
    return { ...lesson, status, snapshot: null, findings: [{ code, text, line: null, frame: [] }] };
  }
}

function faultsOf(operation: Operation): Fault[] {
  return FAULT_KINDS.map((kind) => faultOf(kind, operation)).filter((fault) => !whyImpossible(operation, fault));
}

function commandToShow(
  { command, flags }: CheckRequest,
  { scenario, file }: LoadedScenario,
  { trial }: Failure,
): string {
  const branch = present(scenario.branches[trial.branch], 'branch');
  const base = { source: file.text, scenario, branch: branch.name, variant: null, processes: 1, asWritten: true };
  const changed = { schedule: scheduleOf(branch, trial), violated: trial.withDrain ? ['drained'] : [] };
  const which = isAsWritten(trial)
    ? { branch: branch.name ?? undefined }
    : { replay: encodeReplayToken(base, changed) };
  // `--program` would read `debug=1 ./history` as the command of a process named debug.
  const program = /^[a-z]\w*=/.test(command) ? `env ${command}` : command;
  return advisedCommand(['run', scenario.id, ...flagWords(which)].join(' '), { ...flags, program: [program] });
}
