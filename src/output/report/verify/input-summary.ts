// Summarizes what each input did, so that a developer notices work that the baseline itself lacks.

import { groupBy } from '../../../verify/compare/groups.js';
import type { InputEffects } from '../../../verify/model/input-effects.js';
import { inputKindKey } from '../../../verify/model/inputs.js';
import { inputContent } from './phrases.js';
import type { ReportedVerification } from './verdict.js';
import type { ReportView } from './view.js';

/** Similar inputs with the same effects. */
interface InputGroup {
  readonly indexes: readonly number[];
  readonly hasEvents: boolean;
  readonly text: string;
}

const displayLimits = { groups: 6, tables: 3, names: 3, ranges: 4 };

/** Returns an empty list if the baseline did not finish. */
export function findInputEffects({ baselineSummary, stoppedBy }: ReportedVerification): readonly InputEffects[] {
  const error = stoppedBy === 'interrupt' ? null : stoppedBy?.setupError;
  return error?.kind === 'unmet-expectations' ? error.effects : (baselineSummary?.effects ?? []);
}

export function inputSummaryLines(effects: readonly InputEffects[], view: ReportView): string[] {
  if (effects.length === 0) return [];
  const words = view.words.effects;
  const groups = groupInputs(effects, view);
  // A missing event is what the reader should notice, so those inputs are the last to be cut.
  const byInterest = groups.toSorted((one, other) => Number(one.hasEvents) - Number(other.hasEvents));
  const hidden = view.subject.isVerbose ? [] : byInterest.slice(displayLimits.groups);
  return [
    '',
    ...view.prose(words.heading, 0),
    ...groups.filter((group) => !hidden.includes(group)).flatMap(({ text }) => view.item(text)),
    ...(hidden.length > 0 ? view.prose(words.moreInputs(hidden.flatMap(({ indexes }) => indexes).length)) : []),
  ];
}

export function groupInputs(effects: readonly InputEffects[], view: ReportView): InputGroup[] {
  const inputs = effects.map((inputEffects, index) => ({
    index,
    hasEvents: inputEffects.events.length > 0,
    did: effectsText(inputEffects, view),
  }));
  const groups = groupBy(inputs, ({ index, did }) => `${inputKindKey(view.service.input[index])} ${did}`);
  return [...groups.values()].flatMap(([first, ...others]) => {
    if (!first) return [];
    const indexes = [first, ...others].map(({ index }) => index);
    const [name = '', otherName] = new Set(indexes.map((index) => inputContent(index, view, false)));
    const listed = otherName ? `${name}, …` : name;
    const label = others.length > 0 ? view.words.effects.each(listed) : name;
    return { indexes, hasEvents: first.hasEvents, text: `${rangesText(indexes, view)}. ${label}: ${first.did}` };
  });
}

/** Formats ascending indexes as input numbers, such as `1, 3–50`. */
function rangesText(indexes: readonly number[], view: ReportView): string {
  const starts = indexes.filter((index, at) => indexes[at - 1] !== index - 1);
  const ends = indexes.filter((index, at) => indexes[at + 1] !== index + 1);
  const ranges = starts
    .slice(0, displayLimits.ranges)
    .map((start, at) => [...new Set([start + 1, (ends[at] ?? start) + 1])].join('–'));
  const firstHidden = starts[displayLimits.ranges];
  const rest = firstHidden === undefined ? '' : ` ${view.words.more(indexes.length - indexes.indexOf(firstHidden))}`;
  return ranges.join(', ') + rest;
}

function effectsText({ rows, events, calls }: InputEffects, view: ReportView): string {
  const words = view.words.effects;
  const { isVerbose } = view.subject;
  const total = (items: readonly { count: number }[]) => items.reduce((sum, { count }) => sum + count, 0);
  const limited = (texts: string[]) => (isVerbose ? texts : view.truncateList(texts, displayLimits.names));
  const shown = isVerbose ? rows : rows.slice(0, displayLimits.tables);
  return [
    ...shown.map(({ count, change, table }) => words.rows(count, change, table)),
    ...(rows.length > shown.length ? [words.otherRows(total(rows) - total(shown))] : []),
    ...(rows.length === 0 && view.service.postgres.connects !== 'never' ? [words.noRows] : []),
    ...limited(calls.map(({ count, stub }) => words.calls(count, stub))),
    ...(events.length > 0 ? limited(events.map(({ count, topic }) => words.events(count, topic))) : [words.noEvent]),
  ].join(', ');
}
