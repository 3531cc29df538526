import { randomBytes, sign } from 'node:crypto';
import type { Socket } from 'node:net';
import { createSecureContext, TLSSocket, type TLSSocketOptions } from 'node:tls';
import forge from 'node-forge';

export interface Certificates {
  /** The certificate of the authority, as PEM. */
  readonly ca: string;
  /** Starts the server's side of a handshake. */
  secure(tcp: Socket, options: TLSSocketOptions): TLSSocket;
}

/** Both are PEM. */
interface KeyPair {
  readonly publicKey: string;
  readonly privateKey: string;
}

const day = 86_400_000;
const subjectAltNameTypes = { dns: 2, ip: 7 };

/** Creates an authority and the servers' certificate. The authority's key is then discarded, so it signs nothing else. */
export function createCertificates(caKeys: KeyPair, serverKeys: KeyPair): Certificates {
  // With a unique name, a client that trusts an earlier run reports an unknown authority, not a bad signature.
  const ca = draftCertificate(`inbox-sim test CA ${randomBytes(4).toString('hex')}`, caKeys.publicKey);
  ca.setIssuer(ca.subject.attributes);
  // Python's default checks require the key usage and both key identifiers.
  ca.setExtensions([
    { name: 'basicConstraints', critical: true, cA: true },
    { name: 'keyUsage', critical: true, keyCertSign: true },
    { name: 'subjectKeyIdentifier' },
  ]);
  signCertificate(ca, caKeys.privateKey);

  const server = draftCertificate('localhost', serverKeys.publicKey);
  server.setIssuer(ca.subject.attributes);
  server.setExtensions([
    { name: 'keyUsage', critical: true, digitalSignature: true, keyEncipherment: true },
    { name: 'extKeyUsage', serverAuth: true },
    { name: 'authorityKeyIdentifier', keyIdentifier: ca.generateSubjectKeyIdentifier().getBytes() },
    {
      name: 'subjectAltName',
      altNames: [
        { type: subjectAltNameTypes.dns, value: 'localhost' },
        { type: subjectAltNameTypes.ip, ip: '127.0.0.1' },
      ],
    },
  ]);
  signCertificate(server, caKeys.privateKey);

  const secureContext = createSecureContext({
    key: serverKeys.privateKey,
    cert: toPem(server),
    // OpenSSL needs this to resume a session on a server that asks for client certificates.
    sessionIdContext: 'inbox-sim',
  });
  return { ca: toPem(ca), secure: (tcp, options) => new TLSSocket(tcp, { ...options, isServer: true, secureContext }) };
}

/** node-forge's own RSA is many times slower than Node's. */
function signCertificate(certificate: forge.pki.Certificate, privateKey: string): void {
  const signer = {
    sign: () =>
      sign(
        'sha256',
        Buffer.from(forge.asn1.toDer(certificate.tbsCertificate).getBytes(), 'binary'),
        privateKey,
      ).toString('binary'),
  };
  certificate.sign(signer as unknown as forge.pki.rsa.PrivateKey, forge.md.sha256.create());
}

function draftCertificate(commonName: string, publicKey: string): forge.pki.Certificate {
  const certificate = forge.pki.createCertificate();
  certificate.publicKey = forge.pki.publicKeyFromPem(publicKey);
  // The first byte keeps the number positive, and its encoding minimal.
  certificate.serialNumber = `01${randomBytes(15).toString('hex')}`;
  certificate.validity.notBefore = new Date(Date.now() - day);
  certificate.validity.notAfter = new Date(Date.now() + 365 * day);
  certificate.setSubject([{ name: 'commonName', value: commonName }]);
  return certificate;
}

function toPem(certificate: forge.pki.Certificate): string {
  return forge.pki.certificateToPem(certificate).replaceAll('\r', '');
}
