import type { BrokerConfig } from '../config/broker-config.ts';
import type { EmitEvent } from './broker-event.ts';
import type { GroupCoordinator } from './group-coordinator.ts';
import type { MemoryBudget } from './memory.ts';
import type { OffsetStore } from './offset-store.ts';
import type { Outages } from './outages.ts';
import type { ReplyQueue } from './replies.ts';
import type { Topics } from './topics.ts';
import type { TransactionCoordinator } from './transactions/transaction-coordinator.ts';

/** The state that request handlers operate on. */
export interface BrokerState {
  readonly config: BrokerConfig;
  readonly topics: Topics;
  readonly coordinator: GroupCoordinator;
  readonly offsets: OffsetStore;
  readonly outages: Outages;
  readonly replies: ReplyQueue;
  readonly memory: MemoryBudget;
  readonly emit: EmitEvent;
  readonly transactions: TransactionCoordinator;
}
