import { resolve } from 'node:path';
import { UsageError } from '../../../app/errors.js';
import { baseToExplore } from '../../../app/explore.js';
import type { ScenarioFile } from '../../../app/scenario-files.js';
import { words } from '../../../app/words.js';
import { yieldIfDue } from '../../../base/event-loop.js';
import { createSeededChooser } from '../../../choices/seeded.js';
import { type Exploration, explore, type Progress } from '../../../explore/explore.js';
import { encodeReplayToken } from '../../../explore/replay.js';
import type { Language } from '../../../model/text.js';
import { nodeHost } from '../../../platform/node/host.js';
import type { DatabaseServer } from '../../../postgres/ports.js';
import { type ExplorationWithToken, renderExplorationJson } from '../../../report/explore/json.js';
import { renderExplorationMarkdown } from '../../../report/explore/markdown.js';
import { type ExplorationVerdict, formatCount, verdictOf } from '../../../report/explore/summary.js';
import { renderExploration } from '../../../report/explore/text.js';
import { shellWord, visible } from '../../../report/text/visible.js';
import { wordings } from '../../../report/wording/wordings.js';
import type { BaseScenario } from '../../../scenario/generate/scenario-yaml.js';
import { advisedCommand } from '../../advised-command.js';
import { exitCodes } from '../../exit-codes.js';
import { interruptSignal, onInterrupt, unlessAborted } from '../../interrupt.js';
import { fileOutput, type Output } from '../../output.js';
import { inputPathsOf } from '../../scenario-inputs.js';
import { writeStderr } from '../../stderr.js';
import { page, pagerPrompt } from '../../terminal/pager.js';
import { displayOf } from '../../terminal/terminal.js';
import { loadAndWarn } from '../load.js';
import { withReportOutput } from '../report-output.js';
import type { ScenarioCommand } from '../scenario-command.js';
import type { ExploreFlags } from './explore-flags.js';

/** Explores one variant, or two with `--against`, and writes the report. Returns the exit code. */
export async function exploreScenario(command: ScenarioCommand<ExploreFlags>): Promise<number> {
  const { file, flags, lang } = command;
  const loaded = await loadAndWarn(file, lang);
  const base = baseToExplore(loaded, flags);
  const { crashes = 0, maxFaults } = flags;
  if (maxFaults !== undefined && crashes > maxFaults) throw new UsageError(words().tooManyCrashes(crashes, maxFaults));
  if (flags.save !== undefined && flags.out !== undefined && resolve(flags.save) === resolve(flags.out)) {
    throw new UsageError(words().sameFile('--out', '--save'));
  }
  const inputs = inputPathsOf(loaded);
  return withReportOutput(command, inputs, (output) => exploreAndReport(command, base, inputs, output));
}

async function exploreAndReport(
  command: ScenarioCommand<ExploreFlags>,
  base: BaseScenario,
  inputs: readonly string[],
  output: Output,
): Promise<number> {
  const { file, flags, lang } = command;
  const saveOutput = flags.save === undefined ? null : fileOutput(flags.save, inputs);
  const signal = interruptSignal();
  try {
    const engine = await unlessAborted(command.engine, signal);
    if (!engine) return signal.reason as number;
    const { server } = engine;
    const first = await exploreVariant(base, server, flags, file, lang, signal);
    const variant = flags.against;
    const second =
      variant === undefined ? null : await exploreVariant({ ...base, variant }, server, flags, file, lang, signal);
    const all = [first, ...(second ? [second] : [])];
    const display = displayOf(process.stdout, process.env, flags.out !== undefined);
    if (flags.format === 'json') output.write(renderExplorationJson(second ? [first, second] : [first]));
    else if (flags.format === 'markdown') output.write(renderExplorationMarkdown(all, lang));
    else
      await page(
        renderExploration(all, { ...display, lang }),
        output,
        signal.aborted || saveOutput ? null : pagerPrompt(flags, lang),
      );
    await output.finish();
    const failing = all.find(({ exploration }) => exploration.counterexample) ?? first;
    if (saveOutput) await saveCounterexample(failing.exploration, saveOutput, flags.save ?? '', lang);
    return signal.aborted
      ? (signal.reason as number)
      : exitCodeOf(all.map(({ exploration }) => verdictOf(exploration)));
  } finally {
    saveOutput?.abandon();
  }
}

