// Writes a solution file. It needs no YAML library, so the page can save a student's work without the simulator.

import type { FaultEdit } from '../../explore/stepping/edit.ts';
import type { ChallengePart } from '../../simulator/scenario/challenge.ts';
import type { PartTexts } from './edited-challenge.ts';

/** Saved files start with this, so do not reword it. It is a comment because earlier releases reject an unknown key. */
const challengeMark = '# inbox-sim challenge: ';

export function solutionFileName(challengeId: string): string {
  return `${challengeId}-solution.yaml`;
}

/** Returns null for a file that names no challenge, such as a handwritten one. */
export function findChallengeId(text: string): string | null {
  return new RegExp(`^${challengeMark}([\\w-]+)`).exec(text)?.[1] ?? null;
}

/** Writes every editable part, changed or not, so that the student can continue in any editor. */
export function formatFixSolution(challengeId: string, parts: readonly ChallengePart[], texts: PartTexts): string {
  const lines = [challengeMark + challengeId];
  for (const kind of ['schema', 'code'] as const) {
    const editableParts = parts.filter((part) => part.kind === kind && part.solution !== null);
    if (editableParts.length > 0) lines.push(`${kind}:`);
    for (const part of editableParts) lines.push(`  ${part.of}: ${formatBlock(texts[part.id] ?? part.start)}`);
  }
  return `${lines.join('\n')}\n`;
}

export function formatBreakSolution(challengeId: string, moves: readonly Pick<FaultEdit, 'at' | 'fault'>[]): string {
  const lines = [challengeMark + challengeId, moves.length === 0 ? 'moves: []' : 'moves:'];
  for (const { at, fault } of moves) {
    const occurrence = at.nth === 1 ? '' : `, occurrence: ${at.nth}`;
    lines.push(`  - { step: ${at.step}, operation: ${at.operation}${occurrence}, fault: ${fault} }`);
  }
  return `${lines.join('\n')}\n`;
}

export function formatScheduleSolution(challengeId: string, schedule: readonly string[]): string {
  const turns = schedule.map((process) => `  - ${process}\n`).join('');
  return `${challengeMark}${challengeId}\nschedule:${turns ? '' : ' []'}\n${turns}`;
}

function formatBlock(text: string): string {
  // An empty value would mean the starter code.
  if (text.trim() === '') return '" "';
  const hasControlCharacters = /[^\P{Cc}\n\t]/u.test(text);
  if (hasControlCharacters) return JSON.stringify(text);
  // Without the number, YAML takes the block's indentation from its first line.
  const header = /^\s/.test(text) ? '|2' : '|';
  const lines = text.trimEnd().split('\n');
  return [header, ...lines.map((line) => (line === '' ? '' : `    ${line}`))].join('\n');
}
