import type { LoadedScenario } from '../../../app/load.js';
import type { DatabaseServer } from '../../../servers/postgres/database.js';
import { unlessLeft } from '../../terminal/prompt-cancelled.js';
import type { Action, Screen } from './screen.js';

export interface GameContext {
  readonly loaded: LoadedScenario;
  readonly screen: Screen;
  /** The goal is shown while PostgreSQL starts. */
  server(): Promise<DatabaseServer>;
}

/** One kind of challenge. */
export interface Game {
  readonly isWon: boolean;
  /** False if the student has had the solution. */
  readonly isOwnWork: boolean;
  showStart(): void;
  /** Shows the main menu. @throws PromptCancelled */
  chooseAction(): Promise<Action>;
  /** For a student who leaves without a win. */
  showFarewell?(): void;
}

/** Until the student wins or quits. @throws PromptCancelled */
export async function playToEnd(game: Game): Promise<void> {
  while (!game.isWon) {
    const action = await game.chooseAction();
    // Esc or `q` in a submenu leads back here.
    if (await unlessLeft(Promise.resolve(action()))) return;
  }
}
