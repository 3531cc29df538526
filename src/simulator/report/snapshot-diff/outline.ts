// Splits a snapshot into branches and steps. The stored side of a diff exists only as text.

import { storedWords } from '../../stored/words/en.ts';

export interface StepOutline {
  readonly number: number;
  /** The heading without the number. */
  readonly heading: string;
  /** All lines, including the question before the heading. */
  readonly lines: string[];
}

export interface BranchOutline {
  readonly number: number;
  /** Null in a scenario without branches. */
  readonly title: string | null;
  readonly steps: StepOutline[];
  readonly end: string[];
}

export interface SnapshotOutline {
  readonly header: readonly string[];
  readonly branches: readonly BranchOutline[];
  readonly verdict: readonly string[];
}

const branchHeading = /^branch \d+ of \d+: ?(.*)/;

export function outlineSnapshot(lines: readonly string[]): SnapshotOutline {
  const [header = [], ...paragraphs] = splitParagraphs(lines);
  const branches: BranchOutline[] = [];
  const verdict: string[] = [];
  const addBranch = (title: string | null): BranchOutline => {
    const branch = { number: branches.length + 1, title, steps: [], end: [] };
    branches.push(branch);
    return branch;
  };
  const currentBranch = () => branches.at(-1) ?? addBranch(null);
  let section = header;
  let question: string[] = [];
  for (const [index, paragraph] of paragraphs.entries()) {
    const [firstLine = ''] = paragraph;
    const [, title] = branchHeading.exec(firstLine) ?? [];
    const isQuestion = firstLine.startsWith(`   ${storedWords.question('')}`);
    if (isQuestion && isStep(paragraphs[index + 1])) {
      question = [...paragraph, ''];
      continue;
    }
    if (title !== undefined) {
      section = addBranch(title).end;
      paragraph.shift();
    } else if (isStep(paragraph)) {
      const { steps } = currentBranch();
      section = question.splice(0);
      const expectedNumber = (steps.at(-1)?.number ?? 0) + 1;
      steps.push({ ...parseHeading(firstLine, expectedNumber), lines: section });
    } else if (firstLine === storedWords.end) section = currentBranch().end;
    else if (firstLine.startsWith(' ')) section.push('');
    else section = verdict;
    for (const line of paragraph) section.push(line);
  }
  return { header, branches, verdict };
}

/** A step's first line in a snapshot. */
export function headingLine({ number, heading }: Omit<StepOutline, 'lines'>): string {
  return String(number).padEnd(3) + heading;
}

function isStep(paragraph: readonly string[] | undefined): boolean {
  return /^\d/.test(paragraph?.[0] ?? '');
}

/** From step 100 on, no space follows the number, and a heading such as "5s later" starts with a digit. */
function parseHeading(line: string, expected: number): Omit<StepOutline, 'lines'> {
  const prefix = headingLine({ number: expected, heading: '' });
  if (line.startsWith(prefix)) return { number: expected, heading: line.slice(prefix.length) };
  return { number: Number.parseInt(line, 10), heading: line.replace(/^\d+ */, '') };
}

function splitParagraphs(lines: readonly string[]): string[][] {
  const paragraphs: string[][] = [[]];
  for (const line of lines) {
    if (line === '') paragraphs.push([]);
    else paragraphs.at(-1)?.push(line);
  }
  return paragraphs.filter(({ length }) => length > 0);
}
