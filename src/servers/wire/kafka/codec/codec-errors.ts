import type { ErrorName } from './error-codes.js';

/** The bytes are not the message that they claim to be. */
export class BrokenMessage extends Error {
  override readonly name = 'BrokenMessage';
}

/** A request with a key or a version that the codec does not have. */
export class UnsupportedRequest extends Error {
  constructor(
    /** Kafka's name of the request, or `key 123` if Kafka has none. */
    override readonly name: string,
    readonly apiKey: number,
    readonly version: number,
    readonly correlationId: number,
    readonly clientId: string,
  ) {
    super(`version ${version} is not supported`);
  }
}

/** Records that the broker cannot take. `errorName` is MESSAGE_TOO_LARGE only if they are over the limit. */
export class BrokenBatch extends Error {
  override readonly name = 'BrokenBatch';

  constructor(
    readonly errorName: ErrorName,
    message: string,
  ) {
    super(message);
  }
}
