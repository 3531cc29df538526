import type { SqlValue } from './sql.js';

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

/** SQL values are text, so whole numbers are turned back into JSON numbers. */
export function toJson(fields: Readonly<Record<string, SqlValue>>): string {
  const isSafeIntegerText = (value: unknown) => typeof value === 'string' && /^(?:0|-?[1-9]\d{0,14})$/.test(value);
  return JSON.stringify(fields, (key, value: unknown) =>
    isSafeIntegerText(value) && key !== 'event_id' ? Number(value) : value,
  );
}
