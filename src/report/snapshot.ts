import { yieldIfDue } from '../base/event-loop.js';
import type { Run } from '../engine/run.js';
import type { SuiteCase } from '../suite/cases.js';
import { snapshotPieces } from './stored/report.js';

/** What a snapshot of some runs holds: the report in English, which depends on nothing but the scenario. */
export function renderSnapshot(suiteCase: SuiteCase, runs: readonly Run[]): string {
  return [...snapshotPieces(suiteCase, runs)].map(({ text }) => text).join('');
}

/** The same while the event loop goes on: the snapshot of a scenario with thousands of steps takes long to lay out. */
export async function renderSnapshotInTurns(suiteCase: SuiteCase, runs: readonly Run[]): Promise<string> {
  let all = '';
  for (const { text } of snapshotPieces(suiteCase, runs)) {
    all += text;
    await yieldIfDue();
  }
  return all;
}

/** The line of the scenario that line `number` of a snapshot tells of, both from 1; null where it tells of none. */
export function scenarioLine(suiteCase: SuiteCase, runs: readonly Run[], number: number): number | null {
  let lines = 0;
  for (const { text, line } of snapshotPieces(suiteCase, runs)) {
    lines += text.split('\n').length - 1;
    if (lines >= number) return line;
  }
  return null;
}
