// https://kafka.apache.org/protocol#sasl_handshake

import { assertDefined } from '../../../../common/base/assert.ts';
import type { AnyReply } from '../cluster.ts';
import { errorNumber } from '../codec/error-codes.ts';
import { errorReply } from '../codec/error-reply.ts';
import { encodeReply, type WireRequest } from '../codec/frames.ts';
import type { Credentials } from './credentials.ts';
import { type Mechanism, plain, type SaslRejection, type SaslStep } from './mechanism.ts';

/** With a `rejection`, the connection must close after the reply. */
export interface SaslAnswer {
  readonly reply: Uint8Array | null;
  readonly rejection?: SaslRejection;
}

const scramHashes = new Map<string, 'sha256' | 'sha512'>([
  ['SCRAM-SHA-256', 'sha256'],
  ['SCRAM-SHA-512', 'sha512'],
]);
const mechanisms = ['PLAIN', ...scramHashes.keys()];

/** The authentication of one connection. It is optional, but a client that begins it must finish it. */
export class SaslSession {
  private readonly credentials: Credentials;
  #exchange: { readonly name: string; readonly isBare: boolean; readonly mechanism: Mechanism } | null = null;

  constructor(credentials: Credentials) {
    this.credentials = credentials;
  }

  /** After SaslHandshake v0, the messages of the mechanism are frames of their own, without a request header. */
  get expectsBareMessage(): boolean {
    return this.#exchange?.isBare ?? false;
  }

  /** Such a message has no way to carry an error, so Kafka only closes the connection. */
  answerBareMessage(frame: Uint8Array): SaslAnswer {
    const step = this.#advance(frame);
    if ('rejection' in step) return { reply: null, ...step };
    const challenge = Buffer.from(step.challenge);
    const size = Buffer.alloc(4);
    size.writeInt32BE(challenge.length);
    return { reply: Buffer.concat([size, challenge]) };
  }

  handles({ api }: WireRequest): boolean {
    return this.#exchange !== null || api === 'SaslHandshake' || api === 'SaslAuthenticate';
  }

  async answer(request: WireRequest): Promise<SaslAnswer> {
    const { body, ...answer } = await this.#answer(request);
    return { ...answer, reply: encodeReply(request, body) };
  }

  async #answer(request: WireRequest): Promise<{ readonly body: AnyReply; readonly rejection?: SaslRejection }> {
    const exchange = this.#exchange;
    if (!exchange && request.api === 'SaslHandshake') {
      const name = request.body.mechanism;
      if (!mechanisms.includes(name)) {
        const body = { errorCode: errorNumber('UNSUPPORTED_SASL_MECHANISM'), mechanisms };
        return { body, rejection: { reason: 'sasl-mechanism', mechanism: name } };
      }
      const hash = scramHashes.get(name);
      const mechanism = hash ? (await import('./scram.ts')).scram(hash, this.credentials) : plain;
      this.#exchange = { name, isBare: request.version === 0, mechanism };
      return { body: { mechanisms } };
    }
    if (!exchange || request.api !== 'SaslAuthenticate') {
      const detail = `${request.api} came ${exchange ? 'before the end of the exchange' : 'without a SaslHandshake'}`;
      return {
        body: errorReply(request, 'ILLEGAL_SASL_STATE', detail),
        rejection: { reason: 'sasl-exchange', detail },
      };
    }
    const step = this.#advance(request.body.authBytes);
    if ('challenge' in step) return { body: { authBytes: Buffer.from(step.challenge) } };
    // Kafka's text, which applications may match.
    const message = `Authentication failed during authentication due to invalid credentials with SASL mechanism ${exchange.name}`;
    return { body: errorReply(request, 'SASL_AUTHENTICATION_FAILED', message), ...step };
  }

  #advance(message: Uint8Array): SaslStep {
    const exchange = assertDefined(this.#exchange, 'SASL exchange');
    const step = exchange.mechanism(Buffer.from(message).toString());
    this.#exchange = 'challenge' in step && step.next ? { ...exchange, mechanism: step.next } : null;
    return step;
  }
}
