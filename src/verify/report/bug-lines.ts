// Formats bugs for the terminal.

import { padEnd, widthOf, wrap, wrapValue } from '../../common/text/layout.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { BaselineSummary } from '../model/result.ts';
import type { FoundBug } from '../verdict/bugs.ts';
import { type BugFact, buildBugEntry } from './bug-entry.ts';
import { severityStyle } from './outcome.ts';
import type { ReportView } from './view.ts';

/** The few facts that are shown for an entry that is not a failure. */
const briefFactKeys: Partial<Record<FoundBug['severity'], readonly BugFact['key'][]>> = {
  warning: [
    'difference',
    'origin',
    'fix',
    'addToInput',
    'lesson',
    'shownBy',
    'replay',
    'ifHarmless',
    'ifIntended',
    'accept',
  ],
  known: ['shownBy'],
};

/** Renders a paragraph per bug. Failures are printed last, so that they stay on the screen. */
export function bugParagraphs(
  bugs: readonly FoundBug[],
  baselineSummary: BaselineSummary,
  view: ReportView,
): string[][] {
  const { words } = view;
  const failures = bugs.filter(({ severity }) => severity === 'failed');
  const orderedBugs = ['known', 'warning', 'inconclusive', 'failed'].flatMap((severity) =>
    bugs.filter((bug) => bug.severity === severity),
  );
  return orderedBugs.map((bug) => {
    const { name, sentence, facts } = buildBugEntry(bug, baselineSummary, view);
    const { sign, color } = severityStyle(bug.severity, view);
    const heading = {
      failed: words.bug.numbered(failures.indexOf(bug) + 1, failures.length, name),
      inconclusive: words.bug.suspected(name),
      known: words.bug.known(name),
      warning: name,
    }[bug.severity];
    const shownKeys = briefFactKeys[bug.severity];
    const showsLog = bug.representative.outcome.kind === 'policy';
    const shownFacts = facts.filter(({ key }) => !shownKeys || shownKeys.includes(key) || (showsLog && key === 'log'));
    return [...view.item(`${sign} ${heading}`, 0).map(color), ...view.prose(sentence), ...factLines(shownFacts, view)];
  });
}

/** Formats the facts in two columns: label and text. */
export function factLines(facts: readonly BugFact[], { words, paint, columns }: ReportView): string[] {
  const { labels } = words.bug;
  const labelWidth = Math.max(0, ...facts.map(({ key }) => widthOf(labels[key])), widthOf(labels.difference));
  const indentAndGap = 4;
  const textWidth = columns - labelWidth - indentAndGap;
  return facts.flatMap(({ key, form, lines }) => {
    const rows = lines.map(escapeControlChars).flatMap((line) => {
      if (form === 'code') return paint.code(line);
      return form === 'prose' ? wrap(line, textWidth) : wrapValue(line, textWidth);
    });
    return rows.map((row, index) => {
      const label = padEnd(index === 0 ? labels[key] : '', labelWidth);
      return `  ${paint.quiet(label)}  ${row}`.trimEnd();
    });
  });
}
