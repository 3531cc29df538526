import type { SqlValue } from './sql.ts';

/** An endpoint's response to a client. */
export interface Response {
  /** The fields of the request. */
  readonly request: Readonly<Record<string, string>>;
  /** An HTTP status code. */
  readonly status: number;
  readonly body: Readonly<Record<string, SqlValue>> | null;
}

/** The status and the body, as in `201 {"id":7}`. Snapshots store this text. */
export function responseText({ status, body }: Pick<Response, 'status' | 'body'>): string {
  return body === null ? String(status) : `${status} ${toJson(body)}`;
}

export function toJson(fields: Readonly<Record<string, SqlValue>>): string {
  return JSON.stringify(fields, (key, value: unknown) => (typeof value === 'string' ? toJsonValue(key, value) : value));
}

/** SQL values are text, so whole numbers are turned back into JSON numbers. */
export function toJsonValue(name: string, value: SqlValue): SqlValue | number {
  const isSafeInteger = /^(?:0|-?[1-9]\d{0,14})$/.test(value ?? '');
  return isSafeInteger && name !== 'event_id' ? Number(value) : value;
}
