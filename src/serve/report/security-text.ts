import type { SaslRejection } from '../../servers/wire/kafka/sasl/mechanism.ts';
import type { TlsRejection } from '../../servers/wire/tls/tls-rejection.ts';
import type { ServeWording } from '../messages/serve.en.ts';
import { nameText } from './shown-text.ts';

/** What started the server. The advice names its flags, options or templates. */
export type EntryPoint = keyof ServeWording['offers'];

export function tlsRejectionText(
  rejection: TlsRejection,
  server: 'kafka' | 'postgres',
  { tls, offers }: ServeWording,
  entryPoint: EntryPoint,
): string {
  if (rejection.reason === 'tls-failed') return tls[rejection.reason](rejection.detail);
  return `${tls[rejection.reason]} ${tls.trust[server](offers[entryPoint].ca)}`;
}

export function saslRejectionText(
  rejection: SaslRejection,
  { sasl, offers }: ServeWording,
  entryPoint: EntryPoint,
): string {
  if (rejection.reason === 'sasl-mechanism') return sasl.mechanism(nameText(rejection.mechanism));
  if (rejection.reason === 'sasl-exchange') return sasl.exchange(rejection.detail);
  const { credentials, own } = offers[entryPoint];
  return `${sasl[rejection.reason](nameText(rejection.username))} ${sasl.logIn(credentials, own)}`;
}
