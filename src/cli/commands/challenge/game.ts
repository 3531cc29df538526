import type { AttackOptions } from '../../../app/challenge/attack-record.js';
import type { LoadedScenario } from '../../../app/load.js';
import type { DatabaseServer } from '../../../servers/postgres/database.js';
import { unlessDismissed } from '../../terminal/prompt-cancelled.js';
import type { Action, Screen } from './screen.js';

export interface GameContext {
  readonly loaded: LoadedScenario;
  readonly screen: Screen;
  /** Waits for PostgreSQL, which starts in the background while the goal is shown. */
  server(): Promise<DatabaseServer>;
  readonly openServer?: AttackOptions['openServer'];
}

/** The terminal interface for one kind of challenge. */
export interface Game {
  readonly isWon: boolean;
  /** False if the student was shown the solution. */
  readonly isOwnWork: boolean;
  /** Offers to save the solution to a file. @throws PromptCancelled */
  offerToSave(): Promise<void>;
  showStart(): Promise<void> | void;
  /** Shows the main menu. @throws PromptCancelled */
  chooseAction(): Promise<Action>;
  /** Called if the student quits without winning. */
  showFarewell?(): void;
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
