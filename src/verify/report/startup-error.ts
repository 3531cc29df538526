// Explains why the service, or a step of its setup, did not start.

import { durationText } from '../../common/text/duration.ts';
import { yamlText } from '../../common/yaml/yaml-text.ts';
import { selectProcessLines } from '../model/process-log.ts';
import type { CannotVerify, SetupError } from '../model/setup-error.ts';
import { type Advice, adviseAfterConnection, adviseOnSocketError, guessVariables } from './address-advice.ts';
import { type ConfigSuggestion, splitSend, suggestVariable } from './config-suggestion.ts';
import { ellipsize, type ReportView } from './view.ts';

export interface Explanation {
  readonly summary: string;
  /** Lines that are ready to print. */
  readonly evidence?: readonly string[];
  /** Suggestions, most likely cause first. */
  readonly advice: readonly Advice[];
  /** Set if the service did not run, or its output is irrelevant. */
  readonly hasNoLog?: boolean;
}

const missingCodePattern =
  /MODULE_NOT_FOUND|No module named|Unable to access jarfile|find or load main class|can't open file/;
const kafkaMention = /kafka|broker|:9092/i;
const displayLimits = { text: 300, lines: 6, topics: 6 };

const startupErrorKinds = [
  'setup-failed',
  'port-taken',
  'exits',
  'no-postgres',
  'no-kafka',
  'still-starting',
  'not-listening',
  'topic-not-read',
  'never-fetches',
] as const;
export type StartupError = Extract<SetupError, { kind: (typeof startupErrorKinds)[number] }>;

export function isStartupError(setupError: SetupError): setupError is StartupError {
  return startupErrorKinds.some((kind) => kind === setupError.kind);
}

/**
 * Explains a startup failure. `migrationAdvice` suggests adding migrations if the log mentions a missing table, and is
 * empty otherwise.
 */
