import type { ErrorName } from './error-codes.ts';

/** The bytes cannot be decoded as the expected message. */
export class BrokenMessage extends Error {
  override readonly name = 'BrokenMessage';
}

/** The codec does not support the request's API key or version. */
export class UnsupportedRequest extends Error {
  /** Kafka's name for the API, or `key 123` for an unknown key. */
  override readonly name: string;
  readonly apiKey: number;
  readonly version: number;
  readonly correlationId: number;
  readonly clientId: string;

  constructor(name: string, apiKey: number, version: number, correlationId: number, clientId: string) {
    super(`version ${version} is not supported`);
    this.name = name;
    this.apiKey = apiKey;
    this.version = version;
    this.correlationId = correlationId;
    this.clientId = clientId;
  }
}

/** A record batch that the broker must reject. `errorName` is MESSAGE_TOO_LARGE only if the batch exceeds the limit. */
export class BrokenBatch extends Error {
  readonly errorName: ErrorName;
  override readonly name = 'BrokenBatch';

  constructor(errorName: ErrorName, message: string) {
    super(message);
    this.errorName = errorName;
  }
}
