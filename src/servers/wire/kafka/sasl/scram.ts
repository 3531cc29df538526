// The server's side of SCRAM (RFC 5802). Like Kafka, it has no channel binding, and does not normalize passwords.

import { createHash, createHmac, pbkdf2Sync, randomBytes } from 'node:crypto';
import type { Credentials } from './credentials.ts';
import { brokenExchange, type Mechanism } from './mechanism.ts';

export type ScramHash = 'sha256' | 'sha512';

/** Kafka's clients require at least this many. */
const iterations = 4096;
const keyBytes = { sha256: 32, sha512: 64 };

/** Captures the message without its header, the user name and the nonce. Extensions are ignored. */
const clientFirstPattern = /^[ny],(?:a=[^,]*)?,(n=([^,]*),r=([^,]+)(?:,.*)?)$/s;
/** Captures the message without its proof, the nonce and the proof. */
const clientFinalPattern = /^(c=[^,]*,r=([^,]*)(?:,.*)?),p=([^,]*)$/s;

/** `salt` and `serverNonce` are for tests. */
export function scram(
  hash: ScramHash,
  credentials: Credentials,
  salt: Buffer = randomBytes(16),
  serverNonce = randomBytes(18).toString('hex'),
): Mechanism {
  const sign = (key: Buffer, text: string) => createHmac(hash, key).update(text).digest();
  return (clientFirst) => {
    const [, bareClientFirst, escapedName = '', clientNonce] = clientFirstPattern.exec(clientFirst) ?? [];
    if (clientNonce === undefined) return brokenExchange('the first SCRAM message is malformed');
    const username = escapedName.replaceAll('=2C', ',').replaceAll('=3D', '=');
    if (username !== credentials.username) return { rejection: { reason: 'sasl-username', username } };
    const nonce = clientNonce + serverNonce;
    const serverFirst = `r=${nonce},s=${salt.toString('base64')},i=${iterations}`;

    const checkProof: Mechanism = (clientFinal) => {
      const [, withoutProof, finalNonce = '', proof] = clientFinalPattern.exec(clientFinal) ?? [];
      if (proof === undefined) return brokenExchange('the final SCRAM message is malformed');
      if (finalNonce === clientNonce + nonce)
        return brokenExchange('it repeats its SCRAM nonce, as librdkafka did before 2.6.1, and Kafka 4 rejects that');
      if (finalNonce !== nonce) return brokenExchange('the final SCRAM message has another nonce');
      const saltedPassword = pbkdf2Sync(credentials.password, salt, iterations, keyBytes[hash], hash);
      const clientKey = sign(saltedPassword, 'Client Key');
      const authMessage = `${bareClientFirst},${serverFirst},${withoutProof}`;
      const clientSignature = sign(createHash(hash).update(clientKey).digest(), authMessage);
      const expectedProof = clientKey.map((byte, index) => byte ^ clientSignature.readUInt8(index));
      if (!Buffer.from(proof, 'base64').equals(expectedProof))
        return { rejection: { reason: 'sasl-password', username } };
      return { challenge: `v=${sign(sign(saltedPassword, 'Server Key'), authMessage).toString('base64')}` };
    };
    return { challenge: serverFirst, next: checkProof };
  };
}
