// Formats run-level warnings, and the "Is this a bug?" questions.

import { yamlText } from '../../common/yaml/yaml-text.ts';
import type { Difference, Question } from '../compare/difference.ts';
import { duplicatesEntry, orderPrefix } from '../compare/roles/comparison-rules.ts';
import { multiDatabaseNames, qualifyTable } from '../model/database-names.ts';
import type { BaselineWarning, KeyWarning, ScheduleResult } from '../model/result.ts';
import { CannotVerify } from '../model/setup-error.ts';
import { listLine, suggestionLines } from './config-suggestion.ts';
import { differenceLines } from './differences.ts';
import { knownText } from './known.ts';
import { describeUntestedCalls } from './outside-calls.ts';
import { inputText, rejectedRequestText } from './phrases.ts';
import { findStaleKnownBugs, type ReportedVerification } from './verdict.ts';
import { ellipsize, type ReportView } from './view.ts';

export interface Warning {
  readonly code: BaselineWarning['kind'] | 'refused' | 'outside-calls' | 'unused-entry';
  readonly sentence: string;
  /** Lines that are ready to print. */
  readonly details: readonly string[];
}

const maxListedIds = 3;
const maxKeyLength = 80;

export function warningLines({ sentence, details }: Omit<Warning, 'code'>, view: ReportView): string[] {
  return [...view.item(`! ${sentence}`, 0).map(view.paint.warning), ...details];
}

export function formatBaselineWarning(warning: BaselineWarning, view: ReportView): Warning {
  const { advice } = view.words;
  if (warning.kind === 'partition-key') return formatKeyWarning(warning, view);
  if (warning.kind === 'sent-again') {
    const line = view.code([listLine('ignore', [duplicatesEntry(warning.topic)], view)]);
    const details = [...view.prose(advice.relayFailsToMark), ...line];
    return { code: warning.kind, sentence: advice.sentAgain(warning.topic, warning.copies), details };
  }
  const withSuggestion = (sentence: string, text: string, line: string): Warning => ({
    code: warning.kind,
    sentence,
    details: [...view.prose(text), ...suggestionLines({ lines: [line] }, view)],
  });
  if (warning.kind === 'unsent-outbox') {
    const text = `${warning.isRead ? advice.checkRelay : advice.noRelaySeen} ${advice.relayElsewhere}`;
    return withSuggestion(advice.unsentOutbox(warning.table), text, 'relay: elsewhere');
  }
  if (warning.kind === 'slot-lag') {
    return withSuggestion(advice.unconfirmed(warning.source), advice.confirmMoreOften, 'offsets: elsewhere');
  }
  const uncommittedText = advice.uncommitted(warning.group, warning.topic, warning.hasCommitted);
  const formatted = withSuggestion(uncommittedText, advice.offsetsElsewhere, 'offsets: elsewhere');
  const logLines = warning.log ? view.log(warning.log) : [];
  return { ...formatted, details: [...logLines, ...view.prose(advice.checkCommit), ...formatted.details] };
}

function formatKeyWarning({ kind, topic, keys, entity }: KeyWarning, view: ReportView): Warning {
  const words = view.words.keyCheck;
  const [firstKey, secondKey] = keys.flatMap((key) => (key === null ? [] : ellipsize(key, maxKeyLength)));
  const describeKeys = () => {
    if (firstKey === undefined) return words.noKeys;
    return secondKey === undefined ? words.oneKey(firstKey) : words.twoKeys(firstKey, secondKey);
  };
  const describeEntity = ({ inputs: [firstInput, secondInput], table, id }: NonNullable<KeyWarning['entity']>) =>
    words.sameRow(firstInput + 1, secondInput + 1, table, ellipsize(id, maxKeyLength));
  const evidence = entity ? [describeEntity(entity), describeKeys(), words.useId] : [words.splitKey(firstKey ?? '')];
  const partitions = view.service.topics.find(({ name }) => name === topic)?.partitions ?? 1;
  const partitionsField = partitions > 1 ? `partitions: ${partitions}, ` : '';
  const lines = ['topics:', `  ${yamlText(topic)}: { ${partitionsField}ordered: false }`];
  const details = [
    ...view.prose(evidence.join(' ')),
    ...view.prose(words.howToTurnOff),
    ...suggestionLines({ lines }, view),
  ];
  return { code: kind, sentence: words.heading(topic), details };
}

