// Explains why the baseline failed, and suggests changes to the service file.

import type { OutsideCalls } from '../../common/model/outside-calls.ts';
import { durationText } from '../../common/text/duration.ts';
import type { Difference } from '../compare/difference.ts';
import { ignoreEntriesFor } from '../compare/roles/comparison-rules.ts';
import { inputValues } from '../model/inputs.ts';
import type { CannotVerify, SetupError } from '../model/setup-error.ts';
import { isServiceFailure } from '../verdict/verdict.ts';
import type { Advice } from './address-advice.ts';
import { type ConfigSuggestion, suggestIgnore, suggestionLines, suggestTopics } from './config-suggestion.ts';
import { differenceLines } from './differences.ts';
import { explainUnmetExpectations } from './expectations.ts';
import { explainInputOrHelperError, type InputOrHelperError, isInputOrHelperError } from './input-or-helper-error.ts';
import { blockedCallLines, explainOverlayError } from './outside-calls.ts';
import { inputText, rejectedRequestText } from './phrases.ts';
import { explainRepublishing } from './republishing.ts';
import { type Explanation, explainStartupError, isStartupError, type StartupError } from './startup-error.ts';
import { explainUnworkableBaseline, failureText } from './unworkable-baseline.ts';
import { ellipsize, type ReportView } from './view.ts';

const missingTablePattern = /(?:relation|table) \S+ does not exist|42P01|UndefinedTable|Schema-validation: missing/i;
const sentenceBoundary = /\. (?=\p{Lu})/u;
const displayLimits = { text: 300, ignores: 6 };

export function setupErrorSentence(error: CannotVerify, view: ReportView): string {
  const { summary } = explain(error, view);
  return isServiceFailure(error.setupError) ? summary : view.words.advice.cannotVerify(summary);
}

export function setupErrorDetails(error: CannotVerify, view: ReportView, outsideCalls?: OutsideCalls): string[] {
  const { evidence = [], advice, hasNoLog } = explain(error, view);
  return [
    ...evidence,
    ...(hasNoLog ? [] : view.log(error.log)),
    ...advice.flatMap(({ text, suggestion }) => [
      '',
      ...view.prose(text),
      ...(suggestion ? suggestionLines(suggestion, view) : []),
    ]),
    ...(outsideCalls ? blockedCallLines(outsideCalls, view) : []),
  ];
}

function explain(error: CannotVerify, view: ReportView): Explanation {
  const { setupError, log } = error;
  if (setupError.kind === 'unmet-expectations')
    return { ...explainUnmetExpectations(setupError.unmet, view), hasNoLog: true };
  const serverErrors = 'failure' in setupError ? [failureText(setupError.failure, view)] : [];
  const lacksTables = [...log, ...serverErrors].some((line) => missingTablePattern.test(line));
  const migrationAdvice: Advice[] = lacksTables
    ? [{ text: view.words.advice.needsTables, suggestion: suggestSetup('./migrations', view) }]
    : [];
  if (isInputOrHelperError(setupError))
    return { ...explainInputOrHelperError(setupError, view), hasNoLog: log.length === 0 };
  return isStartupError(setupError)
    ? explainStartupError(setupError, error, migrationAdvice, view)
    : explainRunError(setupError, log, migrationAdvice, view);
}

