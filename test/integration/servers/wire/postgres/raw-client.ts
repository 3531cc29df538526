// A client that sends any bytes and turns each reply into a line of text.

import { connect, type Socket } from 'node:net';
import pg from 'pg';
import { MessageBody } from '../../../../../src/servers/wire/postgres/message-body.ts';

const int16 = (value: number) => Buffer.from([value >> 8, value]);
export const int32 = (value: number) => Buffer.from([value >> 24, value >> 16, value >> 8, value]);
const list = (items: Buffer[]) => Buffer.concat([int16(items.length), ...items]);

/** Strings get their final zero byte. */
export function message(type: string, ...fields: (Buffer | string)[]): Buffer {
  const body = Buffer.concat(fields.map((field) => (typeof field === 'string' ? Buffer.from(`${field}\0`) : field)));
  return Buffer.concat([Buffer.from(type), int32(body.length + 4), body]);
}

export const sync = message('S');
export const flush = message('H');
export const terminate = message('X');
export const query = (text: string) => message('Q', text);
export const parse = (text: string, name = '', types: number[] = []) =>
  message('P', name, text, list(types.map(int32)));
export const execute = (portal = '', maxRows = 0) => message('E', portal, int32(maxRows));
export const describeOf = (kind: string, name = '') => message('D', kind + name);
export const close = (kind: string, name = '') => message('C', kind + name);
export const run = (text: string) => Buffer.concat([parse(text), bind(), execute()]);
export const startup = (parameters: Record<string, string>, version = 3 << 16) =>
  message('', int32(version), ...Object.entries(parameters).flat(), '');

interface Binding {
  portal?: string;
  statement?: string;
  formats?: number[];
  values?: (Buffer | string | null)[];
  results?: number[];
}

export function bind({ portal = '', statement = '', formats = [], values = [], results = [] }: Binding = {}): Buffer {
  const encoded = values.map((value) =>
    value === null ? int32(-1) : Buffer.concat([int32(Buffer.byteLength(value)), Buffer.from(value)]),
  );
  return message('B', portal, statement, list(formats.map(int16)), list(encoded), list(results.map(int16)));
}

export class RawClient {
  readonly socket: Socket;
  /** The body of BackendKeyData. */
  key: Buffer = Buffer.alloc(0);
  private input = Buffer.alloc(0);
  private readonly chunks: AsyncIterator<Buffer>;

  constructor(socket: Socket) {
    this.socket = socket;
    this.chunks = socket[Symbol.asyncIterator]();
  }

  static open(port: number): RawClient {
    return new RawClient(connect({ port, host: '127.0.0.1', noDelay: true }));
  }

  /** Lets node-postgres authenticate, then takes over its socket. */
  static async login(connectionString: string): Promise<RawClient> {
    const client = new pg.Client({ connectionString }).on('error', () => {});
    await client.connect();
    return new RawClient((client.connection.stream as Socket).removeAllListeners('data').pause());
  }

  send(...messages: Buffer[]): this {
    this.socket.write(Buffer.concat(messages));
    return this;
  }

  /** Null if the connection closes first. */
  async bytes(count: number): Promise<Buffer | null> {
    while (this.input.length < count) {
      const { done, value } = await this.chunks.next();
      if (done) return null;
      this.input = Buffer.concat([this.input, value]);
    }
    const bytes = this.input.subarray(0, count);
    this.input = this.input.subarray(count);
    return bytes;
  }

  /** The replies up to one of `lastType`, or up to the end of the connection. Notices are left out. */
  async replies(lastType?: string): Promise<string[]> {
    const lines: string[] = [];
    for (;;) {
      const header = await this.bytes(5);
      const body = header && (await this.bytes(header.readInt32BE(1) - 4));
      if (!header || !body) return lines;
      const type = header.toString('latin1', 0, 1);
      if (type === 'K') this.key = body;
      else if (type !== 'N') lines.push([type, ...fieldsOf(type, body)].join(' ').trim());
      if (type === lastType) return lines;
    }
  }
}

function fieldsOf(type: string, bytes: Buffer): unknown[] {
  const body = new MessageBody(bytes);
  const strings = bytes.toString().split('\0');
  // Everything but the message and the position in PostgreSQL's source.
  if (type === 'E') return [...'SCDHPtcn'].flatMap((key) => strings.find((field) => field[0] === key)?.slice(1) ?? []);
  if (type === 'D') return body.list(() => body.value()?.toString('latin1') ?? 'NULL');
  if (type === 'v') return [body.int32().toString(16), ...Array.from({ length: body.int32() }, () => body.string())];
  if (type !== 'T') return 'CSZ'.includes(type) ? strings : [bytes.toString('hex')];
  return body.list(() => {
    const name = body.string();
    const column = body.bytes(18);
    // The type, its size and the format.
    return [name, column.readInt32BE(6), column.readInt16BE(10), column.readInt16BE(16)].join(':');
  });
}
