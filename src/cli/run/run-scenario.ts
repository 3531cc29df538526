import { UsageError } from '../../common/model/errors.ts';
import type { Language } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import { openLessonProgress } from '../../course/commands/lesson-record.ts';
import { isMenuChild, rowsForNextStep } from '../../course/commands/menu-child.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { suggestCommand } from '../../simulator/api/suggest-command.ts';
import { findPathSuccessor } from '../../simulator/catalog/course.ts';
import { currentCourse } from '../../simulator/catalog/current-course.ts';
import { applyProgramFlags, checkVariantNotReplaced } from '../../simulator/commands/external-handler/program-flag.ts';
import { openNamedOutput } from '../../simulator/commands/files/named-output.ts';
import { loadAndWarn, loadQuietly } from '../../simulator/commands/load.ts';
import { withReportOutput } from '../../simulator/commands/report-output.ts';
import { asksForReport, findClassOnlyOption, type RunFlags } from '../../simulator/commands/run-flags.ts';
import type { ScenarioCommand } from '../../simulator/commands/scenario-command.ts';
import { scenarioInputPaths } from '../../simulator/commands/scenario-inputs.ts';
import { findListings } from '../../simulator/engine/listings/find-listings.ts';
import { overallVerdict, type Run, runBranch } from '../../simulator/engine/run.ts';
import type { LoadedScenario } from '../../simulator/load/load.ts';
import { checkVariant } from '../../simulator/load/variants.ts';
import { simulatorMessages } from '../../simulator/messages/simulator-messages.ts';
import { wordings } from '../../simulator/messages/wordings.ts';
import { unsupportedSentence } from '../../simulator/report/errors/failures.ts';
import type { TextOptions } from '../../simulator/report/formatter.ts';
import { isExperiment } from '../../simulator/report/narration/experiment.ts';
import type { ReportOptions } from '../../simulator/report/report.ts';
import { RunReport } from '../../simulator/report/run-report/run-report.ts';
import { abortReasonText } from '../../simulator/run/error-texts.ts';
import {
  type BranchResults,
  renderNotes,
  renderRunWarnings,
  runAsWritten,
  runSupportedBranches,
} from '../../simulator/run/run-branches.ts';
import { runVariants } from '../../simulator/run/run-variants.ts';
import { listExternalHandlers } from '../../simulator/scenario/external-handlers.ts';
import type { BranchSpec, Scenario } from '../../simulator/scenario/scenario.ts';
import { BranchesRefused } from '../../simulator/suite/run-all-branches.ts';
import { allowUnavoidableViolations } from '../../simulator/suite/unavoidable-violations.ts';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { Pager, pagerPrompt } from '../../terminal/interactive/pager.ts';
import { PromptCancelled } from '../../terminal/interactive/prompt-cancelled.ts';
import { onInterrupt, withoutSignalHandlers } from '../../terminal/interrupt.ts';
import type { Output } from '../../terminal/output.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { detectDisplay } from '../../terminal/terminal.ts';
import { showStepProgress } from './run-progress.ts';
import { StepBuffer } from './step-buffer.ts';
import type { Stepper } from './stepper.ts';

/** The inputs that all modes of `run` share. */
interface RunContext {
  readonly loaded: LoadedScenario;
  readonly server: DatabaseServer;
  readonly flags: RunFlags;
  readonly options: ReportOptions;
  readonly textOptions: TextOptions;
  readonly output: Output;
}

