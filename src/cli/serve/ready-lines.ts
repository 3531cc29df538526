import type { Address } from '../../servers/wire/kafka/cluster.ts';
import type { Credentials } from '../../servers/wire/kafka/sasl/credentials.ts';
import type { ServeFlags } from './serve-flags.ts';

export interface ConnectionDetails {
  readonly address: Address;
  readonly databaseUrl: string | null;
  readonly credentials: Credentials;
  readonly tlsCa: string | null;
}

/** Scripts parse these lines, so they are never wrapped or colored. */
export function formatReadyLines(details: ConnectionDetails, { format, kafkaPassword }: ServeFlags): string {
  const { address, databaseUrl, credentials, tlsCa } = details;
  const broker = `${address.host}:${address.port}`;
  const { username } = credentials;
  // The user's own password may be a real one, and the output may go to a CI log.
  const password = kafkaPassword === undefined ? credentials.password : null;
  if (format === 'json')
    return `${JSON.stringify({ type: 'ready', brokers: [broker], databaseUrl, username, password, tlsCa })}\n`;
  const variables = {
    KAFKA_BROKERS: broker,
    DATABASE_URL: databaseUrl,
    KAFKA_USERNAME: username,
    KAFKA_PASSWORD: password,
    TLS_CA: tlsCa,
  };
  return Object.entries(variables)
    .flatMap(([name, value]) => (value === null ? [] : `${name}=${value}\n`))
    .join('');
}
