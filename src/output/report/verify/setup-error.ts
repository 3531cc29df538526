// Explains why the baseline failed, and suggests changes to the service file.

import { durationText } from '../../../common/text/duration.js';
import type { Difference } from '../../../verify/compare/difference.js';
import { ignoreEntriesFor } from '../../../verify/compare/roles/comparison-rules.js';
import type { CannotVerify, SetupError } from '../../../verify/model/setup-error.js';
import { isServiceFailure } from '../../../verify/verdict/verdict.js';
import { type Advice, adviseOnSocketError, variablesFor } from './address-advice.js';
import { type ClientSetupError, explainClientError, isClientSetupError } from './client-setup-error.js';
import {
  type ConfigSuggestion,
  splitSend,
  suggestIgnore,
  suggestionLines,
  suggestVariable,
  yamlText,
} from './config-suggestion.js';
import { differenceLines } from './differences.js';
import { explainUnmetExpectations } from './expectations.js';
import { inputText, rejectedRequestText } from './phrases.js';
import { ellipsize, type ReportView } from './view.js';

interface Explanation {
  readonly what: string;
  /** Lines that are ready to print. */
  readonly evidence?: readonly string[];
  /** Suggestions, most likely cause first. */
  readonly advice: readonly Advice[];
  /** Set if the service did not run, or its output is irrelevant. */
  readonly hasNoLog?: boolean;
}

const missingTable = /(?:relation|table) \S+ does not exist|42P01|UndefinedTable|Schema-validation: missing/i;
const missingCode = /MODULE_NOT_FOUND|No module named|Unable to access jarfile|find or load main class|can't open file/;
const displayLimits = { text: 300, ignores: 6 };

export function setupErrorSentence({ setupError, log }: CannotVerify, view: ReportView): string {
  const { what } = explain(setupError, log, view);
  return isServiceFailure(setupError) ? what : view.words.advice.cannotVerify(what);
}

export function setupErrorDetails({ setupError, log }: CannotVerify, view: ReportView): string[] {
  const { evidence = [], advice, hasNoLog } = explain(setupError, log, view);
  return [
    ...evidence,
    ...(hasNoLog ? [] : view.log(log)),
    ...advice.flatMap(([text, addition]) => [
      '',
      ...view.prose(text),
      ...(addition ? suggestionLines(addition, view) : []),
    ]),
  ];
}

function explain(setupError: SetupError, log: readonly string[], view: ReportView): Explanation {
  if (setupError.kind === 'unmet-expectations')
    return { ...explainUnmetExpectations(setupError.unmet, view), hasNoLog: true };
  const lacksTables = log.some((line) => missingTable.test(line));
  const tables: Advice[] = lacksTables ? [[view.words.advice.needsTables, suggestSetup('./migrations', view)]] : [];
  if (isClientSetupError(setupError)) return { ...explainClientError(setupError, view), hasNoLog: log.length === 0 };
  return isStartupError(setupError)
    ? explainStart(setupError, log, tables, view)
    : explainRun(setupError, log, tables, view);
}

const startKinds = [
  'setup-failed',
  'port-taken',
  'exits',
  'no-postgres',
  'no-kafka',
  'still-starting',
  'not-listening',
  'topic-not-read',
] as const;
type StartupError = Extract<SetupError, { kind: (typeof startKinds)[number] }>;

function isStartupError(setupError: SetupError): setupError is StartupError {
  return startKinds.some((kind) => kind === setupError.kind);
}

/**
 * Explains a startup failure. `tables` holds the advice to add migrations if the log mentions a missing table, and is
 * empty otherwise.
 */