/** The warnings that are known only at the end of the run. */
export function lateWarnings(verification: ReportedVerification, view: ReportView): Warning[] {
  const { refused: rejectedRequests, unusedEntries, outsideCalls, stoppedBy } = verification;
  const { words } = view;
  const [database] = multiDatabaseNames(view.service);
  const hintFor = (entry: string) =>
    database === undefined || entry.includes('/') ? '' : ` ${words.tableOfDatabase(qualifyTable(database, 'outbox'))}`;
  const setupError = stoppedBy instanceof CannotVerify ? stoppedBy.setupError : null;
  const setupErrorText = setupError?.kind === 'refused' ? rejectedRequestText(setupError, view) : null;
  const rejectionWarnings = rejectedRequests.flatMap((request): Warning | [] => {
    const text = rejectedRequestText(request, view);
    if (text === setupErrorText) return [];
    const sentence =
      request.server === 'kafka' || request.server === 'postgres' ? words.refused(request.server, text) : text;
    return { code: 'refused', sentence, details: [] };
  });
  const unusedEntrySentences = [
    ...unusedEntries.map(({ list, entry }) => words.unusedEntry(entry, list) + hintFor(entry)),
    ...findStaleKnownBugs(verification, view.subject).map((entry) => words.bug.staleKnownEntry(knownText(entry))),
  ];
  // The explanation of a setup error includes them.
  const blockedCalls = outsideCalls && !setupError ? [outsideCalls] : [];
  return [
    ...rejectionWarnings,
    ...blockedCalls.map((calls): Warning => ({ code: 'outside-calls', ...describeUntestedCalls(calls, view) })),
    ...unusedEntrySentences.map((sentence): Warning => ({ code: 'unused-entry', sentence, details: [] })),
  ];
}

/** All bookkeeping tables make one question, and so do the columns of one table, so that one line answers it. */
function questionKey({ entry, bookkeeping, command, differences }: Question): string {
  if (bookkeeping) return '';
  const [first] = differences;
  const isAboutColumns = differences.every(({ kind, sink }) => kind === 'changed' && sink.kind === 'table');
  return first && isAboutColumns && command === undefined ? `columns of ${first.sink.name}` : entry;
}

/** Merges the changes that several questions report in one row. */
function mergeByRow(differences: readonly Difference[]): Difference[] {
  const byRow = Map.groupBy(differences, (difference) =>
    difference.kind === 'changed' ? JSON.stringify([difference.sink, difference.item]) : difference,
  );
  return [...byRow.values()].flatMap((parts) => {
    const fields = parts.flatMap((part) => (part.kind === 'changed' ? part.fields : []));
    const distinctFields = [...new Map(fields.map((change) => [change.field, change])).values()];
    return parts.slice(0, 1).map((first) => (first.kind === 'changed' ? { ...first, fields: distinctFields } : first));
  });
}

/** A paragraph for each question, however many schedules raise it. */
export function questionLines(results: readonly ScheduleResult[], view: ReportView): string[][] {
  const askedQuestions = results.flatMap(({ schedule, questions }) =>
    questions.map((question) => ({ id: schedule.id, question })),
  );
  return [...Map.groupBy(askedQuestions, ({ question }) => questionKey(question)).values()].map((occurrences) => {
    const ids = [...new Set(occurrences.map(({ id }) => id))];
    const idList = view.truncateList(ids, maxListedIds).join(', ');
    const sentence = `${view.words.names.question} (${idList}): ${view.words.question.heading}`;
    const questions = occurrences.map(({ question }) => question);
    return warningLines({ sentence, details: questionDetails(questions, view).flat() }, view);
  });
}

/** Formats each question: the baseline and actual values, and the `ignore` and `compare` lines that would answer it. */
export function questionDetails(questions: readonly Question[], view: ReportView): string[][] {
  const { question } = view.words;
  const distinctQuestions = [...Map.groupBy(questions, ({ entry }) => entry).values()].flatMap((group) =>
    group.slice(0, 1),
  );
  return [...Map.groupBy(distinctQuestions, questionKey).values()].map((parts) => {
    const { text, ifHarmlessLine, ifBugLine } = explainQuestion(parts, view);
    const differences = mergeByRow(parts.flatMap((part) => part.differences));
    return [
      ...differenceLines(differences, view),
      ...view.prose(text),
      ...view.prose(question.ifHarmless),
      ...view.code([ifHarmlessLine]),
      ...view.prose(question.ifBug),
      ...view.code([ifBugLine]),
    ];
  });
}

function explainQuestion(parts: readonly Question[], view: ReportView) {
  const { question } = view.words;
  const command = parts[0]?.command;
  if (command !== undefined)
    return {
      text: question.partialCommand(inputText(command, view)),
      ifHarmlessLine: 'atomic: false',
      ifBugLine: 'atomic: true',
    };
  const reasons = parts.map(({ entry, isByName, isOfGrouping, isNewCall, bookkeeping }) => {
    if (isNewCall) return question.byNewCall;
    if (bookkeeping) return question.byBookkeeping[bookkeeping];
    if (isOfGrouping) return question.byGrouping;
    if (entry.startsWith(duplicatesEntry(''))) return question.byCopies;
    if (isByName) return question.byName;
    return entry.startsWith(orderPrefix) ? question.byOrder : question.bySimilarity;
  });
  const entries = parts.map(({ entry }) => entry);
  return {
    text: [...new Set(reasons), question.howToAnswer(view.service.file)].join(' '),
    ifHarmlessLine: listLine('ignore', entries, view),
    ifBugLine: listLine('compare', entries, view),
  };
}

/** Explains in one sentence how to answer the question. */
export function howToAnswerText(
  { entry, command }: Question,
  { words: { question } }: Pick<ReportView, 'words'>,
): string {
  return command === undefined ? question.onPage(entry) : question.atomicOnPage(command + 1);
}
