import type { ErrorName } from './error-codes.js';

/** The bytes cannot be decoded as the expected message. */
export class BrokenMessage extends Error {
  override readonly name = 'BrokenMessage';
}

/** The codec does not support the request's API key or version. */
export class UnsupportedRequest extends Error {
  constructor(
    /** Kafka's name for the API, or `key 123` for an unknown key. */
    override readonly name: string,
    readonly apiKey: number,
    readonly version: number,
    readonly correlationId: number,
    readonly clientId: string,
  ) {
    super(`version ${version} is not supported`);
  }
}

/** A record batch that the broker must reject. `errorName` is MESSAGE_TOO_LARGE only if the batch exceeds the limit. */
export class BrokenBatch extends Error {
  override readonly name = 'BrokenBatch';

  constructor(
    readonly errorName: ErrorName,
    message: string,
  ) {
    super(message);
  }
}
