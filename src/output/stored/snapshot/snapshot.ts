import { yieldIfDue } from '../../../common/base/event-loop.js';
import type { Run } from '../../../simulator/engine/run.js';
import { type ExecutedScenario, snapshotPieces } from './pieces.js';

/** Renders a snapshot. It is always in English and does not depend on the terminal or the display options. */
export function renderSnapshot(executed: ExecutedScenario, runs: readonly Run[]): string {
  return [...snapshotPieces(executed, runs)].map(({ text }) => text).join('');
}

/** Like {@link renderSnapshot}, but yields to the event loop, because thousands of steps take long to render. */
export async function renderSnapshotAsync(executed: ExecutedScenario, runs: readonly Run[]): Promise<string> {
  let all = '';
  for (const { text } of snapshotPieces(executed, runs)) {
    all += text;
    await yieldIfDue();
  }
  return all;
}

/** Maps a line of a snapshot to the scenario line that produced it, or to null. Both are 1-based. */
export function scenarioLine(executed: ExecutedScenario, runs: readonly Run[], number: number): number | null {
  let lines = 0;
  for (const { text, line } of snapshotPieces(executed, runs)) {
    lines += text.split('\n').length - 1;
    if (lines >= number) return line;
  }
  return null;
}