function explainStart(
  setupError: StartupError,
  log: readonly string[],
  tables: Advice[],
  view: ReportView,
): Explanation {
  const { service, lang } = view;
  const words = view.words.advice;
  const { postgresVariable, kafkaVariable } = variablesFor(log);
  const longer = { lines: [`start-timeout: ${Math.ceil((3 * service.startTimeout) / 1000)}s`] };
  const slowStart = [words.slowStart(durationText(service.startTimeout, lang)), longer] as const;
  switch (setupError.kind) {
    case 'setup-failed': {
      const { step, detail } = setupError;
      const isCommand = service.setup.some((setupStep) => setupStep.kind === 'run' && setupStep.run === step);
      const place = isCommand ? step : step.replace(`${service.folder}/`, '');
      const cause = isNotFound(detail)
        ? ([words.notFound] as const)
        : ([words.setupCommand, postgresVariable] as const);
      return {
        what: words.setupFailed(ellipsize(place, displayLimits.text)),
        evidence: detail.split('\n', 6).flatMap((line) => view.data(ellipsize(line, displayLimits.text))),
        advice: [isCommand ? cause : [words.setupSql]],
        hasNoLog: !isCommand,
      };
    }
    case 'port-taken':
      return { what: words.portTaken(setupError.port), advice: [[words.freePort]], hasNoLog: true };
    case 'exits': {
      const what = words.exits(setupError.process, setupError.status);
      if (isNotFound(setupError.status)) return { what, advice: [[words.notFound]] };
      if (log.some((line) => missingCode.test(line))) return { what, advice: [[words.lacksCode]] };
      const advice = tables.length > 0 ? tables : adviseOnSocketError(setupError.process, log, view);
      if (advice) return { what, advice };
      const variable = log.some((line) => /kafka|broker|:9092/i.test(line)) ? kafkaVariable : postgresVariable;
      return { what, advice: [setupError.status === 'exit 0' ? [words.endsAtOnce] : [words.ownVariables, variable]] };
    }
    case 'no-postgres':
      return {
        what: setupError.database === undefined ? words.noPostgres : words.noDatabase(setupError.database),
        advice: [
          [words.ownVariables, postgresVariable],
          [words.connectsLater, { lines: ['postgres: { connects: later }'] }],
        ],
      };
    case 'no-kafka':
      return { what: words.noKafka, advice: [...tables, [words.ownVariables, kafkaVariable], slowStart] };
    case 'still-starting': {
      const lines = [`start-timeout: ${Math.ceil(setupError.milliseconds / 1000)}s`];
      return {
        what: words.stillStarting(durationText(setupError.milliseconds, lang)),
        advice: [[words.startsSlowly, { lines }]],
      };
    }
    case 'not-listening': {
      const address = `127.0.0.1:\${processes.${setupError.process}.port}`;
      return {
        what: words.notListening(setupError.process, setupError.port),
        advice: [[words.ownPort, suggestVariable('HTTP_ADDR', 'PORT', address)], slowStart],
      };
    }
    case 'topic-not-read': {
      const { topic, reads } = setupError;
      const [other] = reads;
      const what = words.topicNotRead(topic);
      if (other === undefined) return { what, advice: [...tables, [words.readsNothing], slowStart] };
      const moved = (send: string) => (splitSend(send).topic === topic ? `${other}=${splitSend(send).path}` : send);
      const addition: ConfigSuggestion = {
        lines: ['input:', `  - send: { topic: ${yamlText(other)}, value: { id: e1 } }`],
        inCommand: (given) => ({ ...given, send: given.send.map(moved) }),
      };
      return { what, advice: [[words.readsOthers(view.truncateList(reads, 6).join(', ')), addition]] };
    }
  }
}

