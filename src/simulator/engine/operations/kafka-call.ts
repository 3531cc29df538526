import type { KafkaOperation, TransactionOperation } from '../../../common/model/names.ts';
import { type ClientExceptionName, injectedMessage, KafkaRejection } from '../../../servers/kafka/errors.ts';
import type { KafkaWorld } from '../world/kafka-world.ts';
import { kafkaClient } from './client-library.ts';
import { type ClientLibrary, type Failure, failureResult, type ServerCall, type ServerResult } from './server-call.ts';

/**
 * The base class of all Kafka requests, which the simulated client passes to `Broker.handle`. Unlike in PostgreSQL, a
 * lost connection rolls nothing back.
 */
export abstract class KafkaCall implements ServerCall {
  readonly world: KafkaWorld;
  abstract readonly name: KafkaOperation | TransactionOperation;
  readonly subject: string | null = null;
  readonly client: ClientLibrary = kafkaClient;

  constructor(world: KafkaWorld) {
    this.world = world;
  }

  abstract execute(): ServerResult | Promise<ServerResult>;

  isServerDown(): boolean {
    return this.world.broker.outages.isDown;
  }

  async apply(): Promise<ServerResult> {
    try {
      return await this.execute();
    } catch (error) {
      if (error instanceof KafkaRejection) return failureResult(toFailure(error));
      throw error;
    } finally {
      this.world.recordKafkaEvents();
    }
  }

  abstract refuse(code: string): Promise<ServerResult>;

  async loseConnection(): Promise<void> {}

  async setInFlight(_isInFlight: boolean): Promise<void> {}
}

/** Creates a Kafka client that runs `work` before sending. `work` may reject the request. */
export function clientWithPrepare(work: () => void): ClientLibrary {
  const prepare = () => {
    try {
      work();
      return null;
    } catch (error) {
      if (error instanceof KafkaRejection) return kafkaClient.errorFor(toFailure(error));
      throw error;
    }
  };
  return { ...kafkaClient, prepare };
}

export function toFailure({ code, exception, message }: KafkaRejection): Failure {
  return { code, constraint: null, position: null, exception, message, sent: !clientSideExceptions.includes(code) };
}

/**
 * The client throws these without sending a request. NoOffsetForPartitionException is not among them, because the
 * client must first ask the broker for the committed offset.
 */
const clientSideExceptions: readonly string[] = [
  'ClusterAuthorizationException',
  'CommitFailedException',
  'ConfigException',
  'IllegalArgumentException',
  'IllegalStateException',
  'InvalidProducerEpochException',
  'KafkaException',
  'ProducerFencedException',
  'RebalanceInProgressException',
  'TransactionAbortedException',
] satisfies ClientExceptionName[];

/**
 * The broker replies with an injected error, and the Java client throws `exception`. If that is null, the client
 * swallows the error and the application gets `fallback`.
 */
export function injectedFailure(
  code: string,
  exception: string | null,
  fallback: Pick<ServerResult, 'summary' | 'reply'> = { summary: null },
): ServerResult {
  return { ...fallback, failure: { code, constraint: null, position: null, exception, message: injectedMessage } };
}
