import { type Run, runBranch } from '../../../engine/run.js';
import type { Language } from '../../../model/text.js';
import type { DatabaseServer } from '../../../postgres/ports.js';
import { notesText } from '../../../report/failures.js';
import { renderJson } from '../../../report/json.js';
import type { RunOptionsShown } from '../../../report/report.js';
import type { TextOptions } from '../../../report/story/look.js';
import { Story } from '../../../report/story/story.js';
import { visible } from '../../../report/text/visible.js';
import { wordings } from '../../../report/wording/wordings.js';
import type { BranchSpec, Scenario } from '../../../scenario/scenario.js';
import { type PlayOptions, playScenario, wholeVerdict } from '../../../suite/play.js';
import type { Engine } from '../../engine.js';
import { exitCodes, UsageError } from '../../exit.js';
import { withoutSignalHandlers } from '../../interrupt.js';
import { fileOutput, type Output, standardOutput } from '../../output.js';
import type { ScenarioFile } from '../../scenario-files.js';
import { writeStderr } from '../../stderr.js';
import { Pager, pagerPrompt } from '../../terminal/pager.js';
import { PromptCancelled } from '../../terminal/prompt-cancelled.js';
import { StatusLine } from '../../terminal/status-line.js';
import { surfaceOf } from '../../terminal/terminal.js';
import { words } from '../../words.js';
import { loadOrExplain } from '../load.js';
import { explained, NothingPlayed, reasonInReport } from '../run-failures.js';
import { checkVariant } from '../variant.js';
import type { RunFlags } from './run-flags.js';
import type { Stepping } from './step.js';

