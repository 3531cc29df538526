export type TlsRejection =
  /** The client sent an alert about our certificate. */
  | { readonly reason: 'certificate' }
  /**
   * The client received our certificate, and disconnected without an alert. Node and asyncio reject a certificate like
   * this, but a client that is killed or times out looks the same.
   */
  | { readonly reason: 'tls-abandoned' }
  /** `detail` is OpenSSL's reason. */
  | { readonly reason: 'tls-failed'; readonly detail: string };

export const isTlsRejection = (rejection: { readonly reason: string }): rejection is TlsRejection =>
  ['certificate', 'tls-abandoned', 'tls-failed'].includes(rejection.reason);
