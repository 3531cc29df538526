// Accepts any SASL mechanism, with any credentials.

import crypto from 'node:crypto';
import { int32 } from '../../servers/postgres/framing.ts';
import { ByteReader } from '../../servers/wire/kafka/codec/byte-reader.ts';
import { patchForEntry } from './entry-sandbox.ts';

const handshakeKey = 17;
const authenticateKey = 36;
const noError = Buffer.alloc(2);
const noMessage = Buffer.from([0xff, 0xff]);
const unlimitedLifetime = Buffer.alloc(8);
const scramSalt = Buffer.from('the salt of the inbox-sim broker');

/** A SCRAM server must prove that it knows the password. With the broker's salt, every password gives a key of zeros. */
export const scramPatch = patchForEntry(crypto, 'pbkdf2Sync', (_entry, [, salt, , keyBytes], _receiver, real) =>
  salt instanceof Uint8Array && scramSalt.equals(salt) ? Buffer.alloc(keyBytes) : real(),
);

function withSize(...parts: Uint8Array[]): Buffer {
  const bytes = Buffer.concat(parts);
  return Buffer.concat([int32(bytes.length), bytes]);
}

/** Serves SaslHandshake v1 and SaslAuthenticate v0 and v1 on one connection. */
export class SaslServer {
  #mechanism = '';
  /** The first message of each side, once they were sent. */
  #scramStart = '';

  /** Returns the reply with its size, or null for any other request. */
  answer(frame: Buffer): Buffer | null {
    const key = frame.readInt16BE(0);
    if (key !== handshakeKey && key !== authenticateKey) return null;
    const reader = new ByteReader(frame.subarray(2));
    const version = reader.int16();
    const correlationId = reader.bytes(4);
    reader.skip(Math.max(0, reader.int16()));
    if (key === handshakeKey) {
      const mechanismField = frame.subarray(-reader.remaining);
      this.#mechanism = reader.text(reader.int16());
      this.#scramStart = '';
      return withSize(correlationId, noError, int32(1), mechanismField);
    }
    const reply = withSize(Buffer.from(this.#authenticate(reader.text(reader.int32()))));
    return withSize(correlationId, noError, noMessage, reply, ...(version > 0 ? [unlimitedLifetime] : []));
  }

  #authenticate(message: string): string {
    if (this.#mechanism === 'AWS_MSK_IAM') return JSON.stringify({ version: '2020_10_22', 'request-id': 'inbox-sim' });
    const [, bits] = /^SCRAM-SHA-(256|512)$/.exec(this.#mechanism) ?? [];
    if (!bits) return '';
    const fields = message.split(',');
    if (this.#scramStart === '') {
      const reply = `${fields.find((field) => field.startsWith('r='))}broker,s=${scramSalt.toString('base64')},i=4096`;
      // The signature covers neither the header of this message nor the proof in the next one (RFC 5802).
      this.#scramStart = `${fields.slice(2)},${reply}`;
      return reply;
    }
    const sign = (key: Buffer, text: string) => crypto.createHmac(`sha${bits}`, key).update(text).digest();
    const serverKey = sign(Buffer.alloc(Number(bits) / 8), 'Server Key');
    return `v=${sign(serverKey, `${this.#scramStart},${fields.slice(0, -1)}`).toString('base64')}`;
  }
}
