// Reads from a service's log which address it got wrong.

import { type ConfigSuggestion, suggestVariable } from './config-suggestion.js';
import type { ReportView } from './view.js';

export type Advice = readonly [text: string, addition?: ConfigSuggestion];

const addressInUse = /EADDRINUSE|address (?:already )?in use|port \d+ (?:is|was) already in use/i;
const connectionRefused = /ECONNREFUSED|connection ?refused|connection to \S+ refused|connect call failed/i;
const postgresName = /\b(?!DATABASE_URL\b)[A-Z_]{0,40}(?:DB|DATABASE|POSTGRES|PG)_(?:URL|URI|DSN)\b/;
const kafkaName = /\b(?!KAFKA_BROKERS\b)[A-Z_]{0,40}(?:BROKERS?|BROKER_LIST|BOOTSTRAP_SERVERS?)\b/;

/** Guesses the variable names that the service expects. A service usually logs the name of a missing variable. */
export function variablesFor(log: readonly string[]) {
  const findName = (pattern: RegExp, fallback: string) => pattern.exec(log.join('\n'))?.[0] ?? fallback;
  return {
    postgresVariable: suggestVariable(findName(postgresName, 'DB_DSN'), 'DATABASE_URL', `\${postgres.url}`),
    kafkaVariable: suggestVariable(findName(kafkaName, 'BOOTSTRAP_SERVERS'), 'KAFKA_BROKERS', `\${kafka.brokers}`),
  };
}

/** Returns advice for the last socket error in the log of a process that exits, or null if there is none. */
export function adviseOnSocketError(process: string, log: readonly string[], view: ReportView): Advice[] | null {
  const words = view.words.advice;
  const line = log.findLast((logLine) => addressInUse.test(logLine) || connectionRefused.test(logLine));
  if (line === undefined) return null;
  if (addressInUse.test(line))
    return [
      [words.addressInUse, suggestVariable('HTTP_PORT', 'PORT', `\${processes.${process}.port}`)],
      [words.fixedPort],
    ];
  const refusals = log.filter((logLine) => connectionRefused.test(logLine)).join('\n');
  const { postgresVariable, kafkaVariable } = variablesFor(log);
  if (/\b5432\b|postgres|psycopg/i.test(refusals))
    return [[`${words.refusedBy('PostgreSQL')} ${words.ownVariables}`, postgresVariable]];
  if (/\b[12]?9092\b|kafka/i.test(refusals))
    return [[`${words.refusedBy('Kafka')} ${words.ownVariables}`, kafkaVariable]];
  return [[words.connectionRefused], [words.ownVariables]];
}
