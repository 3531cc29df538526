// Reads from a service's log and connections which address it got wrong, if any.

import type { ServerName } from '../model/setup-error.ts';
import { type ConfigSuggestion, suggestVariable } from './config-suggestion.ts';
import type { ReportView } from './view.ts';

export interface Advice {
  readonly text: string;
  readonly suggestion?: ConfigSuggestion;
}

const addressInUse = /EADDRINUSE|address (?:already )?in use|port \d+ (?:is|was) already in use/i;
const connectionRefused = /ECONNREFUSED|connection ?refused|connection to \S+ refused|connect call failed/i;
const postgresVariablePattern = /\b(?!DATABASE_URL\b)[A-Z_]{0,40}(?:DB|DATABASE|POSTGRES|PG)_(?:URL|URI|DSN)\b/;
const kafkaVariablePattern = /\b(?!KAFKA_BROKERS\b)[A-Z_]{0,40}(?:BROKERS?|BROKER_LIST|BOOTSTRAP_SERVERS?)\b/;
const postgresMention = /\b5432\b|postgres|psycopg/i;
const kafkaMention = /\b[12]?9092\b|kafka/i;
const missingFile = /no such file|ENOENT|FileNotFound|NoSuchFile|file does not exist/i;
const serverTitles = { postgres: 'PostgreSQL', kafka: 'Kafka' };

/** Guesses the variable names that the service expects. A service usually logs the name of a missing variable. */
export function guessVariables(log: readonly string[]) {
  const findName = (pattern: RegExp, fallback: string) => pattern.exec(log.join('\n'))?.[0] ?? fallback;
  return {
    postgresVariable: suggestVariable(
      findName(postgresVariablePattern, 'YOUR_DB_VARIABLE'),
      'DATABASE_URL',
      `\${postgres.url}`,
    ),
    kafkaVariable: suggestVariable(
      findName(kafkaVariablePattern, 'YOUR_KAFKA_VARIABLE'),
      'KAFKA_BROKERS',
      `\${kafka.brokers}`,
    ),
  };
}

/** Returns advice for the last socket error in the log of a process that exits, or null if there is none. */
export function adviseOnSocketError(
  process: string,
  log: readonly string[],
  connectedTo: readonly ServerName[],
  view: ReportView,
): Advice[] | null {
  const words = view.words.advice;
  const line = log.findLast((logLine) => addressInUse.test(logLine) || connectionRefused.test(logLine));
  if (line === undefined) return null;
  if (addressInUse.test(line))
    return [
      { text: words.addressInUse, suggestion: suggestVariable('HTTP_PORT', 'PORT', `\${processes.${process}.port}`) },
      { text: words.fixedPort },
    ];
  const refusedConnections = log.filter((logLine) => connectionRefused.test(logLine)).join('\n');
  const { postgresVariable, kafkaVariable } = guessVariables(log);
  if (postgresMention.test(refusedConnections) && !connectedTo.includes('postgres'))
    return [{ text: `${words.refusedBy('PostgreSQL')} ${words.providedVariables}`, suggestion: postgresVariable }];
  if (kafkaMention.test(refusedConnections) && !connectedTo.includes('kafka'))
    return [{ text: `${words.refusedBy('Kafka')} ${words.providedVariables}`, suggestion: kafkaVariable }];
  if (connectedTo.length > 0) return [{ text: words.connectionRefused }];
  return [{ text: words.connectionRefused }, { text: words.providedVariables }];
}

/** For a command that reached a server, and then failed. It suggests only a variable for the other server that the log names. */
export function adviseAfterConnection(
  log: readonly string[],
  connectedTo: readonly ServerName[],
  view: ReportView,
): Advice {
  const words = view.words.advice;
  const lastLine = log.at(-1) ?? '';
  const { postgresVariable, kafkaVariable } = guessVariables([lastLine]);
  if (!connectedTo.includes('postgres') && postgresVariablePattern.test(lastLine))
    return { text: words.providedVariables, suggestion: postgresVariable };
  if (!connectedTo.includes('kafka') && kafkaVariablePattern.test(lastLine))
    return { text: words.providedVariables, suggestion: kafkaVariable };
  const observation = words.failedAfterConnecting(connectedTo.map((server) => serverTitles[server]));
  return { text: log.some((line) => missingFile.test(line)) ? `${observation} ${words.missingFile}` : observation };
}
