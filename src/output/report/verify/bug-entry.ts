// The content of one bug's report entry, shared by the text and HTML reports. The text is not escaped yet.

import type { Difference, Item } from '../../../verify/compare/difference.js';
import type { UntestedOutcome } from '../../../verify/model/evidence.js';
import { policyLine } from '../../../verify/model/policy.js';
import type { BaselineSummary, Finding, ScheduleResult } from '../../../verify/model/result.js';
import { faultedInput, isOverlapFeed, replayId } from '../../../verify/model/schedule.js';
import { referencedTables } from '../../../verify/model/statement.js';
import { toKnownBug } from '../../../verify/verdict/known.js';
import { isUntested, type OutcomeName } from '../../../verify/verdict/severity.js';
import { impactName, scheduleFinding } from '../../../verify/verdict/symptoms.js';
import { type FoundBug, wouldFail } from './bugs.js';
import { listLine } from './config-suggestion.js';
import { differenceText } from './differences.js';
import { lessonByFix } from './fix-lessons.js';
import { presentationOf } from './kinds.js';
import { knownText } from './known.js';
import { findDifferenceOrigin } from './origin.js';
import { explainDiagnosis, reproductionText } from './outcome.js';
import { scheduleText, splitAtFault } from './phrases.js';
import { briefTimeline } from './timeline-summary.js';
import { ellipsize, type ReportView } from './view.js';

export interface BugEntry {
  /** The bug's title, such as "Duplicated in accounts". */
  readonly name: string;
  readonly sentence: string;
  readonly facts: readonly BugFact[];
}

export interface BugFact {
  readonly key: keyof ReportView['words']['bug']['labels'];
  /** `prose` is word-wrapped, `data` is text from the service, and `code` is meant to be copied. */
  readonly form: 'prose' | 'data' | 'code';
  readonly lines: readonly string[];
}

/** The outcomes that get an entry. A new outcome is included unless it is listed here. */
type BugOutcome = Exclude<
  OutcomeName,
  UntestedOutcome['kind'] | 'same' | 'kept' | 'question' | 'suspected' | 'undecided' | 'not-fired' | 'out-of-time'
>;

/** Whether an outcome concerns a specific table, topic or stub, rather than the whole service. */
const isPlaceSpecific: Readonly<Record<BugOutcome, boolean>> = {
  lost: true,
  doubled: true,
  'half-done': true,
  different: true,
  reordered: true,
  stuck: false,
  parked: false,
  interleaved: false,
  blocked: false,
  dropped: false,
  'head-of-line': false,
  'long-session': false,
  'stops-on-fetch-error': false,
  'stops-after-retention': false,
  'needs-restart': false,
  'not-confirmed': false,
};

const displayLimits = { places: 4, ids: 14, statement: 200, body: 80, log: 200, lastLines: 3 };