/** Plays the scenario in `file` and writes its report. Returns the exit code. */
export async function runScenario(
  file: ScenarioFile,
  flags: RunFlags,
  lang: Language,
  starting: Promise<Engine>,
): Promise<number> {
  const written = await withoutSignalHandlers(() => loadOrExplain(file, lang));
  const scenario = flags.replay === undefined ? written : await replayed(file, written, flags.replay, lang);
  if (flags.variant !== undefined) checkVariant(scenario, flags.variant);
  const look = textOptionsOf(scenario, flags, lang);
  const output = flags.out === undefined ? standardOutput(process.stdout) : fileOutput(flags.out, [file.path]);
  try {
    const engine = await starting;
    const { server, about } = engine;
    const play: PlayFlags = { server, file: file.name, variant: flags.variant, lang };
    const options = { target: file.wanted, variant: flags.variant ?? null, lang, server: about };
    if (flags.step) return await stepThrough(file, scenario, play, options, output, look, flags.plain);
    if (flags.predict) return await predictScenario(scenario, play, options, output, look, flags);
    const { runs, isRead } =
      flags.format === 'json'
        ? { runs: await runAll(scenario, play), isRead: true }
        : await runAloud(new Story(scenario, options, look), play, output, pagerPrompt(flags, lang));
    if (flags.format === 'json') {
      await engine.close();
      output.put(await withoutSignalHandlers(() => renderJson({ scenario, runs, options })));
    }
    await output.finish();
    writeStderr(runs.map(({ notes }) => notesText(notes, file.name, wordings[lang])).join(''));
    // The menu counts a lesson as done by its exit code.
    return !isRead && process.env.INBOX_SIM_MENU ? exitCodes.inconclusive : codeOf(runs);
  } catch (error) {
    if (error instanceof PromptCancelled) return error.code;
    if (!(error instanceof NothingPlayed)) throw error;
    writeStderr(`inbox-sim: ${error.message}\n`);
    return exitCodes.inconclusive;
  } finally {
    output.abandon();
    await starting.then((engine) => engine.close()).catch(() => {});
  }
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
async function replayed(file: ScenarioFile, scenario: Scenario, token: string, lang: Language): Promise<Scenario> {
  const { replayedText } = await import('../../../explore/replay.js');
  const told = replayedText(file.text, scenario, token);
  if ('problem' in told) throw new UsageError(words().replay[told.problem](scenario.id));
  const replay = { ...file, name: `${file.name} --replay`, text: told.text };
  return withoutSignalHandlers(() => loadOrExplain(replay, lang));
}

/** Lets somebody at a terminal go through a branch. The code is that of the run where it was seen to its end as it is. */
async function stepThrough(
  { text: source }: ScenarioFile,
  scenario: Scenario,
  play: PlayFlags,
  options: RunOptionsShown,
  output: Output,
  look: TextOptions,
  plain = false,
): Promise<number> {
  const { talk } = await import('../../terminal/talk.js');
  const { chosenBranch, Stepping: Steps } = await import('./step.js');
  const { SteppingScreen } = await import('./step-screen.js');
  const asking = talk(plain);
  let stepping: Stepping | null = null;
  try {
    const named = typeof look.branch === 'number' ? scenario.branches[look.branch - 1] : undefined;
    const branch = named ?? (await chosenBranch(scenario, play.lang, asking));
    const { server, variant = null } = play;
    const world = { source, scenario, branch: branch.name, variant, processes: 1 };
    const written = () => runBranch(scenario, branch, server, { variant: play.variant });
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
    throw explained(error, play.file, play.lang);
  }
}

/** Plays the scenario first and tells of it afterwards, with questions; the code is that of the run. */
async function predictScenario(
  scenario: Scenario,
  play: PlayFlags,
  options: RunOptionsShown,
  output: Output,
  look: TextOptions,
  flags: RunFlags,
): Promise<number> {
  const { answers, plain = false } = flags;
  const file = answers === undefined ? null : fileOutput(answers);
  try {
    const runs = await runAll(scenario, play);
    const { predict } = await import('./predict.js');
    const story = new Story(scenario, options, { ...look, branch: look.branch ?? 'all' });
    const endedBy = await predict(story, runs, {
      output,
      answersFile: file,
      plain,
      prompt: pagerPrompt(flags, play.lang),
    });
    await output.finish();
    await file?.finish();
    return endedBy ?? codeOf(runs);
  } finally {
    file?.abandon();
  }
}

/** How a scenario is played. */
interface PlayFlags {
  readonly server: DatabaseServer;
  /** The name of the scenario's file, for messages. */
  readonly file: string;
  readonly variant: string | undefined;
  readonly lang: Language;
}

/** Plays every branch, and shows each step of the chosen ones as soon as it has been taken. */
async function runAloud(
  story: Story,
  play: PlayFlags,
  output: Output,
  prompt: string | null,
): Promise<{ readonly runs: readonly Run[]; readonly isRead: boolean }> {
  const status = new StatusLine();
  const write = (text: string) => {
    status.clear();
    output.put(text);
  };
  const pager = new Pager(write, prompt);
  let branch: BranchSpec | undefined;
  // Where PostgreSQL does not take the scenario, there is no report to begin.
  let hasBegun = false;
  try {
    const runs = await runAll(story.scenario, play, {
      began: (next) => {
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
      ended: (run) => pager.put(story.shows(run.branch) ? story.branchEnd(run) : ''),
    });
    pager.put(story.comparison(runs));
    pager.put(story.closing(runs));
    return { runs, isRead: await pager.finish() };
  } catch (error) {
    status.clear();
    const reason = reasonInReport(error, play.file, play.lang);
    if (reason === null || !hasBegun) throw error;
    pager.put((branch && !story.shows(branch) ? story.branch(branch) : '') + story.brokenOff(reason));
    await pager.finish();
    await output.finish();
    throw error;
  }
}

async function runAll(scenario: Scenario, play: PlayFlags, listener: PlayOptions = {}): Promise<readonly Run[]> {
  const { server, variant, file, lang } = play;
  try {
    return await playScenario(scenario, server, { variant, ...listener });
  } catch (error) {
    throw explained(error, file, lang);
  }
}

function codeOf(runs: readonly Run[]): number {
  const codes = {
    'as-announced': exitCodes.asAnnounced,
    'not-as-announced': exitCodes.notAsAnnounced,
    inconclusive: exitCodes.inconclusive,
  };
  return codes[wholeVerdict(runs)];
}
