// The input and output protocol of an external handler. See docs/reference/testing/external-handlers.md.

import type { DeliveredRecord, ProgramAnswer } from '../../../common/model/external-handler.ts';

export interface Connection {
  readonly port: number;
  readonly user: string;
  readonly password: string;
  readonly database: string;
}

const loopback = '127.0.0.1';
const nonAsciiPattern = /[\u007f-\uffff]/g;

/** Returns the variables that the contract promises. */
export function contractVariables(connection: Connection, deadLetter?: string): Record<string, string> {
  const { port, user, password, database } = connection;
  const credentials = `${encodeURIComponent(user)}:${encodeURIComponent(password)}`;
  return {
    DATABASE_URL: `postgresql://${credentials}@${loopback}:${port}/${encodeURIComponent(database)}?sslmode=disable`,
    PGHOST: loopback,
    PGPORT: String(port),
    PGUSER: user,
    PGPASSWORD: password,
    PGDATABASE: database,
    PGSSLMODE: 'disable',
    ...(deadLetter !== undefined && { DEAD_LETTER_TOPIC: deadLetter }),
  };
}

/**
 * Masks connection details that differ between runs. This includes the client's port, because drivers log both ends of
 * a broken connection.
 */
export function maskConnection(text: string, { port, password }: Connection): string {
  return text
    .replaceAll(password, 'PASSWORD')
    .replaceAll(encodeURIComponent(password), 'PASSWORD')
    .replace(/127\.0\.0\.1:\d{5}\b/g, `${loopback}:PORT`)
    .replace(new RegExp(`(?<!\\d)${port}(?!\\d)`, 'g'), 'PORT');
}

/**
 * Serializes a record as one line of ASCII JSON, so that it is locale-independent and no reader splits it at U+2028.
 */
export function serializeRecord({ topic, partition, offset, key, value, headers }: DeliveredRecord): string {
  const metadata = JSON.stringify({ topic, partition, offset, key, headers: headers && Object.fromEntries(headers) });
  const withoutClosingBrace = metadata.slice(0, -1);
  const toUnicodeEscape = (character: string) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return `${withoutClosingBrace},"value":${valueJson(value)}}\n`.replace(nonAsciiPattern, toUnicodeEscape);
}

/** Keeps the text of a JSON value, because parsing would round big numbers. */
function valueJson(value: string | null): string {
  if (value === null) return 'null';
  try {
    JSON.parse(value);
    // Valid JSON has line breaks only between its tokens.
    return value.replace(/[\r\n]/g, '');
  } catch {
    return JSON.stringify(value);
  }
}

/** Parses a handler's answer. Returns null if the line is log output. */
export function parseAnswer(line: string, mayReject = false): ProgramAnswer | null {
  if (line === 'applied' || line === 'already-applied') return { kind: 'answer', outcome: line, reason: null };
  const answerWithReason = (outcome: 'unknown' | 'rejected'): ProgramAnswer => ({
    kind: 'answer',
    outcome,
    reason: line.slice(`${outcome}:`.length).trim(),
  });
  if (line.startsWith('unknown:')) return answerWithReason('unknown');
  if (mayReject && line.startsWith('rejected:')) return answerWithReason('rejected');
  return null;
}
