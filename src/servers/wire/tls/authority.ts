import type { Certificates } from './certificates.ts';

let certificates: Promise<Certificates> | undefined;

/** All servers of this process share one throwaway certificate authority, which is created on first use. */
export function loadCertificates(): Promise<Certificates> {
  certificates ??= import('./certificates.ts').then(({ createCertificates }) => createCertificates());
  return certificates;
}