function explainRun(
  setupError: Exclude<SetupError, StartupError | ClientSetupError | { kind: 'unmet-expectations' }>,
  log: readonly string[],
  tables: Advice[],
  view: ReportView,
): Explanation {
  const { service } = view;
  const words = view.words.advice;
  switch (setupError.kind) {
    case 'request-failed': {
      const stub = { lines: ['stubs: { payments: { json: {} } }', `env: { PAYMENTS_URL: "\${stubs.payments.url}" }`] };
      return {
        what: words.requestFailed(inputText(setupError.input, view), setupError.status),
        evidence:
          setupError.body === ''
            ? []
            : view.data(words.response(ellipsize(setupError.body.trim(), displayLimits.text)), 2),
        advice:
          tables.length > 0
            ? tables
            : [
                [words.needsRows, suggestSetup('./seed.sql', view)],
                service.stubs.length > 0 ? [words.checkStub] : [words.needsPeer, stub],
              ],
      };
    }
    case 'nothing-changed': {
      const { statuses } = setupError;
      const check = statuses.length > 0 ? words.checkRequest : words.checkRecord;
      return {
        what: words.nothingChanged,
        evidence: statuses.length > 0 ? view.prose(words.statuses([...new Set(statuses)].join(', '))) : [],
        advice: tables.length > 0 ? tables : [[check], [words.needsRows, suggestSetup('./seed.sql', view)]],
      };
    }
    case 'never-quiet':
      return {
        what: words.neverQuiet(setupError.input < 0 ? null : inputText(setupError.input, view)),
        evidence: listDifferences(words.keepsChanging, setupError.differences, view),
        advice: [[words.ignoreBackground, suggestIgnoring(setupError.differences, view)]],
      };
    case 'work-repeats':
      return {
        what: words.workRepeats(inputText(setupError.input, view)),
        evidence: listDifferences(words.keepsChanging, setupError.differences, view),
        advice: [[words.findLoop]],
      };
    case 'clean-runs-differ':
    case 'work-varies':
      return explainDisagreement(setupError, log, view);
    case 'unhandled':
      return {
        what: words.unhandled(inputText(setupError.input, view)),
        evidence: view.prose(
          words.leavesRecord(setupError.group, setupError.topic, durationText(service.recoveryTimeout, view.lang)),
        ),
        advice: tables.length > 0 ? tables : [[words.poison(view.subject.lessonCommand('poison-record'))]],
      };
    case 'sees-triggers':
      return { what: words.seesTriggers, advice: [[words.allowTriggers]] };
    case 'unknown-topic':
      return {
        what: words.unknownTopic,
        advice: [[words.nameTopic, { lines: ['topics: { order-events: { partitions: 1 } }'] }]],
      };
    case 'refused': {
      const [why = '', ...fix] = rejectedRequestText(setupError, view).split(/\. (?=\p{Lu})/u);
      return {
        what: setupError.server === 'stub' ? why : words.refused(setupError.server, why),
        advice: fix.length > 0 ? [[fix.join('. ')]] : [],
      };
    }
    case 'slot-not-read':
      return { what: words.slotNotRead(setupError.source), advice: [[words.readSlotAtStart]] };
    case 'too-many-rows':
      return {
        what: words.tooManyRows(setupError.table, setupError.limit),
        advice: [[words.fewerRows]],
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
    what: kind === 'work-varies' ? words.workVaries : words.runsDiffer,
    evidence: listDifferences(words.secondRun, differences, view),
    advice: [
      mayBeRandom ? [words.ignoreRandom, suggestIgnoring(differences, view)] : [words.findRace],
      ...(view.service.parallel ? [[words.sharedState, { lines: ['parallel: false'] }] as const] : []),
    ],
    hasNoLog: log.length === 0,
  };
}

function isNotFound(status: string): boolean {
  return status === 'exit 126' || status === 'exit 127';
}

function suggestSetup(path: string, { service }: ReportView): ConfigSuggestion {
  const [database, second] = service.databases ?? [];
  if (database !== undefined)
    return { lines: ['databases:', `  ${second === undefined ? database : 'NAME'}: { setup: [${path}] }`] };
  return {
    lines: service.setup.length === 0 ? [`setup: [${path}]`] : ['setup:', '  # ...', `  - ${path}`],
    inCommand: (given) => ({ ...given, setup: [...given.setup, path] }),
  };
}

function listDifferences(heading: string, differences: readonly Difference[], view: ReportView): string[] {
  return differences.length === 0 ? [] : [...view.prose(heading), ...differenceLines(differences, view)];
}

function suggestIgnoring(differences: readonly Difference[], view: ReportView): ConfigSuggestion {
  const entries = [...new Set(differences.flatMap(ignoreEntriesFor))].slice(0, displayLimits.ignores);
  return suggestIgnore(entries.length > 0 ? entries : ['TABLE'], view);
}
