import { type AttackResult, attack } from '../../../app/challenge/attack.js';
import type { PartTexts } from '../../../app/challenge/edited-challenge.js';
import { hasStatusLine, StatusLine } from '../../terminal/status-line.js';
import type { GameContext } from './game.js';

/** Attacks the code, and shows progress on stderr: a redrawn line on a terminal, otherwise one every two seconds. */
export async function attackWithProgress(
  texts: PartTexts,
  { loaded, screen, server }: GameContext,
): Promise<AttackResult> {
  const isTerminal = process.stdin.isTTY && process.stdout.isTTY;
  // A screen reader would announce every redraw.
  if (screen.isPlain && isTerminal && hasStatusLine()) return attack(loaded, texts, await server());
  const { searching, progress } = screen.texts.attack;
  let text = searching;
  const status = new StatusLine({ silenceMilliseconds: 0, logMilliseconds: 2000, logsOnlyChanges: true });
  status.autoRefresh(() => text);
  const onProgress = (executed: number) => {
    text = progress(executed);
    status.update(() => text);
  };
  try {
    status.update(() => text);
    return await attack(loaded, texts, await server(), { onProgress });
  } finally {
    status.end();
  }
}
