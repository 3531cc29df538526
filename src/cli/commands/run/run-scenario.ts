import { abortReasonOf } from '../../../app/error-texts.js';
import { UsageError } from '../../../app/errors.js';
import type { LoadedScenario } from '../../../app/load.js';
import { playLoaded, renderNotes } from '../../../app/play.js';
import { checkVariant } from '../../../app/variants.js';
import { words } from '../../../app/words.js';
import { type Run, runBranch } from '../../../engine/run.js';
import type { Language } from '../../../model/text.js';
import type { DatabaseServer } from '../../../postgres/ports.js';
import { renderJson } from '../../../report/json.js';
import type { RunOptionsShown } from '../../../report/report.js';
import type { TextOptions } from '../../../report/story/look.js';
import { Story } from '../../../report/story/story.js';
import { visible } from '../../../report/text/visible.js';
import { wordings } from '../../../report/wording/wordings.js';
import type { BranchSpec, Scenario } from '../../../scenario/scenario.js';
import { overallVerdict } from '../../../suite/play.js';
import { exitCodes } from '../../exit.js';
import { withoutSignalHandlers } from '../../interrupt.js';
import { fileOutput, type Output } from '../../output.js';
import { writeStderr } from '../../stderr.js';
import { Pager, pagerPrompt } from '../../terminal/pager.js';
import { PromptCancelled } from '../../terminal/prompt-cancelled.js';
import { StatusLine } from '../../terminal/status-line.js';
import { surfaceOf } from '../../terminal/terminal.js';
import { loadAndWarn } from '../load.js';
import { withReportOutput } from '../report-output.js';
import type { ScenarioCommand } from '../scenario-command.js';
import type { RunFlags } from './run-flags.js';
import type { Stepping } from './step.js';

/** The inputs that all modes of `run` share. */
interface RunContext {
  readonly loaded: LoadedScenario;
  readonly server: DatabaseServer;
  readonly flags: RunFlags;
  readonly options: RunOptionsShown;
  readonly look: TextOptions;
  readonly output: Output;
}

/** Plays the scenario and writes its report. Returns the exit code. */
export async function runScenario(command: ScenarioCommand<RunFlags>): Promise<number> {
  const { file, flags, lang } = command;
  const original = await loadAndWarn(file, lang);
  const loaded = flags.replay === undefined ? original : await loadReplay(original, flags.replay);
  const { scenario } = loaded;
  checkVariant(scenario, flags.variant);
  const look = textOptionsOf(scenario, flags, lang);
  return withReportOutput(command, async (output) => {
    const engine = await command.engine;
    const { server, about } = engine;
    const options = { target: file.wanted, variant: flags.variant ?? null, lang, server: about };
    const context = { loaded, server, flags, options, look, output };
    if (flags.step) return stepThrough(context);
    if (flags.predict) return predictScenario(context);
    const { runs, isRead } =
      flags.format === 'json'
        ? { runs: await playLoaded(loaded, server, { variant: flags.variant }), isRead: true }
        : await runAloud(context);
    if (flags.format === 'json') {
      await engine.close();
      output.put(await withoutSignalHandlers(() => renderJson({ scenario, runs, options })));
    }
    await output.finish();
    writeStderr(renderNotes(loaded, runs));
    // The menu counts a lesson as done by its exit code.
    return !isRead && process.env.INBOX_SIM_MENU ? exitCodes.inconclusive : codeOf(runs);
  });
}

function textOptionsOf(scenario: Scenario, flags: RunFlags, lang: Language): TextOptions {
  const { tables, sql, payloads, out } = flags;
  const branch = flags.branch === undefined ? undefined : wantedBranch(scenario, flags.branch, lang);
  return {
    ...surfaceOf(process.stdout, process.env, out !== undefined),
    tables,
    sql,
    payloads,
    branch,
    namesLanguage: flags.lang !== undefined,
  };
}

/** A branch by its number or its name. @throws UsageError */
function wantedBranch({ branches }: Scenario, wanted: string, lang: Language): number | 'all' {
  const number =
    branches.findIndex((_, index) => String(index + 1) === wanted) + 1 ||
    branches.findIndex(({ name }) => name === wanted) + 1;
  if (number > 0) return number;
  if (wanted === 'all') return wanted;
  const known = branches.flatMap(({ name }, index) => (name === null ? [] : [`${index + 1} (${name})`]));
  throw new UsageError(visible(wordings[lang].story.unknownBranch(wanted, known.join(', '))));
}

