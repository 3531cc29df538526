import { describe, expect, test } from 'vitest';
import { findFirstError } from '../../../../../src/servers/wire/kafka/faults/broker-side.ts';
import type { Mechanism, SaslStep } from '../../../../../src/servers/wire/kafka/sasl/mechanism.ts';
import { scram } from '../../../../../src/servers/wire/kafka/sasl/scram.ts';
import { scriptedPort } from '../../../../support/kafka/scripted-cluster.ts';

const refused = (rejection: object) => ({ kind: 'refused', clientId: 'app', rejection });
const brokenExchange = { reason: 'sasl-exchange', detail: expect.any(String) };
const withSize = (text: string) => Buffer.concat([Buffer.of(0, 0, 0, text.length), Buffer.from(text)]);

describe('SCRAM, on the example of RFC 7677,', () => {
  const serverNonce = '%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0';
  const nonce = `rOprNGfwEbeRWgbNEkqO${serverNonce}`;
  const salt = 'W22ZaJ0SNY7soEsUEjb6gQ==';
  const clientFirst = 'n,,n=user,r=rOprNGfwEbeRWgbNEkqO';
  const clientFinal = `c=biws,r=${nonce},p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=`;

  function exchange(messages: readonly string[], credentials = {}): unknown[] {
    const given = { username: 'user', password: 'pencil', ...credentials };
    let mechanism: Mechanism | undefined = scram('sha256', given, Buffer.from(salt, 'base64'), serverNonce);
    return messages.map((message) => {
      const step: SaslStep = mechanism!(message);
      if ('rejection' in step) return step.rejection;
      mechanism = step.next;
      return step.challenge;
    });
  }

  const serverFirst = `r=${nonce},s=${salt},i=4096`;

  test('proves that it knows the password', () => {
    expect(exchange([clientFirst, clientFinal])).toEqual([
      serverFirst,
      'v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=',
    ]);
  });

  test('unescapes the user name, and allows an identity and extensions', () => {
    const first = 'n,a=x,n=a=2Cb=3D2C,r=rOprNGfwEbeRWgbNEkqO,tokenauth=false';
    expect(exchange([first], { username: 'a,b=2C' })).toEqual([serverFirst]);
  });

  test.each([
    ['another user', [clientFirst], { username: 'anna' }, { reason: 'sasl-username', username: 'user' }],
    [
      'another password',
      [clientFirst, clientFinal],
      { password: 'pen' },
      { reason: 'sasl-password', username: 'user' },
    ],
    ['channel binding', [clientFirst.replace('n', 'p=tls-unique')], {}, brokenExchange],
    ['another nonce', [clientFirst, clientFinal.replace('k0', 'k1')], {}, brokenExchange],
    ['a repeated nonce', [clientFirst, clientFinal.replace('r=', 'r=rOprNGfwEbeRWgbNEkqO')], {}, brokenExchange],
    ['no proof', [clientFirst, `c=biws,r=${nonce}`], {}, brokenExchange],
  ])('rejects %s', (_name, messages, credentials, rejection) => {
    expect(exchange(messages, credentials).at(-1)).toEqual(rejection);
  });
});

describe('the port', () => {
  test.each([0, 1, 2])('accepts any PLAIN password in SaslAuthenticate v%i, unseen by the cluster', async (version) => {
    const { client, events, received } = await scriptedPort();
    const app = await client();
    const replies = [
      await app.ask('SaslHandshake', { mechanism: 'PLAIN' }, 1),
      await app.ask('SaslAuthenticate', { authBytes: Buffer.from('\0anna\0anything') }, version),
      await app.ask('Heartbeat', {}),
    ];
    expect(replies).toMatchObject([
      { errorCode: 0, mechanisms: ['PLAIN', 'SCRAM-SHA-256', 'SCRAM-SHA-512'] },
      { errorCode: 0, sessionLifetimeMs: 0 },
      { errorCode: 0 },
    ]);
    expect([events, received.map(({ api }) => api)]).toEqual([[], ['Heartbeat']]);
  });

  test('takes bare messages after SaslHandshake v0, however short', async () => {
    const { client, events } = await scriptedPort();
    const app = await client();
    await app.ask('SaslHandshake', { mechanism: 'PLAIN' }, 0);
    app.socket.write(withSize('\0a\0b'));
    expect([await app.frame(), await app.ask('Heartbeat', {}), events]).toEqual([
      Buffer.alloc(0),
      { errorCode: 0, throttleTimeMs: 0 },
      [],
    ]);
  });

  test('closes without a reply if a bare message fails', async () => {
    const { client, events } = await scriptedPort();
    const app = await client();
    await app.ask('SaslHandshake', { mechanism: 'SCRAM-SHA-256' }, 0);
    app.socket.write(withSize('n,,n=anna,r=abc'));
    expect([await app.closed, events]).toEqual([
      Buffer.alloc(0),
      [refused({ reason: 'sasl-username', username: 'anna' })],
    ]);
  });

  const handshake = (mechanism: string) => ['SaslHandshake', { mechanism }] as const;
  const authenticate = (text: string) => ['SaslAuthenticate', { authBytes: Buffer.from(text) }] as const;

  test.each([
    [
      'another mechanism',
      [handshake('GSSAPI')],
      'UNSUPPORTED_SASL_MECHANISM',
      { reason: 'sasl-mechanism', mechanism: 'GSSAPI' },
    ],
    [
      'an unknown user',
      [handshake('SCRAM-SHA-512'), authenticate('n,,n=anna,r=abc')],
      'SASL_AUTHENTICATION_FAILED',
      { reason: 'sasl-username', username: 'anna' },
    ],
    [
      'a malformed PLAIN message',
      [handshake('PLAIN'), authenticate('anna')],
      'SASL_AUTHENTICATION_FAILED',
      brokenExchange,
    ],
    ['a request during the exchange', [handshake('PLAIN'), ['Heartbeat', {}]], 'ILLEGAL_SASL_STATE', brokenExchange],
    ['a missing handshake', [authenticate('\0a\0b')], 'ILLEGAL_SASL_STATE', brokenExchange],
  ] as const)('answers %s with an error, and closes', async (_name, requests, error, rejection) => {
    const { client, events, received } = await scriptedPort();
    const app = await client();
    let reply: unknown;
    for (const [api, body] of requests) reply = await app.ask(api, body);
    await app.closed;
    expect([findFirstError(reply), events, received]).toEqual([error, [refused(rejection)], []]);
  });
});
