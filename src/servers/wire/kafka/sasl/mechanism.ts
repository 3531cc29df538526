export type SaslRejection =
  | { readonly reason: 'sasl-mechanism'; readonly mechanism: string }
  | { readonly reason: 'sasl-username' | 'sasl-password'; readonly username: string }
  /** `detail` is in English. */
  | { readonly reason: 'sasl-exchange'; readonly detail: string };

/** The server's answer to one message of the client. Without `next`, the client is authenticated. */
export type SaslStep =
  { readonly challenge: string; readonly next?: Mechanism } | { readonly rejection: SaslRejection };

export type Mechanism = (message: string) => SaslStep;

export const brokenExchange = (detail: string): SaslStep => ({ rejection: { reason: 'sasl-exchange', detail } });

/** The message is an optional identity, a user name and a password (RFC 4616). Any values are accepted. */
export const plain: Mechanism = (message) =>
  message.split('\0').length === 3 ? { challenge: '' } : brokenExchange('a PLAIN message must have three parts');
