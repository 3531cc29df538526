// Formats bugs for the terminal.

import { padEnd, widthOf, wrap, wrapValue } from '../../../common/text/layout.js';
import { visible } from '../../../common/text/visible.js';
import type { CleanRun } from '../../../verify/result.js';
import { type BugFact, entryOf } from './bug-entry.js';
import type { FoundBug } from './bugs.js';
import { styleOf } from './outcome.js';
import type { View } from './view.js';

/** The few facts that are shown for an entry that is not a failure. */
const briefly: Partial<Record<FoundBug['weight'], readonly BugFact['key'][]>> = {
  warning: ['difference', 'database', 'cure', 'lesson', 'shownBy', 'replay', 'harmless', 'meant', 'accept'],
  known: ['shownBy'],
};

/** The failures come last, so that they stay on the screen. */
export function bugParagraphs(bugs: readonly FoundBug[], clean: CleanRun, view: View): string[][] {
  const { words } = view;
  const failures = bugs.filter(({ weight }) => weight === 'failed');
  const inOrder = [...(['known', 'warning', 'inconclusive'] as const), 'failed'].flatMap((weight) =>
    bugs.filter((bug) => bug.weight === weight),
  );
  return inOrder.map((bug) => {
    const { name, sentence, facts } = entryOf(bug, clean, view);
    const { sign, colour } = styleOf(bug.weight, view);
    const heading = {
      failed: words.bug.numbered(failures.indexOf(bug) + 1, failures.length, name),
      inconclusive: words.bug.suspected(name),
      known: words.bug.known(name),
      warning: name,
    }[bug.weight];
    const told = facts.filter(({ key }) => briefly[bug.weight]?.includes(key) ?? true);
    return [...view.item(`${sign} ${heading}`, 0).map(colour), ...view.prose(sentence), ...factLines(told, view)];
  });
}

/** Formats the facts in two columns: label and text. */
export function factLines(facts: readonly BugFact[], { words, paint, columns }: View): string[] {
  const { labels } = words.bug;
  const width = Math.max(0, ...facts.map(({ key }) => widthOf(labels[key])), widthOf(labels.difference));
  const room = columns - width - 4;
  return facts.flatMap(({ key, form, lines }) => {
    const rows = lines.map(visible).flatMap((line) => {
      if (form === 'code') return paint.code(line);
      return form === 'prose' ? wrap(line, room) : wrapValue(line, room);
    });
    return rows.map((row, at) => `  ${paint.quiet(padEnd(at === 0 ? labels[key] : '', width))}  ${row}`.trimEnd());
  });
}
