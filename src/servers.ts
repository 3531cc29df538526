// The entry point `inbox-sim/servers`.

import { createKafkaServer } from './library/servers/kafka-server.ts';
import type { KafkaOptions, KafkaServer, PostgresOptions, PostgresServer } from './serve/server-types.ts';

export type {
  Fault,
  KafkaFaultRule,
  KafkaOptions,
  KafkaRecord,
  KafkaServer,
  NewKafkaRecord,
  PostgresFaultRule,
  PostgresOptions,
  PostgresServer,
  ReadOptions,
  SqlRewrite,
  TopicOptions,
  WaitOptions,
} from './serve/server-types.ts';

/**
 * Starts a simulated Kafka broker in this process, and resolves once it accepts clients on 127.0.0.1.
 * @throws {TypeError | RangeError} if an option is invalid.
 */
export function startKafka(options: KafkaOptions = {}): Promise<KafkaServer> {
  return createKafkaServer(options);
}

/**
 * Creates an empty database on a real PostgreSQL server, behind a proxy that injects faults into commits.
 * @throws {TypeError | RangeError} if an option is invalid.
 */
export async function startPostgres(options: PostgresOptions = {}): Promise<PostgresServer> {
  // A test that needs only Kafka does not load the PostgreSQL driver.
  const { createPostgresServer } = await import('./library/servers/postgres-server.ts');
  return createPostgresServer(options);
}
