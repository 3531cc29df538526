import type { FirstLoss } from '../../../app/challenge/attack-result.js';
import type { PartTexts } from '../../../app/challenge/edited-challenge.js';
import { attackAndDiagnose, type DiagnosedResult } from '../../../app/diagnosis/verdict.js';
import { conditionTexts } from '../../../output/wording/challenge-conditions.js';
import { hasStatusLine, StatusLine } from '../../terminal/status-line.js';
import type { GameContext } from './game.js';
import type { Screen } from './screen.js';

/** Attacks the code, and shows progress on stderr: a redrawn line on a terminal, otherwise one every two seconds. */
export async function attackWithProgress(
  texts: PartTexts,
  { loaded, screen, server, openServer }: GameContext,
): Promise<DiagnosedResult> {
  const isTerminal = process.stdin.isTTY && process.stdout.isTTY;
  // A screen reader would announce every redraw.
  if (screen.isPlain && isTerminal && hasStatusLine())
    return attackAndDiagnose(loaded, texts, await server(), { openServer });
  const { searching, progress } = screen.texts.attack;
  let text = searching;
  const status = new StatusLine({ silenceMilliseconds: 0, logMilliseconds: 2000, logsOnlyChanges: true });
  status.autoRefresh(() => text);
  const onProgress = (executed: number) => {
    text = progress(executed);
    status.update(() => text);
  };
  const onFirstLoss = (loss: FirstLoss) => status.pin(firstLossLines(loss, screen));
  try {
    status.update(() => text);
    return await attackAndDiagnose(loaded, texts, await server(), {
      onProgress,
      openServer,
      ...(hasStatusLine() && { onFirstLoss }),
    });
  } finally {
    status.end();
  }
}

function firstLossLines({ what, why, faults, condition }: FirstLoss, { format, texts }: Screen): string[] {
  const { paint, language } = format;
  return [
    paint.heading(condition ? conditionTexts.lost[language] : texts.attack.lost(faults)),
    ...format.item(`✗ ${what[language]}`, 0).map(paint.bad),
    ...format.prose(why[language], 2),
    paint.quiet(texts.attack.shortening),
  ];
}
