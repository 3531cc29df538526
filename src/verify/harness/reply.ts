import type { IncomingHttpHeaders } from 'node:http';

/** The response to a request, or the end of a command. */
export interface Reply {
  /** The HTTP status or the exit code; null if there is none. */
  readonly status: number | null;
  /** A short part of it, or the reason why there is none. */
  readonly body: string;
  readonly isCommand?: true;
}

/** With all that `save` may read. */
export interface WholeReply {
  readonly reply: Reply;
  readonly text: string;
  readonly headers: IncomingHttpHeaders;
}

export const shownCharacters = 400;
/** `save` reads only so much of a reply. */
export const replyBytes = 1024 * 1024;

export function isSuccess({ status, isCommand }: Reply): boolean {
  return isCommand ? status === 0 : status !== null && status >= 200 && status < 300;
}
