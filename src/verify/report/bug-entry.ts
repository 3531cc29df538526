// The content of one bug's report entry, shared by the text and HTML reports. The text is not escaped yet.

import type { Explanation } from '../causes/explain.ts';
import { findUncommittedSend } from '../causes/explain.ts';
import type { Difference } from '../compare/difference.ts';
import { ignoreEntriesFor } from '../compare/roles/comparison-rules.ts';
import { databaseCount } from '../model/database-names.ts';
import type { UntestedOutcome } from '../model/evidence.ts';
import { splitAtFault } from '../model/fault-timeline.ts';
import { identifiesInput } from '../model/inputs.ts';
import { policyLine } from '../model/policy.ts';
import type { BaselineSummary, Finding, ScheduleResult } from '../model/result.ts';
import { isOverlapWorkload, isRefusedSend, replayId } from '../model/schedule.ts';
import { type BugOrigin, findBugOrigin } from '../origin/bug-origin.ts';
import { findCarriedInputs } from '../origin/difference-inputs.ts';
import type { FoundBug } from '../verdict/bugs.ts';
import { isUntested, type OutcomeName, type Severity, scheduleSeverity, wouldFail } from '../verdict/severity.ts';
import { impactName, scheduleFinding } from '../verdict/symptoms.ts';
import { backoffText } from './backoff.ts';
import { type BuggyProcess, findBuggyProcesses, selectLogLines } from './bug-processes.ts';
import { findRelevantStatement, withConstants } from './bug-statement.ts';
import { listLine } from './config-suggestion.ts';
import { isOpaque, rankDifferences } from './difference-ranking.ts';
import { differenceText } from './differences.ts';
import { knownLines } from './known.ts';
import { shortenLogLine } from './log-line.ts';
import { explainDiagnosis, reproductionText } from './outcome.ts';
import { scheduleText, sideEffectText } from './phrases.ts';
import { suggestionText } from './suggestion.ts';
import { briefTimeline } from './timeline-summary.ts';
import { ellipsize, type ReportView } from './view.ts';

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
  | UntestedOutcome['kind']
  | 'same'
  | 'kept'
  | 'contained'
  | 'question'
  | 'suspected'
  | 'undecided'
  | 'not-fired'
  | 'out-of-time'
>;

/** Whether an outcome concerns a specific table, topic or stub, rather than the whole service. */
const isSinkSpecific: Readonly<Record<BugOutcome, boolean>> = {
  lost: true,
  duplicated: true,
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
  'skips-records': false,
  'stops-on-fetch-error': false,
  'stops-after-retention': false,
  'gives-up': false,
  'ignores-refusal': false,
  'drops-refused': false,
  'affects-others': false,
  'not-idempotent': false,
  overwritten: true,
  'needs-restart': false,
  'not-confirmed': false,
};

const displayLimits = { sinks: 4, ids: 14, statement: 200, body: 80, log: 200 };

export function buildBugEntry(bug: FoundBug, baselineSummary: BaselineSummary, view: ReportView): BugEntry {
  const { representative, explanation } = bug;
  const { words, subject } = view;
  const { schedule, timeline, outcome } = representative;
  const finding = scheduleFinding(representative);
  const origin = findBugOrigin(representative, baselineSummary, view.service);
  const differences = rankDifferences(representative, baselineSummary, view);
  const impact = impactName(representative) as BugOutcome;
  const faultDescription = scheduleText(schedule, view, timeline);
  const optionalFact = (key: BugFact['key'], form: BugFact['form'], lines: readonly (string | null | undefined)[]) => {
    const texts = lines.filter((line) => typeof line === 'string');
    return texts.length > 0 ? [{ key, form, lines: texts }] : [];
  };
  const warning = outcome.kind === 'policy' ? outcome.warning : null;
  const processes = findBuggyProcesses(representative, bug.reproductions, baselineSummary, view.service);
  const otherEntries = bug.sharesItemWith.map(
    (other) => `${entryName(other, baselineSummary, view)} (${other.schedule.id})`,
  );
  const hasConcurrentInputs = isOverlapWorkload(schedule.workload) || schedule.workload.way === 'stress';
  // The comparison lists only the missing rows, because the baseline has the call too.
  const uncommittedSend = impact === 'lost' ? findUncommittedSend(representative, baselineSummary, view.service) : null;
  const impactSentence = uncommittedSend ? words.bug.sentWithoutCommit : impactText(representative, impact, view);
  const sentences = [
    words.bug.sentence(impactSentence, faultDescription, hasConcurrentInputs),
    outcomeRemark(representative, view),
    finding?.skipped && words.policies.jump(finding.skipped),
    reproductionText(schedule, view),
    bug.reproductions.length > 1 && words.bug.oneOfSeveral(schedule.id),
    otherEntries.length > 0 && words.bug.sharesItem(otherEntries.join(', ')),
  ];
  const suggestion = explanation ? suggestionText(explanation, view) : warning && words.policies.fixes[warning.name];
  const ignoreEntries = findIgnoreEntries(representative, bug.reproductions);
  const ignoreLine = ignoreEntries.length > 0 ? listLine('ignore', ignoreEntries, view) : null;
  return {
    name: entryName(representative, baselineSummary, view),
    sentence: sentences.filter(Boolean).join(' '),
    facts: [
      ...optionalFact('difference', 'data', [
        ...differenceTexts(differences, view),
        uncommittedSend && words.bug.tookEffect(sideEffectText(uncommittedSend, view)),
      ]),
      ...optionalFact('origin', 'prose', describeOrigins(origin, processes, view)),
      ...optionalFact('story', 'prose', [finding && briefTimeline(representative, finding.input, view)]),
      ...collectEvidence(representative, baselineSummary, view, processes),
      ...optionalFact('fix', 'prose', [suggestion]),
      ...optionalFact('addToInput', 'code', [warning?.name === 'not-idempotent' ? 'idempotent: true' : null]),
      ...optionalFact('lesson', 'code', [explanation && subject.lessonCommand(explanation.lesson)]),
      ...optionalFact('shownBy', 'prose', [listSchedules(bug, displayLimits.ids, view)]),
      ...optionalFact('replay', 'code', [subject.verifyCommand(subject.invocation, replayId(schedule))]),
      ...optionalFact('ifHarmless', 'code', [ignoreLine]),
      ...optionalFact('accept', 'code', knownLines(bug, view)),
      ...optionalFact('ifIntended', 'code', [suggestDeclaration(representative, explanation)]),
    ],
  };
}

