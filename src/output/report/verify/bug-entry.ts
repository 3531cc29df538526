// The content of one bug's report entry, shared by the text and HTML reports. The text is not escaped yet.

import type { Difference, Item } from '../../../verify/judge/difference.js';
import type { CleanRun, Finding, Played } from '../../../verify/result.js';
import { inputOf, overlaps } from '../../../verify/schedule.js';
import { tablesNamed } from '../../../verify/statement.js';
import { listLine } from './addition.js';
import { shortStoryOf } from './aftermath.js';
import type { FoundBug } from './bugs.js';
import { lessonByCure } from './cure-lessons.js';
import { differenceText } from './differences.js';
import { knownOf, knownText } from './known.js';
import { originOf } from './origin.js';
import { meaningOf } from './outcome.js';
import { aroundFault, scheduleText } from './phrases.js';
import { findingIn, harmOf } from './symptoms.js';
import { cut, type View } from './view.js';

export interface BugEntry {
  /** The bug's title, such as "Duplicated in accounts". */
  readonly name: string;
  readonly sentence: string;
  readonly facts: readonly BugFact[];
}

export interface BugFact {
  readonly key: keyof View['words']['bug']['labels'];
  /** `prose` is word-wrapped, `data` is text from the service, and `code` is meant to be copied. */
  readonly form: 'prose' | 'data' | 'code';
  readonly lines: readonly string[];
}

/** These outcomes are about one place. The others are about the service as a whole. */
const harmsOfPlace = ['lost', 'doubled', 'half-done', 'different', 'reordered'];
const shown = { places: 4, ids: 14, statement: 200, body: 80, log: 200, lastLines: 3 };

export function entryOf(bug: FoundBug, clean: CleanRun, view: View): BugEntry {
  const { clearest, cure } = bug;
  const { words, subject } = view;
  const { schedule, happenings, outcome } = clearest;
  const finding = findingIn(clearest);
  const origin = finding && originOf(finding, clean, view.service);
  const differences = [
    ...new Set([origin?.differences, finding?.differences].flatMap((some) => clearestFirst(some ?? [], clean))),
  ];
  const [place] = differences.map((each) => each.place.name);
  const harm = harmOf(clearest) as keyof typeof words.bug.harms;
  const when = scheduleText(schedule, view, happenings);
  const fact = (key: BugFact['key'], form: BugFact['form'], lines: readonly (string | null | undefined)[]) => {
    const texts = lines.filter((line) => typeof line === 'string');
    return texts.length > 0 ? [{ key, form, lines: texts }] : [];
  };
  const ids = bug.shown.map((each) => each.schedule.id);
  return {
    name:
      place === undefined || !harmsOfPlace.includes(harm)
        ? words.names[harm]
        : words.bug.name(words.names[harm], place),
    sentence: [words.bug.sentence(words.bug.harms[harm], when, overlaps(schedule.feed)), remarkOf(clearest, view)]
      .filter(Boolean)
      .join(' '),
    facts: [
      ...fact('difference', 'data', differenceTexts(differences, view)),
      ...fact('database', 'prose', [origin && words.bug.beginsIn(origin.database)]),
      ...fact('story', 'prose', [finding && shortStoryOf(clearest, finding.input, view)]),
      ...evidenceOf(clearest, clean, view),
      ...fact('cure', 'prose', [cure && words.cures[cure]]),
      ...fact('lesson', 'code', [cure && subject.lessonCommand(lessonByCure[cure])]),
      ...fact('shownBy', 'prose', [view.few(ids, shown.ids).join(', ')]),
      ...fact('replay', 'code', [subject.verifyCommand(subject.given, schedule.id)]),
      ...fact('harmless', 'code', [finding?.mayIgnore.length ? listLine('ignore', finding.mayIgnore, view) : null]),
      ...fact('meant', 'code', [outcome.kind === 'poison' ? `on-poison: ${outcome.fate.name}` : null]),
      ...fact('accept', 'code', [offerOf(bug, view)]),
    ],
  };
}

/** Returns the statement or request that the fault hit, with the service's response and log lines. */
export function evidenceOf(played: Played, clean: CleanRun, view: View): BugFact[] {
  const finding = findingIn(played);
  if (!finding) return [];
  const statement = statementOf(played, finding, clean);
  const isStuck = finding.diagnosis.name === 'stuck' && finding.news.length === 0;
  const log = isStuck ? finding.log.slice(-shown.lastLines) : finding.news;
  const facts: BugFact[] = [
    { key: 'sql', form: 'data', lines: statement === undefined ? [] : [cut(statement, shown.statement)] },
    { key: 'request', form: 'data', lines: requestTexts(played, finding, clean, view) },
    { key: 'log', form: 'data', lines: log.map((line) => cut(line.replaceAll('\t', ' '), shown.log)) },
  ];
  return facts.filter(({ lines }) => lines.length > 0);
}

