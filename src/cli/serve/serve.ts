import { unlessAborted } from '../../common/api/abort.ts';
import { fileErrorText } from '../../common/messages/common-messages.ts';
import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import type { Backend } from '../../serve/backend.ts';
import { openBackendPort } from '../../serve/listen.ts';
import type { OmittedCounts, ServeWording } from '../../serve/messages/serve.en.ts';
import { PortFaults } from '../../serve/port-faults.ts';
import { kafkaEventToJson, withJson } from '../../serve/report/json-events.ts';
import { PortNarrator } from '../../serve/report/port-narrator.ts';
import type { ServeRule } from '../../serve/report/rule-text.ts';
import type { ServeLine } from '../../serve/report/serve-line.ts';
import { parseRule } from '../../serve/rule-parser.ts';
import { localServer } from '../../servers/local-postgres/option.ts';
import type { Address } from '../../servers/wire/kafka/cluster.ts';
import type { PortEvent } from '../../servers/wire/kafka/port-event.ts';
import { credentialPattern, withDefaultCredentials } from '../../servers/wire/kafka/sasl/credentials.ts';
import type { KafkaContents } from '../../simulator/engine/kafka-contents.ts';
import { exitCodes } from '../../terminal/exit-codes.ts';
import { interruptSignal } from '../../terminal/interrupt.ts';
import { cliMessages as cliWords } from '../../terminal/messages/cli-messages.ts';
import { writeStderr } from '../../terminal/stderr.ts';
import { bugText } from '../../terminal/version.ts';
import { openConsole } from './console.ts';
import { Controls } from './controls.ts';
import { categorizeEvent, LineFeed } from './line-feed.ts';
import type { PostgresPort } from './postgres-port.ts';
import { formatReadyLines } from './ready-lines.ts';
import type { ServeFlags } from './serve-flags.ts';
import { closePort, exitIfOutputUnread } from './shutdown.ts';

/** Serves the Kafka protocol until the user quits, a signal arrives or stdout closes. Returns the exit code. */
export async function serve(target: string | undefined, flags: ServeFlags): Promise<number> {
  const narrator = new PortNarrator({ lang: currentLanguage(), now: Date.now, bugText });
  const { words } = narrator;
  const rules = (flags.fault ?? []).map((text) => parseFlagRule(text, words));
  checkPostgresFlags(flags, rules, words);
  const credentials = readCredentials(flags, words);
  const { scenario, contents, sentences } = await readContents(target, flags, words);
  const { sink, hint, listen } = await openConsole(flags, words);
  const feed = new LineFeed(sink, (counts) => describeOmitted(counts, narrator));
  let hasInternalError = false;
  const report = (event: PortEvent) => {
    hasInternalError ||= event.kind === 'bug';
    const lines = narrator.describe(event);
    if (lines) feed.add(() => withJson(lines(), (text) => kafkaEventToJson(event, text)), categorizeEvent(event));
  };
  const signal = interruptSignal();
  const backend = await unlessAborted(createBackend(flags, contents, words, report, signal), signal);
  if (!backend) return signal.reason as number;
  const port = await openBackendPort(
    backend,
    { port: flags.kafkaPort ?? 0, portOption: '--kafka-port', words, credentials },
    report,
  );
  const shutdownContext = { port, backend, feed, words, signal };
  const caFile = flags.tls ? new (await import('../../serve/ca-file.ts')).CaFile(words) : null;
  let tlsCa: string | null = null;
  let postgres: PostgresPort | null = null;
  try {
    if (caFile) tlsCa = await caFile.open();
    if (flags.kafka) await fillWithStatus(backend, port.address, contents, words);
    if (flags.postgres !== undefined) {
      const { openPostgresPort } = await import('./postgres-port.ts');
      const reportBug = (error: unknown) => report({ kind: 'bug', error });
      postgres = await openPostgresPort({
        postgres: flags.postgres,
        port: flags.postgresPort ?? 0,
        temporary: { version: flags.postgresVersion, locale: flags.postgresLocale, mapNames: flags.postgresMapNames },
        scenario,
        narrator,
        feed,
        reportBug,
      });
    }
  } catch (error) {
    await Promise.all([closePort(shutdownContext), caFile?.close()]);
    if (signal.aborted) return signal.reason as number;
    throw error;
  }
  const controls = new Controls(new PortFaults(port.faults, postgres?.faults ?? null), backend.cluster, narrator, feed);
  for (const rule of rules) controls.arm(rule);
  const paragraphs = [
    joinSentences([backend.description, words.security(tlsCa !== null), hint]),
    joinSentences([...sentences, backend.settingsNote]),
    postgres?.description ?? '',
  ];
  const code = await untilStopped(signal, (stop) => {
    const databaseUrl = postgres?.url ?? null;
    process.stdout.write(formatReadyLines({ address: port.address, databaseUrl, credentials, tlsCa }, flags));
    feed.start(paragraphs.flatMap((text): ServeLine[] => (text === '' ? [] : [{ text, tone: 'quiet' }])));
    return listen(controls, stop);
  });
  feed.finish(controls.unfiredLines());
  const cleanupResults = await Promise.all([closePort(shutdownContext), postgres?.close(), caFile?.close()]);
  const isClean = !cleanupResults.includes(false);
  const codeWithoutBug = isClean ? code : exitCodes.unexpected;
  const result = hasInternalError ? exitCodes.bug : codeWithoutBug;
  exitIfOutputUnread(result);
  return result;
}

