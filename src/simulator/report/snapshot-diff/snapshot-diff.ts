import type { Pair } from '../../../common/base/align.ts';
import { limits } from '../../../common/base/limits.ts';
import type { Wording } from '../../messages/wordings.ts';
import { lineDifference } from '../../stored/problems/line-difference.ts';
import { type BranchOutline, headingLine, outlineSnapshot, type StepOutline } from './outline.ts';
import { pairBranches, pairSteps } from './pairing.ts';

interface Hunk {
  /** The branches that have this change. Empty outside of a branch. */
  readonly branches: BranchOutline[];
  readonly place: string;
  readonly lines: readonly string[];
}

/** The new number of each stored step that is still there. */
type StepNumbers = ReadonlyMap<number, number>;

/**
 * Compares two snapshots step by step. Each hunk starts with a label between `@@` marks, and a step whose number merely
 * moved has no hunk. Lines beyond `maxLines` are only counted.
 */
export function snapshotDiff(
  storedLines: readonly string[],
  actualLines: readonly string[],
  wording: Wording,
  maxLines: number,
): string[] {
  const { diff } = wording.suite;
  const stored = outlineSnapshot(storedLines);
  const actual = outlineSnapshot(actualLines);
  const hunks = [
    { branches: [], place: diff.header, lines: diffLines(stored.header, actual.header, wording) },
    ...mergeRepeated(pairBranches(stored.branches, actual.branches).flatMap((pair) => branchHunks(pair, wording))),
    { branches: [], place: diff.verdict, lines: diffLines(stored.verdict, actual.verdict, wording) },
  ].filter(({ lines }) => lines.length > 0);
  // A file that was edited by hand may differ only in its numbers or empty lines.
  const lines =
    hunks.length > 0
      ? hunks.flatMap((hunk) => [labelHunk(hunk, wording), ...hunk.lines])
      : diffLines(storedLines, actualLines, wording);
  if (lines.length <= maxLines) return lines;
  const wouldEndWithLabel = isHunkLabel(lines[maxLines - 1] ?? '');
  const shownCount = wouldEndWithLabel ? maxLines - 1 : maxLines;
  return [...lines.slice(0, shownCount), diff.truncated(lines.length - shownCount)];
}

export function isHunkLabel(line: string): boolean {
  return line.startsWith('@@ ');
}

function labelHunk({ branches, place }: Hunk, { suite: { diff } }: Wording): string {
  const [first] = branches;
  if (!first || first.title === null) return `@@ ${place} @@`;
  const numbers = branches.map(({ number }) => number).join(', ');
  return `@@ ${branches.length > 1 ? diff.branches(numbers) : diff.branch(first.number, first.title)} · ${place} @@`;
}

function branchHunks({ left: stored, right: actual }: Pair<BranchOutline>, wording: Wording): Hunk[] {
  const { diff } = wording.suite;
  const branch = actual ?? stored;
  if (!branch) return [];
  const toHunk = (place: string, lines: readonly string[]) => ({ branches: [branch], place, lines });
  if (!stored) return [toHunk(diff.addedBranch, diffLines([], branchLines(branch), wording))];
  if (!actual) return [toHunk(diff.removedBranch, diffLines(branchLines(branch), [], wording))];
  const pairs = pairSteps(stored.steps, actual.steps);
  const numbers = new Map(pairs.flatMap(({ left, right }) => (left && right ? [[left.number, right.number]] : [])));
  const titleLines = ({ title }: BranchOutline) => (title === null ? [] : [title]);
  return [
    toHunk(diff.title, diffLines(titleLines(stored), titleLines(actual), wording)),
    ...pairs.map((pair) => toHunk(describeStep(pair, wording), diffStep(pair, numbers, wording))),
    toHunk(diff.end, diffLines(renumber(stored.end, actual.end, numbers), actual.end, wording)),
  ].filter(({ lines }) => lines.length > 0);
}

function branchLines({ steps, end }: BranchOutline): string[] {
  return [...steps.flatMap(({ lines }) => [...lines, '']), ...end];
}

function describeStep({ left, right }: Pair<StepOutline>, { suite: { diff } }: Wording): string {
  if (!right) return diff.removedStep(left?.number ?? 0);
  if (!left) return diff.addedStep(right.number);
  return left.number === right.number ? diff.step(right.number) : diff.movedStep(right.number, left.number);
}

function diffStep({ left, right }: Pair<StepOutline>, numbers: StepNumbers, wording: Wording): string[] {
  if (!left || !right) return diffLines(left?.lines ?? [], right?.lines ?? [], wording);
  const storedHeading = headingLine(left);
  const heading = headingLine(right);
  const stored = left.lines.map((line) => (line === storedHeading && left.heading === right.heading ? heading : line));
  const lines = diffLines(renumber(stored, right.lines, numbers), right.lines, wording);
  if (lines.length === 0 || lines.some((line) => withoutDiffSign(line) === heading)) return lines;
  // The heading says what the step does, so it is shown even if the change is far from it.
  return [`  ${heading}`, ...lines];
}

function withoutDiffSign(line: string): string {
  return line.slice('+ '.length);
}

/** The number in "(step 4)" at the end of a line, or in "step 4: " at its start. */
const stepReference = /(?<=\(step )\d+(?=\)$)|(?<=^ {5}step )\d+(?=: )/;

/** Gives a stored line the new number of the step that it refers to, if this run printed exactly that. */
function renumber(stored: readonly string[], actual: readonly string[], numbers: StepNumbers): string[] {
  const actualLines = new Set(actual);
  return stored.map((line) => {
    const renumberedLine = line.replace(stepReference, (number) => String(numbers.get(Number(number)) ?? number));
    return actualLines.has(renumberedLine) ? renumberedLine : line;
  });
}

/** Returns no lines if both sides are equal. */
function diffLines(stored: readonly string[], actual: readonly string[], wording: Wording): string[] {
  if (stored.length === actual.length && stored.every((line, index) => line === actual[index])) return [];
  return lineDifference(stored, actual, wording, { ...limits.report, differences: Infinity });
}

/** A change in the steps that all branches share is shown once. */
function mergeRepeated(hunks: readonly Hunk[]): Hunk[] {
  const merged = new Map<string, Hunk>();
  for (const hunk of hunks) {
    const key = [hunk.place, ...hunk.lines].join('\n');
    const earlier = merged.get(key);
    if (earlier) earlier.branches.push(...hunk.branches);
    else merged.set(key, hunk);
  }
  return [...merged.values()];
}