function entryName(representative: ScheduleResult, baselineSummary: BaselineSummary, view: ReportView): string {
  const impact = impactName(representative) as BugOutcome;
  const label = view.words.names[impact];
  const sinkName = rankDifferences(representative, baselineSummary, view)[0]?.sink.name;
  return sinkName !== undefined && isSinkSpecific[impact] ? view.words.bug.name(label, sinkName) : label;
}

function impactText(result: ScheduleResult, impact: BugOutcome, { words }: ReportView): string {
  const diagnosis = scheduleFinding(result)?.diagnosis;
  if (diagnosis?.name === 'reordered' && diagnosis.isStale) return words.bug.stale;
  if (diagnosis?.name === 'reordered' && diagnosis.isInputOrder) return words.bug.inputsReordered;
  const isBlockedByPermanentError = isRefusedSend(result.schedule.faults[0]) && impact === 'blocked';
  return isBlockedByPermanentError ? words.bug.blockedByPermanentError : words.bug.impacts[impact];
}

/** Says where the lines go that these bugs' entries offer for the service file. */
export function settingHints(bugs: readonly FoundBug[], baselineSummary: BaselineSummary, view: ReportView): string[] {
  const keys = bugs.flatMap((bug) => buildBugEntry(bug, baselineSummary, view).facts.map(({ key }) => key));
  const hints: string[] = [];
  if (keys.includes('accept')) hints.push(view.words.bug.howToAccept(view.service.file));
  if (keys.includes('ifIntended')) hints.push(view.words.bug.howToDeclare(view.service.file));
  return hints;
}

/** Lists the bug's schedules. Those with a lower severity than the bug come last, with a label. */
export function listSchedules({ reproductions, severity }: FoundBug, limit: number, view: ReportView): string {
  const labels: Partial<Record<Severity, string>> = view.words.bug.countedAs;
  const byLabel = Map.groupBy(reproductions, (result) =>
    severity === 'known' || scheduleSeverity(result) === severity ? undefined : labels[scheduleSeverity(result)],
  );
  const lists = [undefined, ...Object.values(labels)].flatMap((label) => {
    const ids = byLabel.get(label)?.map(({ schedule }) => schedule.id);
    const prefix = label ? `${label}: ` : '';
    return ids ? prefix + view.truncateList(ids, limit).join(', ') : [];
  });
  return lists.join('; ');
}

/** Says where the difference starts, if the service has several processes or databases. */
function describeOrigins(origin: BugOrigin | null, processes: readonly BuggyProcess[], view: ReportView): string[] {
  const words = view.words.bug;
  const processTexts = processes.map(({ name, effect }) =>
    effect ? words.startsAt(sideEffectText(effect, view), name) : words.process(name),
  );
  if (!origin || processes[0]?.effect) return processTexts;
  if (view.service.processes.length === 1 && databaseCount(view.service) === 1) return [];
  return [
    words.startsAt(sideEffectText(origin.faultPoint.change, view), origin.faultPoint.process ?? null),
    ...processTexts,
  ];
}

/** Returns the service file line that would declare the behavior as intended. */
export function suggestDeclaration({ outcome }: ScheduleResult, explanation: Explanation | null): string | null {
  // The setting is about the fault, which a service that cannot start never gets to handle.
  if (explanation?.cause === 'cannot-restart') return null;
  if (outcome.kind === 'poison') return `on-poison: ${outcome.poisonHandling.name}`;
  return outcome.kind === 'policy' ? policyLine(outcome.warning) : null;
}