function joinSentences(sentences: readonly (string | null)[]): string {
  return sentences.filter((sentence) => sentence !== null).join(' ');
}

function checkPostgresFlags(flags: ServeFlags, rules: readonly ServeRule[], words: ServeWording): void {
  const { postgres, postgresPort, postgresVersion, postgresLocale, postgresMapNames } = flags;
  const needsPostgres = postgresPort !== undefined || rules.some(({ operation }) => operation === 'commit');
  if (postgres === undefined && needsPostgres) throw new UsageError(words.postgres.missingFlag);
  if (postgres === localServer) return;
  if (postgresVersion !== undefined) throw new UsageError(words.postgres.needsLocal('--postgres-version'));
  if (postgresLocale !== undefined) throw new UsageError(words.postgres.needsLocal('--postgres-locale'));
  if (postgresMapNames && postgres === undefined)
    throw new UsageError(words.postgres.needsLocal('--postgres-map-names'));
}

/** Commander's own message for an invalid value would print the password. */
function readCredentials({ kafkaUsername: username, kafkaPassword: password }: ServeFlags, words: ServeWording) {
  for (const [flag, value] of Object.entries({ '--kafka-username': username, '--kafka-password': password }))
    if (value !== undefined && !credentialPattern.test(value)) throw new UsageError(words.wrongCredential(flag));
  return withDefaultCredentials({ username, password });
}

function parseFlagRule(text: string, words: ServeWording): ServeRule {
  try {
    return parseRule(text, words.wrongRule);
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(words.wrongFlag(text, error.message)) : error;
  }
}

/** The YAML parser and the engine are loaded only if a scenario is given. */
async function readContents(target: string | undefined, { topic = [], branch }: ServeFlags, words: ServeWording) {
  if (target === undefined && branch !== undefined) throw new UsageError(words.branchNeedsScenario);
  const empty: KafkaContents = { settings: {}, topics: [], records: [], offsets: [] };
  const { scenario, contents, sentences } =
    target === undefined
      ? { scenario: null, contents: empty, sentences: [] }
      : await (await import('./scenario-contents.ts')).scenarioContents(target, branch, words);
  const duplicateTopic = topic.find(({ name }) => contents.topics.some((existing) => existing.name === name));
  if (duplicateTopic) throw new UsageError(words.topicOfScenario(duplicateTopic.name));
  const topics = [...contents.topics, ...topic.map((newTopic) => ({ ...newTopic, config: {} }))];
  return { scenario, contents: { ...contents, topics }, sentences };
}

async function createBackend(
  { kafka }: ServeFlags,
  contents: KafkaContents,
  words: ServeWording,
  report: (event: PortEvent) => void,
  signal: AbortSignal,
): Promise<Backend> {
  return kafka
    ? (await import('../../serve/real-backend.ts')).createRealBackend(kafka, contents, words, signal)
    : (await import('../../serve/simulated-backend.ts')).createSimulatedBackend(contents, words, report);
}

async function fillWithStatus(backend: Backend, address: Address, { records }: KafkaContents, words: ServeWording) {
  const { StatusLine } = await import('../../terminal/interactive/status-line.ts');
  let sentCount = 0;
  const status = new StatusLine().autoRefresh(() => words.loading(sentCount, records.length));
  const onProgress = (count: number) => {
    sentCount = count;
  };
  await backend.fill(address, onProgress).finally(() => status.end());
}

function describeOmitted(counts: OmittedCounts, narrator: PortNarrator): ServeLine {
  const message = narrator.words.omittedLines(counts);
  return { ...narrator.line('…', message, 'quiet'), json: () => [{ type: 'omitted', message }] };
}

/**
 * Calls `begin`, waits for a reason to stop, and then calls the cleanup function that `begin` returned. Resolves to the
 * exit code.
 */
async function untilStopped(signal: AbortSignal, begin: (stop: (code: number) => void) => () => void): Promise<number> {
  const { stdout } = process;
  const { promise: stopped, resolve: stop } = Promise.withResolvers<number>();
  const onError = (error: NodeJS.ErrnoException) => {
    const isClosed = ['EPIPE', 'ECONNRESET', 'EIO'].includes(error.code ?? '');
    if (!isClosed) writeStderr(`inbox-sim: ${cliWords().cannotWriteStdout(fileErrorText(error))}\n`);
    stop(isClosed ? exitCodes.success : exitCodes.usage);
  };
  stdout.once('error', onError);
  const cleanUp = begin(stop);
  const code = await unlessAborted(stopped, signal);
  cleanUp();
  stdout.off('error', onError);
  return code ?? (signal.reason as number);
}