export function explainStartupError(
  setupError: StartupError,
  error: CannotVerify,
  migrationAdvice: Advice[],
  view: ReportView,
): Explanation {
  const { service, lang } = view;
  const words = view.words.advice;
  const { postgresVariable, kafkaVariable } = guessVariables(error.log);
  const tripledSeconds = Math.ceil((3 * service.startTimeout) / 1000);
  const longerTimeout = { lines: [`start-timeout: ${tripledSeconds}s`] };
  const slowStartAdvice = {
    text: words.slowStart(durationText(service.startTimeout, lang)),
    suggestion: longerTimeout,
  };
  switch (setupError.kind) {
    case 'setup-failed': {
      const { step, detail } = setupError;
      const isCommand = service.setup.some((setupStep) => setupStep.kind === 'run' && setupStep.run === step);
      const stepName = isCommand ? step : step.replace(`${service.folder}/`, '');
      return {
        summary: words.setupFailed(ellipsize(stepName, displayLimits.text)),
        evidence: detail
          .split('\n', displayLimits.lines)
          .flatMap((line) => view.data(ellipsize(line, displayLimits.text))),
        advice: [isCommand ? adviseOnSetupCommand(detail, error, view) : { text: words.setupSql }],
        hasNoLog: !isCommand,
      };
    }
    case 'port-taken':
      return { summary: words.portTaken(setupError.port), advice: [{ text: words.freePort }], hasNoLog: true };
    case 'exits':
      return {
        summary: words.keepsExiting(setupError.process, setupError.status),
        advice: adviseOnExit(setupError, error, migrationAdvice, view),
      };
    case 'no-postgres': {
      const hasDatabase = setupError.database !== undefined || service.setup.some(({ kind }) => kind === 'sql');
      return {
        summary: setupError.database === undefined ? words.noPostgres : words.noDatabase(setupError.database),
        advice: [
          { text: words.providedVariables, suggestion: postgresVariable },
          { text: words.connectsLater, suggestion: { lines: ['postgres: { connects: later }'] } },
          ...(hasDatabase ? [] : [{ text: words.hasNoDatabase, suggestion: { lines: ['postgres: none'] } }]),
        ],
      };
    }
    case 'no-kafka':
      return {
        summary: words.noKafka,
        advice: [...migrationAdvice, { text: words.providedVariables, suggestion: kafkaVariable }, slowStartAdvice],
      };
    case 'still-starting': {
      const lines = [`start-timeout: ${Math.ceil(setupError.milliseconds / 1000)}s`];
      return {
        summary: words.stillStarting(durationText(setupError.milliseconds, lang)),
        advice: [{ text: words.startsSlowly, suggestion: { lines } }],
      };
    }
    case 'not-listening': {
      const address = `127.0.0.1:\${processes.${setupError.process}.port}`;
      return {
        summary: words.notListening(setupError.process, setupError.port),
        advice: [
          { text: words.providedPort, suggestion: suggestVariable('HTTP_ADDR', 'PORT', address) },
          slowStartAdvice,
        ],
      };
    }
    case 'never-fetches':
      return {
        summary: words.neverFetches(setupError.group, setupError.topic),
        advice: [{ text: setupError.hasListedOffsets ? words.mayBePaused : words.noListOffsets }],
      };
    case 'topic-not-read': {
      const { topic, reads: consumedTopics } = setupError;
      const [consumedTopic] = consumedTopics;
      if (!service.input.some((input) => input.kind === 'send' && input.topic === topic))
        return { summary: words.otherTopicNotRead(topic), advice: [{ text: words.readTopicAtStart }, slowStartAdvice] };
      const summary = words.topicNotRead(topic);
      if (consumedTopic === undefined)
        return { summary, advice: [...migrationAdvice, { text: words.consumesNothing }, slowStartAdvice] };
      const retargetSend = (send: string) =>
        splitSend(send).topic === topic ? `${consumedTopic}=${splitSend(send).path}` : send;
      const suggestion: ConfigSuggestion = {
        lines: ['input:', `  - send: { topic: ${yamlText(consumedTopic)}, value: { id: e1 } }`],
        applyToCommand: (invocation) => ({ ...invocation, send: invocation.send.map(retargetSend) }),
      };
      return {
        summary,
        advice: [
          {
            text: words.consumesOtherTopics(view.truncateList(consumedTopics, displayLimits.topics).join(', ')),
            suggestion,
          },
        ],
      };
    }
  }
}

function adviseOnSetupCommand(status: string, { log, connectedTo }: CannotVerify, view: ReportView): Advice {
  const words = view.words.advice;
  if (isNotFound(status)) return { text: words.notFound };
  if (connectedTo.length > 0) return adviseAfterConnection(log, connectedTo, view);
  return { text: words.setupCommand, suggestion: guessVariables(log).postgresVariable };
}

function adviseOnExit(
  { process, status }: Extract<SetupError, { kind: 'exits' }>,
  { log: serviceLog, connectedTo }: CannotVerify,
  migrationAdvice: Advice[],
  view: ReportView,
): Advice[] {
  const words = view.words.advice;
  const log = view.service.processes.length > 1 ? selectProcessLines(serviceLog, process) : serviceLog;
  if (isNotFound(status)) return [{ text: words.notFound }];
  if (log.some((line) => missingCodePattern.test(line))) return [{ text: words.missingCode }];
  if (migrationAdvice.length > 0) return migrationAdvice;
  const socketAdvice = adviseOnSocketError(process, log, connectedTo, view);
  if (socketAdvice) return socketAdvice;
  if (status === 'exit 0') return [{ text: words.mustStayInForeground }];
  if (connectedTo.length > 0) return [adviseAfterConnection(log, connectedTo, view)];
  const { postgresVariable, kafkaVariable } = guessVariables(log);
  const suggestion = log.some((line) => kafkaMention.test(line)) ? kafkaVariable : postgresVariable;
  return [{ text: words.providedVariables, suggestion }];
}

/** Whether the shell could not find or execute the command. */
function isNotFound(status: string): boolean {
  return status === 'exit 126' || status === 'exit 127';
}