/** Runs the scenario and writes its report. Returns the exit code. */
export async function runScenario(command: ScenarioCommand<RunFlags>): Promise<number> {
  const { file, flags, lang } = command;
  const original = await loadAndWarn(file, lang, flags);
  const hasGradingFlag =
    [flags.solution, flags.save, flags.hint].some((flag) => flag !== undefined) || findClassOnlyOption(flags) !== null;
  const gradesModule = (flags.module || flags.entry) && original.scenario.challenge && !asksForReport(flags);
  if (hasGradingFlag || gradesModule)
    return (await import('../../course/commands/solution/run-solution.ts')).runSolution(command, original);
  if (original.scenario.challenge && !asksForReport(flags)) {
    const { playChallenge } = await import('../../course/commands/challenge/challenge.ts');
    return playChallenge(command, original, async (next) => {
      const { menu } = await import('../menu/menu.ts');
      return menu({ ...flags, progress: flags.progress !== false }, next);
    });
  }
  const scenarioOrReplay = flags.replay === undefined ? original : await loadReplay(original, flags.replay, flags);
  const loaded = applyProgramFlags(scenarioOrReplay, flags);
  const { scenario } = loaded;
  const variants = flags.format === 'html' && flags.variants?.length ? flags.variants : [flags.variant ?? null];
  for (const variant of variants.filter((name) => name !== null)) {
    checkVariant(scenario, variant);
    checkVariantNotReplaced(scenario, variant);
  }
  const lessonProgress = openLessonProgress(file.target, flags);
  lessonProgress?.reportChanges();
  const textOptions = {
    ...toTextOptions(scenario, flags, lang),
    offersTerms: file.target === scenario.id,
    // Piped output must not depend on the user's progress.
    doneLessons: process.stdout.isTTY ? lessonProgress?.listDone() : undefined,
  };
  return withReportOutput(command, scenarioInputPaths(loaded), async (output) => {
    const engine = await command.engine;
    const { server, description } = engine;
    const options = { target: file.target, variant: flags.variant ?? null, lang, server: description };
    const context = { loaded, server, flags, options, textOptions, output };
    if (flags.step) return stepThrough(context);
    if (flags.predict) return runQuiz(context);
    const { format } = flags;
    const reports = format === 'text' ? [] : await runVariants(loaded, engine, variants);
    const { runs, unsupported, wasReadToEnd } =
      format === 'text'
        ? await streamReport(context)
        : {
            runs: reports.flatMap((report) => report.runs),
            unsupported: reports.find((report) => report.unsupported)?.unsupported,
            wasReadToEnd: true,
          };
    if (format !== 'text') {
      if (unsupported && !hasBranch(scenario, runs, textOptions.branch)) throw unsupported;
      await engine.close();
      const { renderFormat } = await import('./run-formats.ts');
      output.write(await withoutSignalHandlers(() => renderFormat(format, reports, textOptions.branch)));
    }
    await output.finish();
    if (format === 'json' || !isExperiment(scenario, options)) {
      if (format !== 'text' && flags.replay === undefined) writeStderr(renderRunWarnings(loaded, runs));
      writeStderr(renderNotes(loaded, runs));
    }
    if (unsupported) throw unsupported;
    if (wasReadToEnd) lessonProgress?.markRead();
    // The menu counts a lesson as done by its exit code.
    return !wasReadToEnd && isMenuChild() ? exitCodes.inconclusive : exitCodeFor(runs);
  });
}

function toTextOptions(scenario: Scenario, flags: RunFlags, lang: Language): TextOptions {
  const { tables, sql, payloads, out } = flags;
  const branch = flags.branch === undefined ? undefined : resolveBranch(scenario, flags.branch, lang);
  return {
    ...detectDisplay(process.stdout, process.env, out !== undefined),
    tables,
    sql,
    payloads,
    branch,
    omitsSuggestions: isMenuChild() && findPathSuccessor(currentCourse(), scenario.id) !== undefined,
    isReplay: flags.replay !== undefined,
    toCommand: (args) => suggestCommand(args, repeatedFlags(args, flags)),
  };
}

/** Returns the flags to repeat in a suggested command. Only commands that run a scenario accept a server and limits. */
function repeatedFlags(args: string, flags: RunFlags) {
  if (args.startsWith('list ')) return { lang: flags.lang, course: flags.course };
  const acceptsOnlyLanguage = /^(?:new|explain) /.test(args);
  return acceptsOnlyLanguage ? { lang: flags.lang } : flags;
}

/** Resolves `--branch` to a 1-based number or `all`. @throws UsageError */
function resolveBranch({ branches }: Scenario, requested: string, lang: Language): number | 'all' {
  const indexByNumber = branches.findIndex((_, index) => String(index + 1) === requested);
  if (indexByNumber >= 0) return indexByNumber + 1;
  const indexByName = branches.findIndex(({ name }) => name === requested);
  if (indexByName >= 0) return indexByName + 1;
  if (requested === 'all') return requested;
  const branchLabels = branches.flatMap(({ name }, index) => (name === null ? [] : [`${index + 1} (${name})`]));
  throw new UsageError(escapeControlChars(wordings[lang].runReport.unknownBranch(requested, branchLabels.join(', '))));
}