/** Returns the statement or request that the fault hit, with the service's response and log lines. */
export function collectEvidence(
  result: ScheduleResult,
  baselineSummary: BaselineSummary,
  view: ReportView,
  processes = findBuggyProcesses(result, [], baselineSummary, view.service),
): BugFact[] {
  const finding = scheduleFinding(result);
  const log = processes.length > 0 ? processes.flatMap((process) => process.log) : selectLogLines(result);
  if (!finding) return log.length > 0 ? [logFact(log)] : [];
  const statement = findRelevantStatement(result, finding, baselineSummary, view);
  const sqlLines = statement === undefined ? [] : [withConstants(statement, baselineSummary)];
  const facts: BugFact[] = [
    { key: 'sql', form: 'data', lines: sqlLines.map((line) => ellipsize(line, displayLimits.statement)) },
    { key: 'request', form: 'data', lines: requestTexts(result, finding, baselineSummary, view) },
    logFact(log),
  ];
  return facts.filter(({ lines }) => lines.length > 0);
}

function logFact(log: readonly string[]): BugFact {
  return {
    key: 'log',
    form: 'data',
    lines: log.map((line) => shortenLogLine(line.replaceAll('\t', ' '), displayLimits.log)),
  };
}

/**
 * Returns the `ignore` entries for differences in fields that no input sets, or for a failure in just one table that
 * holds no data of an input.
 */
export function findIgnoreEntries(
  result: ScheduleResult,
  reproductions: readonly ScheduleResult[] = [result],
): readonly string[] {
  const mayIgnore = scheduleFinding(result)?.mayIgnore ?? [];
  const findings = reproductions.flatMap((reproduction) => scheduleFinding(reproduction) ?? []);
  const differences = findings.flatMap((finding) => finding.differences);
  const table = differences[0]?.sink.name ?? '';
  const isInOneTable = differences.every(({ sink }) => sink.name === table);
  const lacksInputData = findings.every((finding) => finding.lacksInputData);
  const isStuck = findings.some(({ diagnosis }) => diagnosis.name === 'stuck');
  if (mayIgnore.length > 0 || !isInOneTable || !lacksInputData || isStuck || !wouldFail(result)) return mayIgnore;
  const entries = [...new Set(differences.flatMap(ignoreEntriesFor))];
  return entries.includes(table) ? [table] : entries;
}

/** Returns an additional explanation if the bug's name and sentence are not enough. */
function outcomeRemark(result: ScheduleResult, view: ReportView): string | null {
  const { outcome } = result;
  if (outcome.kind === 'policy') return view.words.policies.observed(outcome.warning);
  if (outcome.kind === 'finding') {
    const { finding } = outcome;
    const isSelfExplanatory = finding.diagnosis.name === 'half-done' && !finding.unreclaimed;
    return isSelfExplanatory ? null : explainDiagnosis(finding, view);
  }
  if (outcome.kind === 'poison') return backoffText(result, view);
  if (outcome.kind === 'same' || isUntested(outcome)) return null;
  return view.words.warnings[outcome.kind];
}

/** Drops the UUIDs and times that tell the reader nothing, unless nothing else would be left. */
function withoutOpaque(difference: Difference, { service }: ReportView): Difference {
  const item = difference.item.filter(
    ([, value]) => value !== null && (!isOpaque(value) || identifiesInput(service, value)),
  );
  if (difference.kind !== 'changed') return item.length > 0 ? { ...difference, item } : difference;
  const fields = difference.fields.filter(({ found, expected }) => !isOpaque(found) || !isOpaque(expected));
  return { ...difference, item, fields: fields.length > 0 ? fields : difference.fields };
}

function differenceTexts([first, ...rest]: readonly Difference[], view: ReportView): string[] {
  if (!first) return [];
  const otherSinks = [...new Set(rest.map(({ sink }) => sink.name))].filter((name) => name !== first.sink.name);
  const otherSinksLine =
    otherSinks.length > 0 ? [view.words.bug.alsoIn(view.truncateList(otherSinks, displayLimits.sinks).join(', '))] : [];
  return [differenceText(withoutOpaque(first, view), view), ...otherSinksLine];
}

function requestTexts(
  { schedule, timeline }: ScheduleResult,
  finding: Finding,
  baselineSummary: BaselineSummary,
  view: ReportView,
): string[] {
  if (schedule.workload.way === 'stress') return [];
  const { input: faultedInput, before, after } = splitAtFault(schedule, timeline, finding.input);
  // Of inputs that overlap, a fault at one may damage another.
  const damagedInputs = finding.differences.flatMap((difference) => findCarriedInputs(difference, view.service));
  const isOtherDamaged = isOverlapWorkload(schedule.workload) && !damagedInputs.includes(faultedInput);
  const index = isOtherDamaged ? (damagedInputs[0] ?? faultedInput) : faultedInput;
  const input = view.service.input[index];
  if (!input || input.kind === 'send') return [];
  const responsesIn = (events: typeof timeline) =>
    events.flatMap((event) => (event.kind === 'response' && event.index === index ? event : []));
  const [firstResponseAfterFault] = responsesIn(after);
  const response = firstResponseAfterFault ?? responsesIn(isOtherDamaged ? timeline : before).at(-1);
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
    view.words.bug.httpResponse(response.status, body, baselineStatus === response.status ? null : baselineStatus),
  ];
}
