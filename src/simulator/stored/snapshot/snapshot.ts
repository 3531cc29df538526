import { yieldIfDue } from '../../../common/base/event-loop.ts';
import type { Run } from '../../engine/run.ts';
import { type ExecutedScenario, snapshotPieces } from './pieces.ts';

/** Renders a snapshot. It is always in English and does not depend on the terminal or the display options. */
export function renderSnapshot(executed: ExecutedScenario, runs: readonly Run[]): string {
  return [...snapshotPieces(executed, runs)].map(({ text }) => text).join('');
}

/** Like {@link renderSnapshot}, but yields to the event loop, because thousands of steps take long to render. */
export async function renderSnapshotAsync(executed: ExecutedScenario, runs: readonly Run[]): Promise<string> {
  let snapshot = '';
  for (const { text } of snapshotPieces(executed, runs)) {
    snapshot += text;
    await yieldIfDue();
  }
  return snapshot;
}

/** Maps a line of a snapshot to the scenario line that produced it, or to null. Both are 1-based. */
export function scenarioLine(executed: ExecutedScenario, runs: readonly Run[], snapshotLine: number): number | null {
  let lineCount = 0;
  for (const { text, line } of snapshotPieces(executed, runs)) {
    lineCount += text.split('\n').length - 1;
    if (lineCount >= snapshotLine) return line;
  }
  return null;
}
