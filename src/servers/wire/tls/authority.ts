import { generateKeyPair } from 'node:crypto';
import { promisify } from 'node:util';
import type { Certificates } from './certificates.ts';

let certificates: Promise<Certificates> | undefined;

/** All servers of this process share one throwaway certificate authority, which is created on first use. */
export function loadCertificates(): Promise<Certificates> {
  // A client's first handshake may wait for this, and kafkajs allows only 1 s. So the three steps run in parallel.
  certificates ??= Promise.all([generateKeys(), generateKeys(), import('./certificates.ts')]).then(
    ([caKeys, serverKeys, { createCertificates }]) => createCertificates(caKeys, serverKeys),
  );
  return certificates;
}

function generateKeys() {
  return promisify(generateKeyPair)('rsa', {
    modulusLength: 2048,
    publicKeyEncoding: { type: 'spki', format: 'pem' },
    privateKeyEncoding: { type: 'pkcs8', format: 'pem' },
  });
}