function explainRunError(
  setupError: Exclude<SetupError, StartupError | InputOrHelperError | { kind: 'unmet-expectations' }>,
  log: readonly string[],
  migrationAdvice: Advice[],
  view: ReportView,
): Explanation {
  const { service } = view;
  const words = view.words.advice;
  switch (setupError.kind) {
    case 'request-failed': {
      const stubSuggestion = {
        lines: ['stubs: { payments: { json: {} } }', `env: { PAYMENTS_URL: "\${stubs.payments.url}" }`],
      };
      return {
        summary: words.requestFailed(inputText(setupError.input, view), setupError.status),
        evidence:
          setupError.body === ''
            ? []
            : view.data(words.response(ellipsize(setupError.body.trim(), displayLimits.text)), 2),
        advice:
          migrationAdvice.length > 0
            ? migrationAdvice
            : [
                { text: words.needsRows, suggestion: suggestSetup('./seed.sql', view) },
                service.stubs.length > 0
                  ? { text: words.checkStub }
                  : { text: words.needsStub, suggestion: stubSuggestion },
              ],
      };
    }
    case 'nothing-changed': {
      const { statuses } = setupError;
      const checkText = statuses.length > 0 ? words.checkRequest : words.checkRecord;
      return {
        summary: words.nothingChanged,
        evidence: statuses.length > 0 ? view.prose(words.statuses([...new Set(statuses)].join(', '))) : [],
        advice:
          migrationAdvice.length > 0
            ? migrationAdvice
            : [
                { text: checkText },
                { text: words.mayBuffer },
                { text: words.needsRows, suggestion: suggestSetup('./seed.sql', view) },
              ],
      };
    }
    case 'never-quiet':
      return {
        // The index is negative if no input was sent yet.
        summary: words.neverIdle(setupError.input < 0 ? null : inputText(setupError.input, view)),
        evidence: listDifferences(words.keepsChanging, setupError.differences, view),
        advice: [
          { text: words.ignoreBackground, suggestion: suggestIgnoring(setupError.differences, view) },
          ...(setupError.differences.some(({ sink }) => sink.kind === 'stub') ? [{ text: words.periodicCalls }] : []),
        ],
      };
    case 'work-repeats':
      return {
        summary: words.workRepeats(inputText(setupError.input, view)),
        evidence: listDifferences(words.keepsChanging, setupError.differences, view),
        advice: [{ text: words.lookForLoop }],
      };
    case 'events-repeat':
      return explainRepublishing(setupError, view);
    case 'clean-runs-differ':
    case 'work-varies':
      return explainDisagreement(setupError, log, view);
    case 'unhandled':
      return {
        summary: words.stuckAtInput(inputText(setupError.input, view)),
        evidence: view.prose(
          words.recordUncommitted(setupError.group, setupError.topic, durationText(service.recoveryTimeout, view.lang)),
        ),
        advice:
          migrationAdvice.length > 0
            ? migrationAdvice
            : [{ text: words.poison(view.subject.lessonCommand('poison-record')) }],
      };
    case 'inputs-fail':
    case 'inputs-dead-lettered':
    case 'keeps-failing':
      return explainUnworkableBaseline(setupError, migrationAdvice, view);
    case 'overlay-error':
      return explainOverlayError(view);
    case 'sees-triggers':
      return { summary: words.failsOnTriggers, advice: [{ text: words.allowTriggers }] };
    case 'unknown-topic':
      return {
        summary: words.unknownTopic,
        advice: [{ text: words.declareTopic, suggestion: suggestTopics([{ name: 'TOPIC', partitions: 1 }], view) }],
      };
    case 'missing-topics':
      return {
        summary: words.missingTopics,
        advice: [{ text: words.declareMissingTopics, suggestion: suggestTopics(setupError.topics, view) }],
        hasNoLog: true,
      };
    case 'refused': {
      const [firstSentence = '', ...otherSentences] = rejectedRequestText(setupError, view).split(sentenceBoundary);
      return {
        summary:
          setupError.server === 'stub' || setupError.server === 'registry'
            ? firstSentence
            : words.refused(setupError.server, firstSentence),
        advice: otherSentences.length > 0 ? [{ text: otherSentences.join('. ') }] : [],
      };
    }
    case 'slot-not-read':
      return { summary: words.slotNotRead(setupError.source), advice: [{ text: words.readSlotAtStart }] };
    case 'schema-mismatch':
      return {
        summary: words.schemaMismatch(setupError.topic, setupError.expected[view.lang], setupError.field),
        advice: [{ text: words.checkSavedValues }],
        hasNoLog: true,
      };
    case 'too-many-rows':
      return {
        summary: words.tooManyRows(setupError.table, setupError.limit),
        advice: [{ text: words.fewerRows }],
        hasNoLog: true,
      };
  }
}

/** Explains why baseline runs differ. Never suggests `ignore` for a missing or extra row, event or call. */
function explainDisagreement(
  { kind, differences }: Extract<SetupError, { kind: 'clean-runs-differ' | 'work-varies' }>,
  log: readonly string[],
  view: ReportView,
): Explanation {
  const words = view.words.advice;
  const mayBeRandom = kind === 'clean-runs-differ' && differences.every((difference) => difference.kind === 'changed');
  return {
    summary: kind === 'work-varies' ? words.workVaries : words.runsDiffer,
    evidence: listDifferences(words.secondRunHeading, differences, view),
    advice: [
      mayBeRandom
        ? { text: words.ignoreRandom, suggestion: suggestIgnoring(differences, view) }
        : { text: words.lookForRace },
      ...(view.service.parallel ? [{ text: words.sharedState, suggestion: { lines: ['parallel: false'] } }] : []),
    ],
    hasNoLog: log.length === 0,
  };
}

function suggestSetup(path: string, { service }: ReportView): ConfigSuggestion {
  const [database, secondDatabase] = service.databases ?? [];
  if (database !== undefined)
    return { lines: ['databases:', `  ${secondDatabase === undefined ? database : 'NAME'}: { setup: [${path}] }`] };
  return {
    lines: service.setup.length === 0 ? [`setup: [${path}]`] : ['setup:', '  # ...', `  - ${path}`],
    applyToCommand: (invocation) => ({ ...invocation, setup: [...invocation.setup, path] }),
  };
}

function listDifferences(heading: string, differences: readonly Difference[], view: ReportView): string[] {
  return differences.length === 0 ? [] : [...view.prose(heading), ...differenceLines(differences, view)];
}

function suggestIgnoring(differences: readonly Difference[], view: ReportView): ConfigSuggestion {
  // A number may equal a value of an input by chance.
  const inputTexts = view.service.input.flatMap(inputValues).filter((value) => Number.isNaN(Number(value)));
  const isRowOfInput = ({ kind, sink, item }: Difference) =>
    kind !== 'changed' && sink.kind === 'table' && item.some(([, text]) => text !== null && inputTexts.includes(text));
  const inputTables = differences.filter(isRowOfInput).map(({ sink }) => sink.name);
  const entries = [...new Set(differences.flatMap(ignoreEntriesFor))]
    .filter((entry) => !inputTables.includes(entry))
    .slice(0, displayLimits.ignores);
  return suggestIgnore(entries.length > 0 ? entries : ['TABLE'], view);
}
