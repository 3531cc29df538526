import { hasStatusLine, StatusLine } from '../../../terminal/interactive/status-line.ts';
import { type DiagnosedResult, gradeAndDiagnose } from '../../challenge/diagnose-verdict.ts';
import type { PartTexts } from '../../challenge/edited-challenge.ts';
import type { GameContext } from './game.ts';

/**
 * Grades the code, and shows progress on stderr: a redrawn line on a terminal, otherwise one every two
 * seconds.
 */
export async function gradeWithProgress(
  texts: PartTexts,
  { loaded, screen, server, openServer }: GameContext,
): Promise<DiagnosedResult> {
  const isTerminal = process.stdin.isTTY && process.stdout.isTTY;
  // A screen reader would announce every redraw.
  if (screen.isPlain && isTerminal && hasStatusLine())
    return gradeAndDiagnose(loaded, texts, await server(), { openServer });
  const { searching, progress, shortening } = screen.texts.attack;
  let text = searching;
  const status = new StatusLine({ silenceMilliseconds: 0, logMilliseconds: 2000, logsOnlyChanges: true });
  status.autoRefresh(() => text);
  const onProgress = (executed: number) => {
    text = progress(executed);
    status.update(() => text);
  };
  const onLoss = () => status.pin(screen.format.prose(shortening, 0));
  try {
    status.update(() => text);
    return await gradeAndDiagnose(loaded, texts, await server(), {
      onProgress,
      openServer,
      ...(hasStatusLine() && { onLoss }),
    });
  } finally {
    status.end();
  }
}