/** Returns an additional explanation if the bug's name and sentence are not enough. */
function remarkOf(played: Played, view: View): string | null {
  const { outcome } = played;
  if (outcome.kind === 'finding')
    return outcome.finding.diagnosis.name === 'half-done' ? null : meaningOf(outcome.finding, view);
  return outcome.kind === 'same' || outcome.kind === 'poison' ? null : view.words.warnings[outcome.kind];
}

/** The `known` line that would accept the bug. A warning gets one only if warnings fail the run. */
function offerOf({ weight, shown: schedules }: FoundBug, { subject }: View): string | null {
  const known = weight === 'failed' || (weight === 'warning' && subject.isStrict) ? knownOf(schedules) : null;
  return known && `- ${knownText(known)}`;
}

/**
 * Sorts the most informative differences first: changed amounts, other changed values, business rows, events and calls,
 * and finally inbox and outbox rows.
 */
function clearestFirst(differences: readonly Difference[], { inboxes, outboxes }: CleanRun): Difference[] {
  const rankOf = (each: Difference) => {
    if ([...inboxes, ...outboxes].includes(each.place.name)) return 5;
    if (each.kind !== 'changed') return each.place.kind === 'table' ? 2 : 3;
    const values = each.fields.flatMap(({ found }) => (isOpaque(found) ? [] : [found]));
    return values.length === 0 ? 4 : values.some((value) => value !== null && !Number.isNaN(Number(value))) ? 0 : 1;
  };
  return differences.toSorted((one, other) => rankOf(one) - rankOf(other));
}

const isOpaque = (value: string | null): boolean =>
  /^(?:[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$|\d{4}-\d\d-\d\d[ T]\d\d:)/i.test(value ?? '');

/** Drops UUIDs and times, which tell the reader nothing, unless nothing else would be left. */
function withoutOpaque(difference: Difference): Difference {
  const plain = (item: Item) => item.filter(([, value]) => value !== null && !isOpaque(value));
  const item = plain(difference.item);
  if (difference.kind !== 'changed') return item.length > 0 ? { ...difference, item } : difference;
  const fields = difference.fields.filter(({ found, expected }) => !isOpaque(found) || !isOpaque(expected));
  return { ...difference, item, fields: fields.length > 0 ? fields : difference.fields };
}

function differenceTexts([first, ...rest]: readonly Difference[], view: View): string[] {
  if (!first) return [];
  const others = [...new Set(rest.map(({ place }) => place.name))].filter((name) => name !== first.place.name);
  const also = others.length > 0 ? [view.words.bug.also(view.few(others, shown.places).join(', '))] : [];
  return [differenceText(withoutOpaque(first), view), ...also];
}

/**
 * Picks the statement to show: the one that failed, or else a write in the faulted COMMIT or to the differing table.
 */
function statementOf({ schedule }: Played, finding: Finding, clean: CleanRun): string | undefined {
  const [fault] = schedule.faults;
  if (fault && 'shape' in fault && fault.shape !== null) return fault.shape;
  const change = fault && 'site' in fault ? fault.site.change : null;
  const differing = clearestFirst(finding.differences, clean).flatMap(({ place }) =>
    place.kind === 'table' ? place.name : [],
  );
  const written = change?.kind === 'commit' ? change.writes.map(({ table }) => table) : differing;
  const writes = clean.inputs[fault ? inputOf(fault) : finding.input]?.writes ?? [];
  const tables = [...differing.filter((table) => written.includes(table)), ...written];
  const hasVerb = (shape: string, table: string) =>
    change?.kind !== 'commit' ||
    change.writes.some((write) => write.table === table && shape.toLowerCase().split(/\W/).includes(write.kind));
  return tables.flatMap((table) =>
    writes.filter((shape) => tablesNamed(shape, [table]).length > 0 && hasVerb(shape, table)),
  )[0];
}

function requestTexts({ schedule, happenings }: Played, finding: Finding, clean: CleanRun, view: View): string[] {
  const { input: index, before, after } = aroundFault(schedule, happenings, finding.input);
  const input = view.service.input[index];
  if (!input || input.kind === 'send') return [];
  const own = (some: typeof after) =>
    some.flatMap((each) => (each.kind === 'response' && each.index === index ? each : []));
  const response = own(after)[0] ?? own(before).at(-1);
  const parts = input.kind === 'run' ? [input.run.replace(/\s+/g, ' ')] : [input.method, input.path, input.body ?? ''];
  const request = parts
    .map((part) => cut(part, shown.body))
    .join(' ')
    .trim();
  if (!response) return [request];
  const usual = clean.inputs[index]?.status ?? null;
  const body = cut(response.body.replace(/\s+/g, ' ').trim(), shown.body);
  if (response.isCommand) return [request, view.words.bug.exit(response.status, body)];
  return [request, view.words.bug.answer(response.status, body, usual === response.status ? null : usual)];
}