export function buildBugEntry(bug: FoundBug, baselineSummary: BaselineSummary, view: ReportView): BugEntry {
  const { representative, fix } = bug;
  const { words, subject } = view;
  const { schedule, timeline, outcome } = representative;
  const finding = scheduleFinding(representative);
  const origin = finding && findDifferenceOrigin(finding, baselineSummary, view.service);
  const differences = finding ? rankDifferences(finding, baselineSummary, view) : [];
  const [place] = differences.map((difference) => difference.place.name);
  const impact = impactName(representative) as BugOutcome;
  const reordersInputs = finding?.diagnosis.name === 'reordered' && finding.diagnosis.isInputOrder;
  const harm = reordersInputs ? words.bug.inputsReordered : words.bug.harms[impact];
  const when = scheduleText(schedule, view, timeline);
  const fact = (key: BugFact['key'], form: BugFact['form'], lines: readonly (string | null | undefined)[]) => {
    const texts = lines.filter((line) => typeof line === 'string');
    return texts.length > 0 ? [{ key, form, lines: texts }] : [];
  };
  const warning = outcome.kind === 'policy' ? outcome.warning : null;
  const ids = bug.shown.map((result) => result.schedule.id);
  return {
    name:
      place === undefined || !isPlaceSpecific[impact]
        ? words.names[impact]
        : words.bug.name(words.names[impact], place),
    sentence: [
      words.bug.sentence(harm, when, isOverlapFeed(schedule.feed) || schedule.feed.way === 'stress'),
      outcomeRemark(representative, view),
      reproductionText(schedule, view),
    ]
      .filter(Boolean)
      .join(' '),
    facts: [
      ...fact('difference', 'data', differenceTexts(differences, view)),
      ...fact('database', 'prose', [origin && words.bug.beginsIn(origin.database)]),
      ...fact('story', 'prose', [finding && briefTimeline(representative, finding.input, view)]),
      ...collectEvidence(representative, baselineSummary, view),
      ...fact('fix', 'prose', [warning ? words.policies.fixes[warning.name] : fix && words.fixes[fix]]),
      ...fact('lesson', 'code', [fix && subject.lessonCommand(lessonByFix[fix])]),
      ...fact('shownBy', 'prose', [view.truncateList(ids, displayLimits.ids).join(', ')]),
      ...fact('replay', 'code', [subject.verifyCommand(subject.invocation, replayId(schedule))]),
      ...fact('harmless', 'code', [finding?.mayIgnore.length ? listLine('ignore', finding.mayIgnore, view) : null]),
      ...fact('meant', 'code', [
        outcome.kind === 'poison' ? `on-poison: ${outcome.poisonHandling.name}` : warning && policyLine(warning),
      ]),
      ...fact('accept', 'code', [suggestKnownEntry(bug, view)]),
    ],
  };
}

/** Returns the statement or request that the fault hit, with the service's response and log lines. */
export function collectEvidence(result: ScheduleResult, baselineSummary: BaselineSummary, view: ReportView): BugFact[] {
  const finding = scheduleFinding(result);
  if (!finding) return [];
  const statement = findRelevantStatement(result, finding, baselineSummary, view);
  const isStuck = finding.diagnosis.name === 'stuck' && finding.newLogLines.length === 0;
  const log = isStuck ? finding.log.slice(-displayLimits.lastLines) : finding.newLogLines;
  const facts: BugFact[] = [
    { key: 'sql', form: 'data', lines: statement === undefined ? [] : [ellipsize(statement, displayLimits.statement)] },
    { key: 'request', form: 'data', lines: requestTexts(result, finding, baselineSummary, view) },
    { key: 'log', form: 'data', lines: log.map((line) => ellipsize(line.replaceAll('\t', ' '), displayLimits.log)) },
  ];
  return facts.filter(({ lines }) => lines.length > 0);
}

/** Returns an additional explanation if the bug's name and sentence are not enough. */
function outcomeRemark(result: ScheduleResult, view: ReportView): string | null {
  const { outcome } = result;
  if (outcome.kind === 'policy') return view.words.policies.observed(outcome.warning);
  if (outcome.kind === 'finding')
    return outcome.finding.diagnosis.name === 'half-done' && !outcome.finding.unreclaimed
      ? null
      : explainDiagnosis(outcome.finding, view);
  return outcome.kind === 'same' || outcome.kind === 'poison' || isUntested(outcome)
    ? null
    : view.words.warnings[outcome.kind];
}

/** The `known` line that would accept the bug. A warning gets one only if warnings fail the run. */
function suggestKnownEntry({ severity, shown }: FoundBug, { subject }: ReportView): string | null {
  const schedules = severity === 'failed' ? shown.filter(wouldFail) : shown;
  const known = severity === 'failed' || (severity === 'warning' && subject.isStrict) ? toKnownBug(schedules) : null;
  return known && `- ${knownText(known)}`;
}

/** Sorts the differences by relevance, starting with those in the database where they originate. */
function rankDifferences(finding: Finding, baselineSummary: BaselineSummary, { service }: ReportView): Difference[] {
  const earliest = findDifferenceOrigin(finding, baselineSummary, service)?.differences ?? [];
  return [...new Set([earliest, finding.differences].flatMap((subset) => sortByRelevance(subset, baselineSummary)))];
}

