import { resolve } from 'node:path';
import { UsageError } from '../../../app/errors.js';
import { worldToExplore } from '../../../app/explore.js';
import type { ScenarioFile } from '../../../app/scenario-files.js';
import { words } from '../../../app/words.js';
import { yieldIfDue } from '../../../base/event-loop.js';
import { createSeededChooser } from '../../../choices/seeded.js';
import { type Exploration, explore, type Progress } from '../../../explore/explore.js';
import { encodeReplayToken } from '../../../explore/replay.js';
import type { Language } from '../../../model/text.js';
import { nodeHost } from '../../../platform/node/host.js';
import type { DatabaseServer } from '../../../postgres/ports.js';
import { renderExplorationJson, type TokenedExploration } from '../../../report/explore/json.js';
import { renderExplorationMarkdown } from '../../../report/explore/markdown.js';
import { type ExplorationVerdict, grouped, verdictOf } from '../../../report/explore/summary.js';
import { renderExploration } from '../../../report/explore/text.js';
import { shellWord, visible } from '../../../report/text/visible.js';
import { wordings } from '../../../report/wording/wordings.js';
import type { FreeWorld } from '../../../scenario/scenario-text.js';
import { exitCodes } from '../../exit.js';
import { interruptSignal, onInterrupt, unlessAborted } from '../../interrupt.js';
import { fileOutput, type Output } from '../../output.js';
import { writeStderr } from '../../stderr.js';
import { page, pagerPrompt } from '../../terminal/pager.js';
import { surfaceOf } from '../../terminal/terminal.js';
import { loadAndWarn } from '../load.js';
import { withReportOutput } from '../report-output.js';
import type { ScenarioCommand } from '../scenario-command.js';
import type { ExploreFlags } from './explore-flags.js';

/** Explores the scenario, with one variant or with two beside each other, and writes what was found. */
export async function exploreScenario(command: ScenarioCommand<ExploreFlags>): Promise<number> {
  const { file, flags, lang } = command;
  const world = worldToExplore(await loadAndWarn(file, lang), flags);
  const { crashes = 0, maxFaults } = flags;
  if (maxFaults !== undefined && crashes > maxFaults) throw new UsageError(words().moreCrashes(crashes, maxFaults));
  if (flags.save !== undefined && flags.out !== undefined && resolve(flags.save) === resolve(flags.out)) {
    throw new UsageError(words().sameFile('--out', '--save'));
  }
  return withReportOutput(command, (output) => exploreAndReport(command, world, output));
}

async function exploreAndReport(
  command: ScenarioCommand<ExploreFlags>,
  world: FreeWorld,
  output: Output,
): Promise<number> {
  const { file, flags, lang } = command;
  const saved = flags.save === undefined ? null : fileOutput(flags.save, [file.path]);
  const signal = interruptSignal();
  try {
    const engine = await unlessAborted(command.engine, signal);
    if (!engine) return signal.reason as number;
    const { server } = engine;
    const first = await found(world, server, flags, file, lang, signal);
    const variant = flags.against;
    const second = variant === undefined ? null : await found({ ...world, variant }, server, flags, file, lang, signal);
    const all = [first, ...(second ? [second] : [])];
    const surface = surfaceOf(process.stdout, process.env, flags.out !== undefined);
    if (flags.format === 'json') output.put(renderExplorationJson(second ? [first, second] : [first]));
    else if (flags.format === 'markdown') output.put(renderExplorationMarkdown(all, lang));
    else
      await page(
        renderExploration(all, { ...surface, lang }),
        output,
        signal.aborted || saved ? null : pagerPrompt(flags, lang),
      );
    await output.finish();
    const broken = all.find(({ exploration }) => exploration.counterexample) ?? first;
    if (saved) await save(broken.exploration, saved, flags.save ?? '', lang);
    return signal.aborted ? (signal.reason as number) : codeOf(all.map(({ exploration }) => verdictOf(exploration)));
  } finally {
    saved?.abandon();
  }
}

async function found(
  world: FreeWorld,
  server: DatabaseServer,
  flags: ExploreFlags,
  file: ScenarioFile,
  lang: Language,
  signal: AbortSignal,
): Promise<TokenedExploration> {
  const { faults, crashes, maxFaults = Math.max(1, crashes ?? 0), budget, sample, seed } = flags;
  const most = sample ?? ('schedules' in budget ? budget.schedules : null);
  const progress = progressLine(lang, most);
  onInterrupt(() => progress.end());
  const begun = nodeHost.milliseconds();
  const enough = async ({ played, ...rest }: Progress) => {
    progress.show({ played, ...rest }, nodeHost.milliseconds() - begun);
    await yieldIfDue();
    if (signal.aborted) return true;
    return most === null
      ? 'milliseconds' in budget && nodeHost.milliseconds() - begun >= budget.milliseconds
      : played >= most;
  };
  const bound = {
    faults,
    maxFaults: faults.length === 0 ? 0 : maxFaults,
    crashes: Math.min(crashes ?? maxFaults, maxFaults),
  };
  const chooser = sample === undefined ? undefined : createSeededChooser(seed);
  const exploration = await explore(world, server, { bound, shouldStop: enough, chooser, signal }).finally(() =>
    progress.end(),
  );
  const { counterexample } = exploration;
  const token = counterexample && encodeReplayToken(world, counterexample);
  const replay = token && `inbox-sim run ${shellWord(file.wanted)} --replay ${token}`;
  const own = [...new Set(world.scenario.processes.map(({ variant }) => variant))].join(', ');
  return { name: world.variant ?? (own || world.scenario.id), exploration, token, replay };
}

/** Told of on a terminal, and not more often than anybody can read. */
const progressMilliseconds = 200;

/** `most` schedules will be played at most; null where the time decides. */
function progressLine(lang: Language, most: number | null) {
  const { stderr } = process;
  let told = Number.NEGATIVE_INFINITY;
  return {
    show: ({ played, states, breaks }: Progress, milliseconds: number) => {
      if (!stderr.isTTY || milliseconds - told < progressMilliseconds) return;
      told = milliseconds;
      const rate = Math.round((states / Math.max(1, milliseconds)) * 1000);
      const [done = '', ...others] = [played, states, rate].map((number) => grouped(number, lang));
      const [known = '', pace = ''] = others;
      const text = wordings[lang].exploration.progress(
        most === null ? done : `${done}/${grouped(most, lang)}`,
        ...([known, pace, breaks] as const),
      );
      stderr.write(`\r${text.slice(0, (stderr.columns || 80) - 1)}\u001b[K`);
    },
    end: () => {
      if (told >= 0) stderr.write('\r\u001b[K');
    },
  };
}

async function save({ counterexample }: Exploration, output: Output, name: string, lang: Language): Promise<void> {
  if (!counterexample) {
    writeStderr(`inbox-sim: ${words().nothingToSave}\n`);
    return;
  }
  output.put(counterexample.text);
  await output.finish();
  writeStderr(`${wordings[lang].exploration.saved(visible(name))}\n`);
}

function codeOf(verdicts: readonly ExplorationVerdict[]): number {
  if (verdicts.includes('not-as-meant')) return exitCodes.notAsAnnounced;
  return verdicts.includes('inconclusive') ? exitCodes.inconclusive : exitCodes.asAnnounced;
}