async function exploreVariant(
  base: BaseScenario,
  server: DatabaseServer,
  flags: ExploreFlags,
  file: ScenarioFile,
  lang: Language,
  signal: AbortSignal,
): Promise<ExplorationWithToken> {
  const { faults, crashes, maxFaults = Math.max(1, crashes ?? 0), budget, sample, seed } = flags;
  const maxSchedules = sample ?? ('schedules' in budget ? budget.schedules : null);
  const progress = createProgressLine(lang, maxSchedules);
  onInterrupt(() => progress.end());
  const startedAt = nodeHost.milliseconds();
  const shouldStop = async (current: Progress) => {
    progress.show(current, nodeHost.milliseconds() - startedAt);
    await yieldIfDue();
    if (signal.aborted) return true;
    return maxSchedules === null
      ? 'milliseconds' in budget && nodeHost.milliseconds() - startedAt >= budget.milliseconds
      : current.played >= maxSchedules;
  };
  const bound = {
    faults,
    maxFaults: faults.length === 0 ? 0 : maxFaults,
    crashes: Math.min(crashes ?? maxFaults, maxFaults),
  };
  const chooser = sample === undefined ? undefined : createSeededChooser(seed);
  const exploration = await explore(base, server, { bound, shouldStop, chooser, signal }).finally(() => progress.end());
  const { counterexample } = exploration;
  const token = counterexample && encodeReplayToken(base, counterexample);
  const replay = token && advisedCommand(`run ${shellWord(file.target)} --replay ${token}`, {});
  const declaredVariants = [...new Set(base.scenario.processes.map(({ variant }) => variant))].join(', ');
  return { name: base.variant ?? (declaredVariants || base.scenario.id), exploration, token, replay };
}

/** The minimum interval between updates of the progress line. */
const progressMilliseconds = 200;

/** `maxSchedules` is null if the budget is a duration. */
function createProgressLine(lang: Language, maxSchedules: number | null) {
  const { stderr } = process;
  let shownAt = Number.NEGATIVE_INFINITY;
  return {
    show: ({ played, states, foundViolation }: Progress, milliseconds: number) => {
      if (!stderr.isTTY || milliseconds - shownAt < progressMilliseconds) return;
      shownAt = milliseconds;
      const rate = Math.round((states / Math.max(1, milliseconds)) * 1000);
      const playedText = formatCount(played, lang);
      const text = wordings[lang].exploration.progress(
        maxSchedules === null ? playedText : `${playedText}/${formatCount(maxSchedules, lang)}`,
        formatCount(states, lang),
        formatCount(rate, lang),
        foundViolation,
      );
      stderr.write(`\r${text.slice(0, (stderr.columns || 80) - 1)}\u001b[K`);
    },
    end: () => {
      if (shownAt >= 0) stderr.write('\r\u001b[K');
    },
  };
}

async function saveCounterexample(
  { counterexample }: Exploration,
  output: Output,
  name: string,
  lang: Language,
): Promise<void> {
  if (!counterexample) {
    writeStderr(`inbox-sim: ${words().nothingToSave}\n`);
    return;
  }
  output.write(counterexample.text);
  await output.finish();
  writeStderr(`${wordings[lang].exploration.saved(visible(name))}\n`);
}

function exitCodeOf(verdicts: readonly ExplorationVerdict[]): number {
  if (verdicts.includes('not-as-expected')) return exitCodes.unexpected;
  return verdicts.includes('inconclusive') ? exitCodes.inconclusive : exitCodes.success;
}
