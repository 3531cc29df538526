// Explains why the baseline failed, and suggests changes to the service file.

import { durationText } from '../../../common/text/duration.js';
import type { Difference } from '../../../verify/judge/difference.js';
import { ignoreEntriesFor } from '../../../verify/judge/roles/user-list.js';
import type { CannotVerify, Obstacle } from '../../../verify/result.js';
import { type Addition, additionLines, ignoreAddition, splitSend, variableAddition, yamlText } from './addition.js';
import { explainClient, isOfClient, type OfClient } from './client-obstacle.js';
import { differenceLines } from './differences.js';
import { inputText, refusedText } from './phrases.js';
import { cut, type View } from './view.js';

type Advice = readonly [text: string, addition?: Addition];

interface Explanation {
  readonly what: string;
  /** Lines that are ready to print. */
  readonly evidence?: readonly string[];
  /** The likeliest cause comes first. */
  readonly advice: readonly Advice[];
  /** Set if the service did not run, or its output is irrelevant. */
  readonly hasNoLog?: boolean;
}

const missingTable = /(?:relation|table) \S+ does not exist|42P01|UndefinedTable|Schema-validation: missing/i;
const missingCode = /MODULE_NOT_FOUND|No module named|Unable to access jarfile|find or load main class|can't open file/;
const shown = { text: 300, ignores: 6 };

const postgresName = /\b(?!DATABASE_URL\b)[A-Z_]{0,40}(?:DB|DATABASE|POSTGRES|PG)_(?:URL|URI|DSN)\b/;
const kafkaName = /\b(?!KAFKA_BROKERS\b)[A-Z_]{0,40}(?:BROKERS?|BROKER_LIST|BOOTSTRAP_SERVERS?)\b/;

/** Guesses the variable names that the service expects. A service usually logs the name of a missing variable. */
function variablesFor(log: readonly string[]) {
  const nameOf = (pattern: RegExp, usual: string) => pattern.exec(log.join('\n'))?.[0] ?? usual;
  return {
    postgresVariable: variableAddition(nameOf(postgresName, 'DB_DSN'), 'DATABASE_URL', `\${postgres.url}`),
    kafkaVariable: variableAddition(nameOf(kafkaName, 'BOOTSTRAP_SERVERS'), 'KAFKA_BROKERS', `\${kafka.brokers}`),
  };
}

/** Whether the error is a bug in the service, rather than a problem with the verification setup. */
export const isFinding = ({ kind }: Obstacle): boolean => ['unhandled', 'work-varies', 'work-repeats'].includes(kind);

export function obstacleSentence({ obstacle, log }: CannotVerify, view: View): string {
  const { what } = explain(obstacle, log, view);
  return isFinding(obstacle) ? what : view.words.advice.cannotVerify(what);
}

export function obstacleDetails({ obstacle, log }: CannotVerify, view: View): string[] {
  const { evidence = [], advice, hasNoLog } = explain(obstacle, log, view);
  return [
    ...evidence,
    ...(hasNoLog ? [] : view.log(log)),
    ...advice.flatMap(([text, addition]) => [
      '',
      ...view.prose(text),
      ...(addition ? additionLines(addition, view) : []),
    ]),
  ];
}

