import { renderTextTable } from '../../../common/text/table.ts';
import { escapeControlChars } from '../../../common/text/visible.ts';
import type { Run } from '../../engine/run.ts';
import type { BranchSpec, Scenario } from '../../scenario/scenario.ts';
import type { Formatter } from '../formatter.ts';
import { finalStateDifferences } from './final-states.ts';

/** Table cells do not wrap at this space. */
const noBreakSpace = '\u00a0';

/** A fact may wrap only before `=` or `(`. */
const unbreakableSpace = / (?![=(])/g;
const finalStateColumn = 2;

/** Returns the branch's 1-based number. */
export function branchNumber({ branches }: Scenario, { name }: BranchSpec): number {
  return branches.findIndex((branch) => branch.name === name) + 1;
}

export function branchTitle({ title, name }: BranchSpec, { language }: Formatter): string {
  return title?.[language] ?? name ?? '';
}

export function branchHeading(scenario: Scenario, branch: BranchSpec, format: Formatter): string[] {
  const text = format.wording.branch(
    branchTitle(branch, format),
    branchNumber(scenario, branch),
    scenario.branches.length,
  );
  return format.prose(text, 0).map(format.paint.heading);
}

/**
 * Renders a row for each branch: its title, how its final state differs, and the invariants that it violates. A branch
 * that the engine rejected has no run.
 */
export function branchTable(
  scenario: Scenario,
  runs: readonly Run[],
  format: Formatter,
  isExperiment = false,
): string[] {
  const { words, paint, columns } = format;
  const differencesByRun = finalStateDifferences(scenario, runs, format);
  const rows = scenario.branches.map((branch, index) => {
    const numberAndTitle = [String(index + 1), escapeControlChars(branchTitle(branch, format))];
    const runIndex = runs.findIndex((candidate) => candidate.branch.name === branch.name);
    const run = runs[runIndex];
    if (!run) return { cells: [...numberAndTitle, '', words.branchVerdict.refused], paint: paint.bad };
    const facts = (differencesByRun[runIndex] ?? [])
      .map((fact) => escapeControlChars(fact).replace(unbreakableSpace, noBreakSpace))
      .join('\n');
    const verdict = isExperiment ? 'as-expected' : run.verdict;
    const cells = [...numberAndTitle, facts, verdictCell({ ...run, verdict }, format)];
    return verdict === 'as-expected' ? { cells } : { cells, paint: paint.bad };
  });
  const tableRows = [{ cells: ['', ...words.branchColumns], paint: paint.quiet }, ...rows];
  const shownRows =
    differencesByRun.flat().length > 0
      ? tableRows
      : tableRows.map((row) => ({ ...row, cells: row.cells.toSpliced(finalStateColumn, 1) }));
  return renderTextTable(shownRows, 1, columns).map((line) => line.replaceAll(noBreakSpace, ' '));
}

function verdictCell({ invariants, verdict }: Run, { words }: Formatter): string {
  const violated = invariants
    .filter((invariant) => invariant.verdict === 'violated')
    .map(({ name }) => `✗${noBreakSpace}${escapeControlChars(name)}`);
  const holdsText = invariants.some((invariant) => invariant.verdict === 'holds')
    ? `✓${noBreakSpace}${words.invariantsHold}`
    : '';
  const lines = [violated.join('\n') || holdsText, verdict === 'as-expected' ? '' : words.branchVerdict[verdict]];
  return lines.filter(Boolean).join('\n') || '-';
}
