import type { IncomingHttpHeaders } from 'node:http';

/** The response to a request, or the result of a command. */
export interface Reply {
  /** The HTTP status or the exit code; null if there is none. */
  readonly status: number | null;
  /** An excerpt of the body, or the reason why there was no response. */
  readonly body: string;
  readonly isCommand?: true;
  /** Set if the body reports a failure despite a 2xx status. */
  readonly hasError?: true;
}

/** A reply with the body and headers that `save` can read. */
export interface FullReply {
  readonly reply: Reply;
  readonly text: string;
  readonly headers: IncomingHttpHeaders;
}

export const maxExcerptChars = 400;
/** The maximum size of a reply that `save` reads. */
export const maxReplyBytes = 1024 * 1024;

export function isSuccess(reply: Reply): boolean {
  return hasSuccessStatus(reply) && !reply.hasError;
}

export function hasSuccessStatus({ status, isCommand }: Omit<Reply, 'body'>): boolean {
  return isCommand ? status === 0 : status !== null && status >= 200 && status < 300;
}

/** A 4xx or 5xx status, as a JSON value or in an HTTP status line. */
const nestedErrorStatus = /:\s*"?[45]\d\d"?\s*[,}]|HTTP\/[\d.]+ [45]\d\d/;
const multiStatus = 207;

/** Detects a failure reported with a 2xx status, as in Multi-Status (RFC 4918), GraphQL and JSON-RPC 2.0. */
export function reportsError(status: number | null, body: string): boolean {
  if (!hasSuccessStatus({ status })) return false;
  if (status === multiStatus) return nestedErrorStatus.test(body);
  try {
    const { errors, jsonrpc, error } = JSON.parse(body);
    const isGraphqlError = Array.isArray(errors) && typeof errors[0]?.message === 'string';
    const isJsonRpcError = jsonrpc === '2.0' && Boolean(error);
    return isGraphqlError || isJsonRpcError;
  } catch {
    return false;
  }
}