/** The schedule that `explore` has found, in the world of the scenario. @throws UsageError where the token says none. */
async function loadReplay(original: LoadedScenario, token: string): Promise<LoadedScenario> {
  const { file, scenario, lang } = original;
  const { applyReplayToken: replayedText } = await import('../../../explore/replay.js');
  const told = replayedText(file.text, scenario, token);
  if ('problem' in told) throw new UsageError(words().replay[told.problem](scenario.id));
  const replay = { ...file, name: `${file.name} --replay`, text: told.text };
  return { ...(await loadAndWarn(replay, lang)), file };
}

/** Lets somebody at a terminal go through a branch. The code is that of the run where it was seen to its end as it is. */
async function stepThrough({ loaded, server, flags, options, look, output }: RunContext): Promise<number> {
  const { scenario, file, lang } = loaded;
  const { talk } = await import('../../terminal/talk.js');
  const { chosenBranch, Stepping: Steps } = await import('./step.js');
  const { SteppingScreen } = await import('./step-screen.js');
  const asking = talk(flags.plain === true);
  let stepping: Stepping | null = null;
  try {
    const named = typeof look.branch === 'number' ? scenario.branches[look.branch - 1] : undefined;
    const branch = named ?? (await chosenBranch(scenario, lang, asking));
    const world = { source: file.text, scenario, branch: branch.name, variant: options.variant, processes: 1 };
    const written = () => runBranch(scenario, branch, server, { variant: flags.variant });
    const screen = new SteppingScreen(
      scenario,
      options,
      { ...look, branch: scenario.branches.indexOf(branch) + 1 },
      output,
      written,
    );
    stepping = await Steps.begin(world, server, screen, asking);
    await stepping.go();
    if (!stepping.isOver) return exitCodes.inconclusive;
    return stepping.isChanged ? exitCodes.asAnnounced : codeOf([await written()]);
  } catch (error) {
    // What was left before its end says nothing about the scenario.
    if (error instanceof PromptCancelled) return error.code || (stepping?.isOver ? error.code : exitCodes.inconclusive);
    throw error;
  }
}

/** Plays the scenario first and tells of it afterwards, with questions; the code is that of the run. */
async function predictScenario({ loaded, server, flags, options, look, output }: RunContext): Promise<number> {
  const { scenario, lang } = loaded;
  const { answers, plain = false } = flags;
  const file = answers === undefined ? null : fileOutput(answers);
  try {
    const runs = await playLoaded(loaded, server, { variant: flags.variant });
    const { predict } = await import('./predict.js');
    const story = new Story(scenario, options, { ...look, branch: look.branch ?? 'all' });
    const endedBy = await predict(story, runs, {
      output,
      answersFile: file,
      plain,
      prompt: pagerPrompt(flags, lang),
    });
    await output.finish();
    await file?.finish();
    return endedBy ?? codeOf(runs);
  } finally {
    file?.abandon();
  }
}

/** Plays every branch, and shows each step of the chosen ones as soon as it has been taken. */
async function runAloud(context: RunContext): Promise<{ readonly runs: readonly Run[]; readonly isRead: boolean }> {
  const { loaded, server, flags, options, look, output } = context;
  const { scenario, file, lang } = loaded;
  const story = new Story(scenario, options, look);
  const status = new StatusLine();
  const write = (text: string) => {
    status.clear();
    output.put(text);
  };
  const pager = new Pager(write, pagerPrompt(flags, lang));
  let branch: BranchSpec | undefined;
  // Where PostgreSQL does not take the scenario, there is no report to begin.
  let hasBegun = false;
  try {
    const runs = await playLoaded(loaded, server, {
      variant: flags.variant,
      onBranchStart: (next) => {
        branch = next;
      },
      onEvent: (event, world) => {
        if (!hasBegun) pager.put(story.head(world));
        hasBegun = true;
        status.update(() => story.look.words.pager.playing(world.step));
        if (!branch || !story.shows(branch)) return story.skip(event);
        if (event.kind === 'world-began') pager.put(story.branch(branch));
        for (const part of story.see(event, world)) pager.put(part);
      },
      onBranchEnd: (run) => pager.put(story.shows(run.branch) ? story.branchEnd(run) : ''),
    });
    pager.put(story.comparison(runs));
    pager.put(story.closing(runs));
    return { runs, isRead: await pager.finish() };
  } catch (error) {
    status.clear();
    const reason = abortReasonOf(error, file.name, lang);
    if (reason === null || !hasBegun) throw error;
    pager.put((branch && !story.shows(branch) ? story.branch(branch) : '') + story.brokenOff(reason));
    await pager.finish();
    await output.finish();
    throw error;
  }
}

function codeOf(runs: readonly Run[]): number {
  const codes = {
    'as-announced': exitCodes.asAnnounced,
    'not-as-announced': exitCodes.notAsAnnounced,
    inconclusive: exitCodes.inconclusive,
  };
  return codes[overallVerdict(runs)];
}
