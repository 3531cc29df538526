import type { BoundValue } from '../../postgres/backend-reply.ts';
import { sqlState } from '../postgres-framing/sql-state.ts';
import { decodeText, type MessageBody } from './message-body.ts';
import { sqlError } from './wire-error.ts';

/** A client's Bind message. */
export class BindMessage {
  readonly portal: string;
  readonly statement: string;
  readonly resultFormats: readonly number[];
  readonly #values: readonly (Buffer | null)[];
  readonly #isBinary: readonly boolean[];

  constructor(body: MessageBody) {
    this.portal = body.string();
    this.statement = body.string();
    const formats = body.list(() => body.uint16());
    this.#values = body.list(() => body.value());
    this.resultFormats = body.list(() => body.uint16());
    body.expectEnd();
    this.#isBinary = binaryFlags(formats, this.#values.length, 'parameters');
  }

  get parameterCount(): number {
    return this.#values.length;
  }

  /** A value in the binary format stays bytes, because its meaning depends on the parameter's type. */
  readParameters(): BoundValue[] {
    return this.#values.map((value, index) => (value === null || this.#isBinary[index] ? value : decodeText(value)));
  }
}

/** No format code means text, and a single one applies to all values. */
export function binaryFlags(formats: readonly number[], count: number, itemName: 'parameters' | 'columns'): boolean[] {
  if (formats.length > 1 && formats.length !== count) {
    throw sqlError(sqlState.protocolViolation, `bind message has ${formats.length} formats for ${count} ${itemName}`);
  }
  return Array.from({ length: count }, (_, index) => {
    const format = formats[index] ?? formats[0] ?? 0;
    if (format > 1) throw sqlError(sqlState.invalidParameterValue, `unsupported format code: ${format}`);
    return format === 1;
  });
}
