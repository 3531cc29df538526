// Formats run-level warnings, and the "Is this a bug?" questions.

import type { Question } from '../../../verify/compare/difference.js';
import { groupBy } from '../../../verify/compare/groups.js';
import { duplicatesEntry, orderPrefix } from '../../../verify/compare/roles/comparison-rules.js';
import { multiDatabaseNames, qualifyTable } from '../../../verify/model/database-names.js';
import type { BaselineWarning, KeyWarning, ScheduleResult } from '../../../verify/model/result.js';
import { listLine, suggestionLines, yamlText } from './config-suggestion.js';
import { differenceLines } from './differences.js';
import { knownText } from './known.js';
import { inputText, rejectedRequestText } from './phrases.js';
import { findStaleKnownBugs, type ReportedVerification } from './verdict.js';
import { ellipsize, type ReportView } from './view.js';

export interface Warning {
  readonly code: BaselineWarning['kind'] | 'refused' | 'unused-entry';
  readonly sentence: string;
  /** Lines that are ready to print. */
  readonly details: readonly string[];
}

const shownIds = 3;
const longestKey = 80;

export function warningLines({ sentence, details }: Omit<Warning, 'code'>, view: ReportView): string[] {
  return [...view.item(`! ${sentence}`, 0).map(view.paint.warning), ...details];
}

export function formatBaselineWarning(warning: BaselineWarning, view: ReportView): Warning {
  const { advice } = view.words;
  if (warning.kind === 'partition-key') return formatKeyWarning(warning, view);
  if (warning.kind === 'sent-again') {
    const line = view.code([listLine('ignore', [duplicatesEntry(warning.topic)], view)]);
    const details = [...view.prose(advice.markFails), ...line];
    return { code: warning.kind, sentence: advice.sentAgain(warning.topic, warning.copies), details };
  }
  const withSuggestion = (sentence: string, text: string, line: string): Warning => ({
    code: warning.kind,
    sentence,
    details: [...view.prose(text), ...suggestionLines({ lines: [line] }, view)],
  });
  if (warning.kind === 'unsent-outbox') {
    return withSuggestion(advice.unsentOutbox(warning.table), advice.relayElsewhere, 'relay: elsewhere');
  }
  if (warning.kind === 'slot-lag') {
    return withSuggestion(advice.unconfirmed(warning.source), advice.confirmsRarely, 'offsets: elsewhere');
  }
  const uncommitted = advice.uncommitted(warning.group, warning.topic, warning.hasCommitted);
  return withSuggestion(uncommitted, advice.offsetsElsewhere, 'offsets: elsewhere');
}

function formatKeyWarning({ kind, topic, keys, entity }: KeyWarning, view: ReportView): Warning {
  const words = view.words.keyCheck;
  const [one, other] = keys.flatMap((key) => (key === null ? [] : ellipsize(key, longestKey)));
  const describeKeys = () => {
    if (one === undefined) return words.noKeys;
    return other === undefined ? words.oneKey(one) : words.twoKeys(one, other);
  };
  const evidence = entity
    ? [
        words.sameRow(entity.inputs[0] + 1, entity.inputs[1] + 1, entity.table, ellipsize(entity.id, longestKey)),
        describeKeys(),
        words.useId,
      ]
    : [words.splitKey(one ?? '')];
  const partitions = view.service.topics.find(({ name }) => name === topic)?.partitions ?? 1;
  const lines = [
    'topics:',
    `  ${yamlText(topic)}: { ${partitions > 1 ? `partitions: ${partitions}, ` : ''}ordered: false }`,
  ];
  const details = [...view.prose(evidence.join(' ')), ...view.prose(words.accept), ...suggestionLines({ lines }, view)];
  return { code: kind, sentence: words.heading(topic), details };
}

/** The warnings that are known only at the end of the run. */
export function lateWarnings(verification: ReportedVerification, view: ReportView): Warning[] {
  const { refused, unusedEntries } = verification;
  const { words } = view;
  const [database] = multiDatabaseNames(view.service);
  const hintFor = (entry: string) =>
    database === undefined || entry.includes('/') ? '' : ` ${words.tableOfDatabase(qualifyTable(database, 'outbox'))}`;
  return [
    ...refused.map((request) => {
      const text = rejectedRequestText(request, view);
      return {
        code: 'refused',
        sentence: request.server === 'stub' ? text : words.refused(request.server, text),
      } as const;
    }),
    ...unusedEntries.map(
      ({ list, entry }) =>
        ({ code: 'unused-entry', sentence: words.unusedEntry(entry, list) + hintFor(entry) }) as const,
    ),
    ...findStaleKnownBugs(verification, view.subject).map(
      (line) => ({ code: 'unused-entry', sentence: words.bug.staleLine(knownText(line)) }) as const,
    ),
  ].map((warning) => ({ ...warning, details: [] }));
}

/** A paragraph for each question, however many schedules raise it. */
export function questionLines(results: readonly ScheduleResult[], view: ReportView): string[][] {
  const asked = results.flatMap(({ schedule, questions }) =>
    questions.map((question) => ({ id: schedule.id, question })),
  );
  return [...groupBy(asked, ({ question }) => question.entry).values()].flatMap((subset) => {
    const ids = view
      .truncateList(
        subset.map(({ id }) => id),
        shownIds,
      )
      .join(', ');
    const sentence = `${view.words.names.question} (${ids}): ${view.words.question.heading}`;
    return subset[0] ? [warningLines({ sentence, details: questionDetails(subset[0].question, view) }, view)] : [];
  });
}

/** Formats the baseline and actual values, and the `ignore` and `compare` lines that would answer the question. */
export function questionDetails(asked: Question, view: ReportView): string[] {
  const { entry, isByName, isOfGrouping, command, differences } = asked;
  const { question } = view.words;
  const byStructure = entry.startsWith(orderPrefix) ? question.byOrder : question.byLikeness;
  const evidenceText = isByName ? question.byName : byStructure;
  const why = isOfGrouping ? question.byGrouping : evidenceText;
  const [text, harmless, ifBugLine] =
    command === undefined
      ? [
          `${why} ${question.settle(view.service.file)}`,
          listLine('ignore', [entry], view),
          listLine('compare', [entry], view),
        ]
      : [question.halfWay(inputText(command, view)), 'atomic: false', 'atomic: true'];
  return [
    ...differenceLines(differences, view),
    ...view.prose(text),
    ...view.prose(question.harmless),
    ...view.code([harmless]),
    ...view.prose(question.work),
    ...view.code([ifBugLine]),
  ];
}

/** Explains in one sentence how to answer the question. */
export function howToAnswerText(
  { entry, command }: Question,
  { words: { question } }: Pick<ReportView, 'words'>,
): string {
  return command === undefined ? question.onPage(entry) : question.atomicOnPage(command + 1);
}