/**
 * Sorts the most informative differences first: changed amounts, other changed values, business rows, events and calls,
 * and finally inbox and outbox rows.
 */
function sortByRelevance(differences: readonly Difference[], { inboxes, outboxes }: BaselineSummary): Difference[] {
  const rankOf = (difference: Difference) => {
    if ([...inboxes, ...outboxes].includes(difference.place.name)) return 5;
    if (difference.kind !== 'changed') return difference.place.kind === 'table' ? 2 : 3;
    const values = difference.fields.flatMap(({ found }) => (isOpaque(found) ? [] : [found]));
    if (values.length === 0) return 4;
    return values.some((value) => value !== null && !Number.isNaN(Number(value))) ? 0 : 1;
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

function differenceTexts([first, ...rest]: readonly Difference[], view: ReportView): string[] {
  if (!first) return [];
  const others = [...new Set(rest.map(({ place }) => place.name))].filter((name) => name !== first.place.name);
  const also =
    others.length > 0 ? [view.words.bug.also(view.truncateList(others, displayLimits.places).join(', '))] : [];
  return [differenceText(withoutOpaque(first), view), ...also];
}

/**
 * Picks the statement to show. For duplicated work, it is the write that ran twice. Otherwise it is the statement that
 * failed, or else a write in the faulted COMMIT or to the differing table.
 */
function findRelevantStatement(
  { schedule }: ScheduleResult,
  finding: Finding,
  baselineSummary: BaselineSummary,
  view: ReportView,
): string | undefined {
  const differences = rankDifferences(finding, baselineSummary, view);
  const [fault] = schedule.faults;
  if (presentationOf(schedule).blamesNoWrite) return undefined;
  const change = fault && 'site' in fault ? fault.site.change : null;
  const differing = differences.flatMap(({ place }) => (place.kind === 'table' ? place.name : []));
  const written = change?.kind === 'commit' ? change.writes.map(({ table }) => table) : differing;
  const writes = baselineSummary.inputs[fault ? faultedInput(fault) : finding.input]?.writes ?? [];
  const hasVerb = (shape: string, table: string) =>
    change?.kind !== 'commit' ||
    !written.includes(table) ||
    change.writes.some((write) => write.table === table && shape.toLowerCase().split(/\W/).includes(write.kind));
  const findWrite = (tables: readonly string[]) =>
    tables.flatMap((table) =>
      writes.filter((shape) => referencedTables(shape, [table]).length > 0 && hasVerb(shape, table)),
    )[0];
  const repeated = finding.diagnosis.name === 'doubled' ? findWrite(differing) : undefined;
  const failed = fault && 'shape' in fault ? fault.shape : null;
  return repeated ?? failed ?? findWrite([...differing.filter((table) => written.includes(table)), ...written]);
}

function requestTexts(
  { schedule, timeline }: ScheduleResult,
  finding: Finding,
  baselineSummary: BaselineSummary,
  view: ReportView,
): string[] {
  if (schedule.feed.way === 'stress') return [];
  const { input: index, before, after } = splitAtFault(schedule, timeline, finding.input);
  const input = view.service.input[index];
  if (!input || input.kind === 'send') return [];
  const responsesIn = (subset: typeof after) =>
    subset.flatMap((event) => (event.kind === 'response' && event.index === index ? event : []));
  const response = responsesIn(after)[0] ?? responsesIn(before).at(-1);
  const parts = input.kind === 'run' ? [input.run.replace(/\s+/g, ' ')] : [input.method, input.path, input.body ?? ''];
  const request = parts
    .map((part) => ellipsize(part, displayLimits.body))
    .join(' ')
    .trim();
  if (!response) return [request];
  const baselineStatus = baselineSummary.inputs[index]?.status ?? null;
  const body = ellipsize(response.body.replace(/\s+/g, ' ').trim(), displayLimits.body);
  if (response.isCommand) return [request, view.words.bug.exit(response.status, body)];
  return [
    request,
    view.words.bug.answer(response.status, body, baselineStatus === response.status ? null : baselineStatus),
  ];
}