/** Whether the branch that `--branch` asks for is among `runs`. */
function hasBranch({ branches }: Scenario, runs: readonly Run[], requestedBranch: TextOptions['branch']): boolean {
  return (
    typeof requestedBranch !== 'number' ||
    runs.some(({ branch }) => branch.name === branches[requestedBranch - 1]?.name)
  );
}

/** Applies a replay token from `explore` to the scenario. @throws UsageError if the token does not fit. */
async function loadReplay(original: LoadedScenario, token: string, flags: RunFlags): Promise<LoadedScenario> {
  const { file, scenario, lang } = original;
  const { applyReplayToken } = await import('../../explore/replay.ts');
  const applied = applyReplayToken(file.text, scenario, token, flags.program !== undefined);
  if ('problem' in applied) throw new UsageError(simulatorMessages().replay[applied.problem](scenario.id));
  const replay = { ...file, name: `${file.name} --replay`, text: applied.text };
  // The user's file has had its warnings. These would repeat them, or point to generated text.
  const loaded = await loadQuietly(replay, lang, flags);
  // Without the challenge, an external handler's violations would be tolerated if the starter code has them too.
  const { challenge } = scenario;
  const keepsChallenge = flags.program !== undefined && challenge?.kind === 'fix';
  return { ...loaded, file, ...(keepsChallenge && { scenario: { ...loaded.scenario, challenge } }) };
}

/** Runs `--step`. The exit code reflects the run's verdict only if the user reaches the end without changes. */
async function stepThrough({ loaded, server, flags, options, textOptions, output }: RunContext): Promise<number> {
  const { scenario, file, lang } = loaded;
  const { createPrompter } = await import('../../terminal/interactive/prompter.ts');
  const { chooseBranch } = await import('./choose-branch.ts');
  const { Stepper } = await import('./stepper.ts');
  const { StepScreen } = await import('./step-screen.ts');
  const prompter = createPrompter(flags.plain === true);
  let stepper: Stepper | null = null;
  try {
    const requestedBranch =
      typeof textOptions.branch === 'number' ? scenario.branches[textOptions.branch - 1] : undefined;
    const branch = requestedBranch ?? (await chooseBranch(scenario, lang, prompter));
    const base = { source: file.text, scenario, branch: branch.name, variant: options.variant, processes: 1 };
    const runOriginal = async () => {
      const run = await runBranch(scenario, branch, server, { variant: flags.variant });
      return allowUnavoidableViolations(run, { scenario, branch, server, variant: flags.variant });
    };
    const hasListings = findListings(scenario, branch, flags.variant).size > 0;
    const screen = new StepScreen(
      scenario,
      options,
      { ...textOptions, branch: scenario.branches.indexOf(branch) + 1 },
      output,
      runOriginal,
      hasListings && prompter.chooseInRow !== undefined && textOptions.tables === 'changed',
    );
    stepper = await Stepper.begin(base, server, screen, prompter);
    await stepper.run();
    if (!stepper.isAtEnd) return exitCodes.inconclusive;
    openLessonProgress(file.target, flags)?.markRead();
    return stepper.isChanged ? exitCodes.success : exitCodeFor([await runOriginal()]);
  } catch (error) {
    if (!(error instanceof PromptCancelled)) throw error;
    if (error.exitCode !== exitCodes.success) return error.exitCode;
    // An unfinished run gives no verdict on the scenario.
    return stepper?.isAtEnd ? exitCodes.success : exitCodes.inconclusive;
  }
}

