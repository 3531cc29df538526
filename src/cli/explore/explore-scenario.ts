import { resolve } from 'node:path';
import { unlessAborted } from '../../common/api/abort.ts';
import { formatDuration } from '../../common/base/time.ts';
import { UsageError } from '../../common/model/errors.ts';
import { combineVerdicts } from '../../common/model/verdict.ts';
import { quoteArgument } from '../../common/text/shell.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { Counterexample } from '../../explore/counterexample/counterexample.ts';
import { explainStoppedSearch } from '../../explore/error-texts.ts';
import { exploreMessages } from '../../explore/messages/explore-messages.ts';
import { exploreWordings } from '../../explore/messages/explore-wordings.ts';
import { type CheckedExploration, findFirstExample, listFailures } from '../../explore/report/checked.ts';
import { type ExplorationWithToken, renderExplorationJson } from '../../explore/report/json.ts';
import { renderExplorationMarkdown } from '../../explore/report/markdown.ts';
import { firstCounterexampleLines, firstDepthLines, renderExploration } from '../../explore/report/text.ts';
import { withReplays } from '../../explore/report/uncaught.ts';
import { evaluateExploration } from '../../explore/report/verdict.ts';
import { baseToExplore } from '../../explore/search-scenario.ts';
import type { ExternalHandlers } from '../../explore/stateless/program-setup.ts';
import { searchSchedules } from '../../library/explore/search-schedules.ts';
import type { DatabaseServer } from '../../servers/postgres/database.ts';
import { flagArguments, pathArgument, suggestCommand } from '../../simulator/api/suggest-command.ts';
import { applyProgramFlags, checkVariantNotReplaced } from '../../simulator/commands/external-handler/program-flag.ts';
import { openNamedOutput } from '../../simulator/commands/files/named-output.ts';
import { loadAndWarn } from '../../simulator/commands/load.ts';
import { withReportOutput } from '../../simulator/commands/report-output.ts';
import type { ScenarioCommand } from '../../simulator/commands/scenario-command.ts';
import { scenarioInputPaths } from '../../simulator/commands/scenario-inputs.ts';
import { listExternalHandlers } from '../../simulator/scenario/external-handlers.ts';
import type { BaseScenario } from '../../simulator/scenario/generate/scenario-yaml.ts';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { withSavedMark } from '../../terminal/files/saved-mark.ts';
import { page, pagerPrompt } from '../../terminal/interactive/pager.ts';
import { hasStatusLine, StatusLine } from '../../terminal/interactive/status-line.ts';
import { interruptSignal, onInterrupt } from '../../terminal/interrupt.ts';
import { cliMessages } from '../../terminal/messages/cli-messages.ts';
import type { Output } from '../../terminal/output.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { detectDisplay } from '../../terminal/terminal.ts';
import type { ExploreFlags } from './explore-flags.ts';
import { progressText, subtestProgressText } from './progress-text.ts';
import { chooseWorkers } from './workers.ts';

const exitCodeByVerdict = {
  'as-expected': exitCodes.success,
  'not-as-expected': exitCodes.unexpected,
  inconclusive: exitCodes.inconclusive,
};

/** Explores one variant, or two with `--against`, and writes the report. Returns the exit code. */
export async function exploreScenario(command: ScenarioCommand<ExploreFlags>): Promise<number> {
  const { file, flags, lang } = command;
  const loaded = await loadAndWarn(file, lang, flags);
  const base = baseToExplore(loaded, flags);
  const { crashes = 0, maxFaults } = flags;
  if (maxFaults !== undefined && crashes > maxFaults)
    throw new UsageError(exploreMessages().tooManyCrashes(crashes, maxFaults));
  if (flags.save !== undefined && flags.out !== undefined && resolve(flags.save) === resolve(flags.out)) {
    throw new UsageError(cliMessages().sameFile('--out', '--save'));
  }
  const { scenario } = applyProgramFlags(loaded, flags);
  checkVariantNotReplaced(scenario, flags.variant);
  const programs = listExternalHandlers(scenario);
  const inputs = scenarioInputPaths(loaded);
  return withReportOutput(command, inputs, (output) => exploreAndReport(command, base, programs, inputs, output));
}

async function exploreAndReport(
  command: ScenarioCommand<ExploreFlags>,
  base: BaseScenario,
  programs: ExternalHandlers,
  inputs: readonly string[],
  output: Output,
): Promise<number> {
  const { flags, lang } = command;
  const saveOutput = flags.save === undefined ? null : openNamedOutput('--save', flags.save, { ...flags, inputs });
  const signal = interruptSignal();
  try {
    const engine = await unlessAborted(command.engine, signal);
    if (!engine) return signal.reason as number;
    const { server } = engine;
    const variantResult = await exploreVariant(command, base, programs, server);
    const variant = flags.against;
    const noExternalHandlers: ExternalHandlers = new Map();
    const againstResult =
      variant === undefined ? null : await exploreVariant(command, { ...base, variant }, noExternalHandlers, server);
    const results = againstResult ? [variantResult, againstResult] : [variantResult];
    const display = detectDisplay(process.stdout, process.env, flags.out !== undefined);
    if (flags.format === 'json')
      output.write(renderExplorationJson(againstResult ? [variantResult, againstResult] : [variantResult]));
    else if (flags.format === 'markdown') output.write(renderExplorationMarkdown(results, lang));
    else
      await page(
        renderExploration(results, { ...display, lang }),
        output,
        signal.aborted || saveOutput ? null : pagerPrompt(flags, lang),
      );
    await output.finish();
    const [example] = results.flatMap(({ exploration }) => findFirstExample(exploration) ?? []);
    if (saveOutput) await saveCounterexample(example, saveOutput, command);
    return signal.aborted
      ? (signal.reason as number)
      : exitCodeByVerdict[combineVerdicts(results.map(({ exploration }) => evaluateExploration(exploration)))];
  } finally {
    saveOutput?.abandon();
  }
}

