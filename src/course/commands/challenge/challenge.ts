import { assertDefined } from '../../../common/base/assert.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import { pathArgument, suggestCommand } from '../../../simulator/api/suggest-command.ts';
import { findPathSuccessor } from '../../../simulator/catalog/course.ts';
import { nextInCourse } from '../../../simulator/catalog/course-suggestions.ts';
import { currentCourse } from '../../../simulator/catalog/current-course.ts';
import { withReportOutput } from '../../../simulator/commands/report-output.ts';
import type { RunFlags } from '../../../simulator/commands/run-flags.ts';
import type { ScenarioCommand } from '../../../simulator/commands/scenario-command.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import { Formatter } from '../../../simulator/report/formatter.ts';
import { exitCodes } from '../../../terminal/exit-codes.ts';
import { LineInput } from '../../../terminal/interactive/line-input.ts';
import { pagerPrompt } from '../../../terminal/interactive/pager.ts';
import { PromptCancelled, unlessDismissed } from '../../../terminal/interactive/prompt-cancelled.ts';
import { createPrompter, pipedPrompter } from '../../../terminal/interactive/prompter.ts';
import { detectDisplay, isInCi } from '../../../terminal/terminal.ts';
import { recordWin } from '../lesson-record.ts';
import { isMenuChild } from '../menu-child.ts';
import { nextLabel } from '../menu-choices.ts';
import { BreakGame } from './break-game.ts';
import { openExtraServer } from './extra-servers.ts';
import { FixGame } from './fix-game.ts';
import { type Game, type GameContext, runToEnd } from './game.ts';
import { ScheduleGame } from './schedule-game.ts';
import { Screen } from './screen.ts';

type Command = ScenarioCommand<RunFlags>;

/**
 * Implements `run` for a challenge. Returns the exit code, which is inconclusive if the student quits without winning.
 */
export async function playChallenge(
  command: Command,
  loaded: LoadedScenario,
  openMenu: (next: ReturnType<typeof findPathSuccessor>) => Promise<number>,
): Promise<number> {
  const { flags, lang } = command;
  const { stdin, stdout, env } = process;
  const next = findPathSuccessor(currentCourse(), command.file.target);
  let goesOn = false;
  const code = await withReportOutput(command, [], async (output) => {
    const pipedInput = stdin.isTTY ? null : new LineInput(stdin);
    const isTerminal = !pipedInput && stdout.isTTY === true && !isInCi(env);
    const isPlain = !isTerminal || flags.plain === true || env.TERM === 'dumb';
    const format = new Formatter(lang, { ...detectDisplay(stdout, env, false), tables: 'changed' });
    const prompter = pipedInput ? pipedPrompter(pipedInput) : createPrompter(isPlain);
    const screen = new Screen(format, output, prompter, isPlain, pagerPrompt(flags, lang));
    const server = async () => (await command.engine).server;
    const openServer = (serverCount: number) => openExtraServer(flags, serverCount);
    const savesDraft = isTerminal && flags.progress !== false;
    const suggest = (args: string) => suggestCommand(args, flags);
    const game = newGame({ loaded, screen, server, openServer, suggest, isInteractive: isTerminal }, savesDraft);
    try {
      await game.showStart();
      if (!isTerminal) await screen.flush();
      const hasInput = isTerminal || (await pipedInput?.hasLine());
      if (hasInput) {
        if (pipedInput) output.write('\n');
        await runToEnd(game).catch(rethrowUnlessQuit);
        if (game.isWon) finishWin(command, loaded, game.isOwnWork, screen, isTerminal && next !== undefined);
        else game.showFarewell?.();
        // A script's answers end with the winning one.
        if (game.isWon && isTerminal)
          goesOn =
            (await chooseAfterWin(game, next && nextLabel(next, lang), screen).catch(rethrowUnlessQuit)) === true;
      } else showHowToPlay(command, screen);
      await screen.flush().catch(rethrowUnlessQuit);
      await output.finish();
      return hasInput && !game.isWon ? exitCodes.inconclusive : exitCodes.success;
    } catch (error) {
      if (error instanceof PromptCancelled && !game.isWon) {
        game.showFarewell?.();
        await screen.flush();
      }
      throw error;
    } finally {
      pipedInput?.close();
      await game.stop?.();
    }
  });
  if (isMenuChild()) return goesOn ? code : exitCodes.inconclusive;
  if (!goesOn) return code;
  return openMenu(next);
}

/** Returns whether the student goes on along the learning path. @throws PromptCancelled */
async function chooseAfterWin(game: Game, nextName: string | undefined, screen: Screen): Promise<boolean> {
  const { menu, files } = screen.texts;
  const save = { value: 'save', name: files.save };
  const quit = { value: 'quit', name: menu.quit };
  const choices = nextName
    ? [{ value: 'next', name: nextName.replace(/^./, (letter) => letter.toUpperCase()) }, save, quit]
    : [quit, save];
  for (;;) {
    const choice = await screen.choose(menu.question, choices);
    if (choice !== 'save') return choice === 'next';
    const savedPath = await unlessDismissed(game.saveToFile());
    if (savedPath && !nextName) return false;
  }
}

function newGame(context: GameContext, savesDraft: boolean): Game {
  const { scenario } = context.loaded;
  const challenge = assertDefined(scenario.challenge, 'challenge');
  if (challenge.kind === 'break') return new BreakGame(context, challenge);
  if (challenge.kind === 'schedule') return new ScheduleGame(context, challenge);
  return new FixGame(context, challenge, savesDraft);
}

/** Esc, `q` and end of input quit normally. Ctrl-C is rethrown. */
function rethrowUnlessQuit(error: unknown): void {
  if (!(error instanceof PromptCancelled) || error.exitCode !== exitCodes.success) throw error;
}

/** Formats a suggested command. It is not wrapped, so that the user can copy it. */
function commandLine(args: string, { lang, course }: RunFlags, { paint }: Formatter): string {
  return `   ${paint.code(escapeControlChars(suggestCommand(args, { lang, course })))}`;
}

function showHowToPlay({ file, flags }: Command, screen: Screen): void {
  const { format, texts } = screen;
  const run = `run ${pathArgument(file.target)}`;
  screen.show([
    ...format.prose(texts.howToPlay, 0),
    commandLine(run, flags, format),
    ...format.prose(texts.howToWatch, 0),
    commandLine(`${run} --branch 1`, flags, format),
  ]);
}

/** Saves the win if it is the student's own work, and shows the takeaway and the next lesson. */
export function finishWin(
  { file, flags, lang }: Command,
  { scenario }: LoadedScenario,
  isOwnWork: boolean,
  screen: Screen,
  isNextInMenu = false,
): void {
  const { format, texts } = screen;
  if (isOwnWork) recordWin(file.target, flags);
  if (scenario.teaches) screen.show(format.prose(scenario.teaches[lang], 0));
  if (!isOwnWork) screen.say(texts.solution.notStored, format.paint.warning);
  const suggestions = nextInCourse(currentCourse(), file.target, lang).slice(isNextInMenu ? 1 : 0);
  const nextLessonLines = suggestions.flatMap(({ command, why }) => [
    commandLine(command, flags, format),
    ...format.prose(why, 5).map(format.paint.quiet),
  ]);
  if (nextLessonLines.length > 0) screen.show([format.paint.heading(format.words.tryNext), ...nextLessonLines]);
}