/** Implements `--predict`: runs the whole scenario first, then shows it with questions. */
async function runQuiz({ loaded, server, flags, options, textOptions, output }: RunContext): Promise<number> {
  const { scenario, lang } = loaded;
  const { answers, plain = false } = flags;
  const file =
    answers === undefined
      ? null
      : openNamedOutput('--answers', answers, { ...flags, inputs: scenarioInputPaths(loaded) });
  try {
    const { runs, unsupported } = await runSupportedBranches(loaded, server, { variant: flags.variant });
    if (unsupported && !hasBranch(scenario, runs, textOptions.branch)) throw unsupported;
    const { predict } = await import('../../course/commands/quiz/predict.ts');
    const report = new RunReport(scenario, options, { ...textOptions, branch: textOptions.branch ?? 'all' });
    report.writtenRuns = await runAsWritten(loaded, server, options.variant);
    const quitCode = await predict(report, runs, {
      output,
      answersFile: file,
      plain,
      lessonProgress: openLessonProgress(options.target, flags),
      prompt: pagerPrompt(flags, lang),
    });
    await output.finish();
    await file?.finish();
    if (unsupported) throw unsupported;
    return quitCode ?? exitCodeFor(runs);
  } finally {
    file?.abandon();
  }
}

/** Runs every branch, and prints the steps of the selected ones as early as possible. */
async function streamReport(context: RunContext): Promise<BranchResults & { readonly wasReadToEnd: boolean }> {
  const { loaded, server, flags, options, textOptions, output } = context;
  const { scenario, file, lang } = loaded;
  const report = new RunReport(scenario, options, textOptions);
  report.writtenRuns = await runAsWritten(loaded, server, options.variant);
  let runningWorld: { readonly step: number } | undefined;
  const stepText = () => (runningWorld ? report.format.words.pager.running(runningWorld.step) : null);
  const progress = showStepProgress(stepText, listExternalHandlers(scenario).size > 0);
  const write = (text: string) => {
    progress.clear();
    output.write(text);
  };
  const pager = new Pager(write, pagerPrompt(flags, lang), isMenuChild() ? rowsForNextStep : 1);
  const stepBuffer = new StepBuffer(report, (text, { isQuestion }) => pager.add(text, isQuestion));
  // An interrupted run still prints its completed steps. A file is written completely or not at all.
  onInterrupt(() => {
    progress.end();
    if (flags.out === undefined) stepBuffer.release();
  });
  let branch: BranchSpec | undefined;
  const addEnding = (reason: string, { hasOtherBranches }: { hasOtherBranches: boolean }) => {
    const heading = branch && !report.shows(branch) ? report.beginBranch(branch) : '';
    pager.add(heading + report.abortedEnding(reason, hasOtherBranches));
  };
  const reportedReasons = new Set<string>();
  try {
    const { runs, unsupported } = await runSupportedBranches(loaded, server, {
      variant: flags.variant,
      onBranchStart: (startedBranch) => {
        branch = startedBranch;
      },
      onEvent: (event, world) => {
        // The heading waits for the first event, so that no report starts if PostgreSQL rejects the setup.
        if (!runningWorld) pager.add(report.header(world));
        runningWorld = world;
        progress.update(stepText);
        if (!branch || !report.shows(branch)) return report.skipEvent(event);
        if (event.kind === 'world-began') pager.add(report.beginBranch(branch));
        stepBuffer.add(event);
      },
      onBranchEnd: (run) => {
        stepBuffer.release(run);
        if (report.shows(run.branch)) pager.add(report.branchEnd(run));
      },
      onBranchRefused: (refusedBranch, refused) => {
        stepBuffer.release();
        const reason = unsupportedSentence(refused, wordings[lang]);
        // Several branches may share the rejected step.
        const key = `${refused.line} ${reason}`;
        if (report.shows(refusedBranch) || !reportedReasons.has(key))
          addEnding(reason, { hasOtherBranches: scenario.branches.length > 1 });
        reportedReasons.add(key);
      },
    });
    progress.end();
    pager.add(report.comparison(runs));
    pager.add(report.closing(runs));
    return { runs, unsupported, wasReadToEnd: await pager.finish() };
  } catch (error) {
    progress.end();
    stepBuffer.release();
    const reason = abortReasonText(error, file.name, lang);
    if (reason === null || !runningWorld) throw error;
    const isAlreadyReported = error instanceof UsageError && error.cause instanceof BranchesRefused;
    if (!isAlreadyReported) addEnding(reason, { hasOtherBranches: false });
    await pager.finish();
    await output.finish();
    throw error;
  }
}

function exitCodeFor(runs: readonly Run[]): number {
  const codes = {
    'as-expected': exitCodes.success,
    'not-as-expected': exitCodes.unexpected,
    inconclusive: exitCodes.inconclusive,
  };
  return codes[overallVerdict(runs)];
}
