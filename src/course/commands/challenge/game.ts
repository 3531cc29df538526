import type { DatabaseServer } from '../../../servers/postgres/database.ts';
import type { LoadedScenario } from '../../../simulator/load/load.ts';
import { unlessDismissed } from '../../../terminal/interactive/prompt-cancelled.ts';
import type { GradingOptions } from '../../challenge/grading-record.ts';
import type { Action, Screen } from './screen.ts';

export interface GameContext {
  readonly loaded: LoadedScenario;
  readonly screen: Screen;
  /** Waits for PostgreSQL, which starts in the background while the goal is shown. */
  server(): Promise<DatabaseServer>;
  readonly openServer?: GradingOptions['openServer'];
  /** False if a script gives the answers, or if nothing is asked. */
  readonly isInteractive: boolean;
  /** Turns arguments into a command that the user can copy. */
  suggest(args: string): string;
}

/** The terminal interface for one kind of challenge. */
export interface Game {
  readonly isWon: boolean;
  /** False if the student was shown the solution. */
  readonly isOwnWork: boolean;
  /** Asks for a file name, and returns it. @throws PromptCancelled */
  saveToFile(): Promise<string>;
  showStart(): Promise<void> | void;
  /** Shows the main menu. @throws PromptCancelled */
  chooseAction(): Promise<Action>;
  /** Called if the student quits without winning. */
  showFarewell?(): void;
  /** Ends the work that goes on while the menus are shown. */
  stop?(): Promise<void>;
}

/**
 * Runs the menu loop until the student wins or quits.
 * @throws PromptCancelled
 */
export async function runToEnd(game: Game): Promise<void> {
  while (!game.isWon) {
    const action = await game.chooseAction();
    // Esc or `q` in a submenu leads back here.
    const hasQuit = await unlessDismissed(Promise.resolve(action()));
    if (hasQuit) return;
  }
}