async function exploreVariant(
  command: ScenarioCommand<ExploreFlags>,
  base: BaseScenario,
  programs: ExternalHandlers,
  server: DatabaseServer,
): Promise<ExplorationWithToken> {
  const { file, flags, lang } = command;
  const notes: string[] = [];
  const status = new StatusLine({ silenceMilliseconds: 0 });
  onInterrupt(() => status.end());
  const describeStderr = () => ({ ...detectDisplay(process.stderr, process.env, false), lang });
  let counterexampleLines: readonly string[] = [];
  let checklistLines: readonly string[] = [];
  const pinCounterexample = (soFar: CheckedExploration) => {
    counterexampleLines = firstCounterexampleLines(soFar, describeStderr());
    status.pin([...checklistLines, ...counterexampleLines]);
  };
  const pinChecklist = (soFar: CheckedExploration) => {
    checklistLines = firstDepthLines(soFar, describeStderr());
    status.pin([...checklistLines, ...counterexampleLines]);
  };
  const toCommand = (token: string) =>
    suggestCommand(`run ${quoteArgument(file.target)} --replay ${token}`, { ...flags, scenarioTimeout: undefined });
  const result = await searchSchedules(base, server, {
    ...flags,
    programs,
    signal: interruptSignal(),
    workerSettings: chooseWorkers(command, (note) => notes.push(note[lang])),
    onProgress: (progress, milliseconds, budget, subtest) =>
      status.update(() =>
        subtest ? subtestProgressText(subtest, progress, lang) : progressText(progress, milliseconds, budget, lang),
      ),
    onFirstCounterexample: hasStatusLine() ? pinCounterexample : undefined,
    onFirstFailure: hasStatusLine() ? pinCounterexample : undefined,
    onFirstDepth: hasStatusLine() ? pinChecklist : undefined,
    onShorten: () => status.show(exploreWordings[lang].exploration.stateless.shortening),
  })
    .catch((error: unknown) => {
      throw explainStoppedSearch(error, file.name, lang, toCommand);
    })
    .finally(() => status.end());
  for (const note of notes) writeStderr(`inbox-sim: ${note}\n`);
  const { counterexample, errors } = result.exploration;
  const suggestReplay = (example: Counterexample, token: string | null | undefined) =>
    suggestRunCommand(`${quoteArgument(file.target)} --replay ${token}`, example, flags);
  return {
    ...result,
    replay: counterexample && suggestReplay(counterexample, result.token),
    uncaught: withReplays(result.uncaught ?? [], toCommand),
    failureReplays: listFailures(result.exploration).map(({ counterexample: example, token }) =>
      example ? suggestReplay(example, token) : token && toCommand(token),
    ),
    thoroughCommand: suggestThorough(file.target, flags),
    errorReplays: errors.map(({ example }, index) => suggestReplay(example, result.errorTokens?.[index])),
  };
}

function suggestThorough(target: string, flags: ExploreFlags): string {
  const { variant, against, branch, faults, maxFaults, crashes, processes, depth, budget } = flags;
  const searchFlags = flagArguments({
    variant,
    against,
    branch,
    faults: faults && (faults.join(',') || 'none'),
    'max-faults': maxFaults,
    crashes,
    processes: processes > 1 ? processes : undefined,
    depth,
    budget: budget && ('schedules' in budget ? budget.schedules : formatDuration(budget.milliseconds)),
  });
  const args = ['explore', quoteArgument(target), '--thorough', ...searchFlags].join(' ');
  return suggestCommand(args, { ...flags, scenarioTimeout: undefined });
}

/** Rebuilds the `--program` flags, because a counterexample may have more or fewer processes than the user named. */
function suggestRunCommand(args: string, { scenario }: Counterexample, flags: ExploreFlags): string {
  const { program = [] } = flags;
  // `explore` replaces the scenario timeout with its budget.
  const repeatedFlags = { ...flags, scenarioTimeout: undefined };
  const programs = [...listExternalHandlers(scenario)];
  if (programs.length === 0) return suggestCommand(`run ${args}`, { ...repeatedFlags, program: [] });
  const isUnnamed = program.length === 1 && programs.every(([, { command }]) => command === program[0]);
  const namedCommands = programs.map(([name, { command }]) => `${name}=${command}`);
  return suggestCommand(`run ${args}`, { ...repeatedFlags, program: isUnnamed ? program : namedCommands });
}

async function saveCounterexample(
  counterexample: Counterexample | undefined,
  output: Output,
  { flags, lang }: ScenarioCommand<ExploreFlags>,
): Promise<void> {
  if (!counterexample) {
    writeStderr(`inbox-sim: ${exploreMessages().nothingToSave}\n`);
    return;
  }
  output.write(withSavedMark(counterexample.text));
  await output.finish();
  const { saved, savedWithModule, stateless } = exploreWordings[lang].exploration;
  const name = escapeControlChars(flags.save ?? '');
  const command = suggestRunCommand(pathArgument(flags.save ?? ''), counterexample, flags);
  let text = saved(name);
  if (listExternalHandlers(counterexample.scenario).size > 0) text = stateless.saved(name, command);
  else if (flags.module || flags.entry) text = savedWithModule(name, command);
  writeStderr(`${text}\n`);
}
