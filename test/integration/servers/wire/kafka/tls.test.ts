import { X509Certificate } from 'node:crypto';
import { once } from 'node:events';
import { connect } from 'node:net';
import { Duplex } from 'node:stream';
import { connect as connectTls, type TLSSocket } from 'node:tls';
import forge from 'node-forge';
import { beforeAll, expect, test, vi } from 'vitest';
import { findFirstError } from '../../../../../src/servers/wire/kafka/faults/broker-side.ts';
import type { LinkFault } from '../../../../../src/servers/wire/kafka/faults/fault-rule.ts';
import { loadCertificates } from '../../../../../src/servers/wire/tls/authority.ts';
import { scriptedPort } from '../../../../support/kafka/scripted-cluster.ts';

const refused = (rejection: object) => ({ kind: 'refused', clientId: null, rejection });
const heartbeatReply = { errorCode: 0, throttleTimeMs: 0 };

let ca: string;
beforeAll(async () => {
  ({ ca } = await loadCertificates());
});

test.each(['TLSv1.2', 'TLSv1.3'] as const)('%s works beside plaintext, and resumes a session', async (maxVersion) => {
  const { client, events } = await scriptedPort();
  const first = await client({ ca, maxVersion });
  const replies = [await first.ask('Heartbeat', {}), await (await client()).ask('Heartbeat', {})];
  const session = (first.socket as TLSSocket).getSession();
  const second = await client({ ca, maxVersion, session, servername: 'localhost' });
  replies.push(await second.ask('Heartbeat', {}));
  expect([replies, events]).toEqual([[heartbeatReply, heartbeatReply, heartbeatReply], []]);
});

test('the certificate is only for this machine, and cannot sign others', async () => {
  const { socket } = await (await scriptedPort()).client({ ca });
  const certificate = (socket as TLSSocket).getPeerX509Certificate();
  expect([certificate?.subjectAltName, certificate?.ca, new X509Certificate(ca).ca]).toEqual([
    'DNS:localhost, IP Address:127.0.0.1',
    false,
    true,
  ]);
});

test('an expired, self-signed client certificate is accepted', async () => {
  const { publicKey, privateKey } = forge.pki.rsa.generateKeyPair(2048);
  const certificate = Object.assign(forge.pki.createCertificate(), { publicKey, serialNumber: '01' });
  certificate.validity = { notBefore: new Date('2001-01-01'), notAfter: new Date('2002-01-01') };
  certificate.setSubject([{ name: 'commonName', value: 'app' }]);
  certificate.setIssuer(certificate.subject.attributes);
  certificate.sign(privateKey, forge.md.sha256.create());
  const identity = { cert: forge.pki.certificateToPem(certificate), key: forge.pki.privateKeyToPem(privateKey) };
  const app = await (await scriptedPort()).client({ ca, ...identity });
  expect(await app.ask('Heartbeat', {})).toEqual(heartbeatReply);
});

test.each<LinkFault>([
  { kind: 'lost-request' },
  { kind: 'lost-reply' },
  { kind: 'error', code: 'NOT_ENOUGH_REPLICAS' },
  { kind: 'delay', milliseconds: 1 },
  { kind: 'late-reply', milliseconds: 1 },
])('the fault $kind is the same as in plaintext', async (fault) => {
  async function run(tls?: { ca: string }) {
    const { client, port, events, received } = await scriptedPort();
    port.faults.arm({ operation: 'produce', fault });
    const app = await client(tls);
    const reply = await app.ask('Produce', { acks: -1, topicData: [{ name: 'orders', partitionData: [{}] }] }, 9);
    return { result: reply ? findFirstError(reply) : 'closed', events, received };
  }
  expect(await run({ ca })).toEqual(await run());
});

test.each([
  ['does not trust the certificate', {}, { reason: 'tls-abandoned' }],
  [
    'allows only TLS 1.1',
    { minVersion: 'TLSv1.1', maxVersion: 'TLSv1.1', ciphers: 'DEFAULT:@SECLEVEL=0' },
    { reason: 'tls-failed', detail: 'unsupported protocol' },
  ],
] as const)('a client that %s is reported', async (_name, options, rejection) => {
  const { client, events, state } = await scriptedPort();
  await expect(client(options)).rejects.toThrow();
  await vi.waitFor(() => expect([events, state.open]).toEqual([[refused(rejection)], 0]));
});

test('an alert about the certificate is reported', async () => {
  const { port, events } = await scriptedPort();
  // Node sends no alert itself, so only its first message is used.
  const hello = await new Promise<Buffer>((resolve) => {
    connectTls({ socket: new Duplex({ read() {}, write: resolve }), maxVersion: 'TLSv1.2' });
  });
  const unknownCaAlert = Buffer.from('15030300020230', 'hex');
  const socket = connect(port.address).on('error', () => {});
  socket.once('data', () => socket.write(unknownCaAlert)).write(hello);
  await once(socket, 'close');
  await vi.waitFor(() => expect(events).toEqual([refused({ reason: 'certificate' })]));
});

const startOfHello = Buffer.from('160301', 'hex');

test('a client that leaves before it gets the certificate is not blamed for rejecting it', async () => {
  const { port, events, state } = await scriptedPort();
  await once(connect(port.address).resume().end(startOfHello), 'close');
  await vi.waitFor(() => expect([state.nodes.length, state.open]).toEqual([1, 0]));
  expect(events).toEqual([]);
});

test('a handshake that never ends is closed', async () => {
  const { port, events, state } = await scriptedPort(undefined, { requestMilliseconds: 50 });
  const socket = connect(port.address).resume();
  socket.write(startOfHello);
  await once(socket, 'close');
  await vi.waitFor(() => expect(state.open).toBe(0));
  expect(events).toEqual([refused({ reason: 'limit', limit: 'requestMilliseconds' })]);
});