function explain(obstacle: Obstacle, log: readonly string[], view: View): Explanation {
  const lacksTables = log.some((line) => missingTable.test(line));
  const tables: Advice[] = lacksTables ? [[view.words.advice.needsTables, setupAddition('./migrations', view)]] : [];
  if (isOfClient(obstacle)) return { ...explainClient(obstacle, view), hasNoLog: log.length === 0 };
  return isOfStart(obstacle) ? explainStart(obstacle, log, tables, view) : explainRun(obstacle, log, tables, view);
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
type OfStart = Extract<Obstacle, { kind: (typeof startKinds)[number] }>;

function isOfStart(obstacle: Obstacle): obstacle is OfStart {
  return startKinds.some((kind) => kind === obstacle.kind);
}

/** `tables` has the advice to add migrations if the log mentions a missing table, and is empty otherwise. */
function explainStart(obstacle: OfStart, log: readonly string[], tables: Advice[], view: View): Explanation {
  const { service, lang } = view;
  const words = view.words.advice;
  const { postgresVariable, kafkaVariable } = variablesFor(log);
  const longer = { lines: [`start-timeout: ${Math.ceil((3 * service.startTimeout) / 1000)}s`] };
  const slowStart = [words.slowStart(durationText(service.startTimeout, lang)), longer] as const;
  switch (obstacle.kind) {
    case 'setup-failed': {
      const { step, detail } = obstacle;
      const isCommand = service.setup.some((each) => each.kind === 'run' && each.run === step);
      const place = isCommand ? step : step.replace(`${service.folder}/`, '');
      const cause = isNotFound(detail)
        ? ([words.notFound] as const)
        : ([words.setupCommand, postgresVariable] as const);
      return {
        what: words.setupFailed(cut(place, shown.text)),
        evidence: detail.split('\n', 6).flatMap((line) => view.data(cut(line, shown.text))),
        advice: [isCommand ? cause : [words.setupSql]],
        hasNoLog: !isCommand,
      };
    }
    case 'port-taken':
      return { what: words.portTaken(obstacle.port), advice: [[words.freePort]], hasNoLog: true };
    case 'exits': {
      const what = words.exits(obstacle.process, obstacle.status);
      if (isNotFound(obstacle.status)) return { what, advice: [[words.notFound]] };
      if (log.some((line) => missingCode.test(line))) return { what, advice: [[words.lacksCode]] };
      if (tables.length > 0) return { what, advice: tables };
      const variable = log.some((line) => /kafka|broker|:9092/i.test(line)) ? kafkaVariable : postgresVariable;
      return { what, advice: [obstacle.status === 'exit 0' ? [words.endsAtOnce] : [words.ownVariables, variable]] };
    }
    case 'no-postgres':
      return {
        what: obstacle.database === undefined ? words.noPostgres : words.noDatabase(obstacle.database),
        advice: [
          [words.ownVariables, postgresVariable],
          [words.connectsLater, { lines: ['postgres: { connects: later }'] }],
        ],
      };
    case 'no-kafka':
      return { what: words.noKafka, advice: [...tables, [words.ownVariables, kafkaVariable], slowStart] };
    case 'still-starting': {
      const lines = [`start-timeout: ${Math.ceil(obstacle.milliseconds / 1000)}s`];
      return {
        what: words.stillStarting(durationText(obstacle.milliseconds, lang)),
        advice: [[words.startsSlowly, { lines }]],
      };
    }
    case 'not-listening': {
      const address = `127.0.0.1:\${processes.${obstacle.process}.port}`;
      return {
        what: words.notListening(obstacle.process, obstacle.port),
        advice: [[words.ownPort, variableAddition('HTTP_ADDR', 'PORT', address)], slowStart],
      };
    }
    case 'topic-not-read': {
      const { topic, reads } = obstacle;
      const [other] = reads;
      const what = words.topicNotRead(topic);
      if (other === undefined) return { what, advice: [...tables, [words.readsNothing], slowStart] };
      const moved = (send: string) => (splitSend(send).topic === topic ? `${other}=${splitSend(send).path}` : send);
      const addition: Addition = {
        lines: ['input:', `  - send: { topic: ${yamlText(other)}, value: { id: e1 } }`],
        inCommand: (given) => ({ ...given, send: given.send.map(moved) }),
      };
      return { what, advice: [[words.readsOthers(view.few(reads, 6).join(', ')), addition]] };
    }
  }
}

function explainRun(
  obstacle: Exclude<Obstacle, OfStart | OfClient>,
  log: readonly string[],
  tables: Advice[],
  view: View,
): Explanation {
  const { service } = view;
  const words = view.words.advice;
  switch (obstacle.kind) {
    case 'request-failed': {
      const stub = { lines: ['stubs: { payments: { json: {} } }', `env: { PAYMENTS_URL: "\${stubs.payments.url}" }`] };
      return {
        what: words.requestFailed(inputText(obstacle.input, view), obstacle.status),
        evidence: obstacle.body === '' ? [] : view.data(words.response(cut(obstacle.body.trim(), shown.text)), 2),
        advice:
          tables.length > 0
            ? tables
            : [
                [words.needsRows, setupAddition('./seed.sql', view)],
                service.stubs.length > 0 ? [words.checkStub] : [words.needsPeer, stub],
              ],
      };
    }
    case 'nothing-changed': {
      const { statuses } = obstacle;
      const check = statuses.length > 0 ? words.checkRequest : words.checkRecord;
      return {
        what: words.nothingChanged,
        evidence: statuses.length > 0 ? view.prose(words.statuses([...new Set(statuses)].join(', '))) : [],
        advice: tables.length > 0 ? tables : [[check], [words.needsRows, setupAddition('./seed.sql', view)]],
      };
    }
    case 'never-quiet':
      return {
        what: words.neverQuiet(obstacle.input < 0 ? null : inputText(obstacle.input, view)),
        evidence: listed(words.keepsChanging, obstacle.differences, view),
        advice: [[words.ignoreBackground, ignoring(obstacle.differences, view)]],
      };
    case 'work-repeats':
      return {
        what: words.workRepeats(inputText(obstacle.input, view)),
        evidence: listed(words.keepsChanging, obstacle.differences, view),
        advice: [[words.findLoop]],
      };
    case 'clean-runs-differ':
    case 'work-varies':
      return explainDisagreement(obstacle, log, view);
    case 'unhandled':
      return {
        what: words.unhandled(inputText(obstacle.input, view)),
        evidence: view.prose(
          words.leavesRecord(obstacle.group, obstacle.topic, durationText(service.patience, view.lang)),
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
      const [why = '', ...cure] = refusedText(obstacle, view).split(/\. (?=\p{Lu})/u);
      return {
        what: obstacle.server === 'stub' ? why : words.refused(obstacle.server, why),
        advice: cure.length > 0 ? [[cure.join('. ')]] : [],
      };
    }
    case 'slot-not-read':
      return { what: words.slotNotRead(obstacle.source), advice: [[words.readSlotAtStart]] };
    case 'too-many-rows':
      return { what: words.tooManyRows(obstacle.table, obstacle.limit), advice: [[words.fewerRows]], hasNoLog: true };
  }
}

/** Does not suggest `ignore` for a row, an event or a call that is missing or extra. */
function explainDisagreement(
  { kind, differences }: Extract<Obstacle, { kind: 'clean-runs-differ' | 'work-varies' }>,
  log: readonly string[],
  view: View,
): Explanation {
  const words = view.words.advice;
  const mayBeRandom = kind === 'clean-runs-differ' && differences.every((each) => each.kind === 'changed');
  return {
    what: kind === 'work-varies' ? words.workVaries : words.runsDiffer,
    evidence: listed(words.secondRun, differences, view),
    advice: [
      mayBeRandom ? [words.ignoreRandom, ignoring(differences, view)] : [words.findRace],
      ...(view.service.parallel ? [[words.sharedState, { lines: ['parallel: false'] }] as const] : []),
    ],
    hasNoLog: log.length === 0,
  };
}

function isNotFound(status: string): boolean {
  return status === 'exit 126' || status === 'exit 127';
}

function setupAddition(path: string, { service }: View): Addition {
  const [database, second] = service.databases ?? [];
  if (database !== undefined)
    return { lines: ['databases:', `  ${second === undefined ? database : 'NAME'}: { setup: [${path}] }`] };
  return {
    lines: service.setup.length === 0 ? [`setup: [${path}]`] : ['setup:', '  # ...', `  - ${path}`],
    inCommand: (given) => ({ ...given, setup: [...given.setup, path] }),
  };
}

function listed(heading: string, differences: readonly Difference[], view: View): string[] {
  return differences.length === 0 ? [] : [...view.prose(heading), ...differenceLines(differences, view)];
}

function ignoring(differences: readonly Difference[], view: View): Addition {
  const entries = [...new Set(differences.flatMap(ignoreEntriesFor))].slice(0, shown.ignores);
  return ignoreAddition(entries.length > 0 ? entries : ['TABLE'], view);
}
