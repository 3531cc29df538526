import type { BrokerConfig } from '../config/broker-config.js';
import type { EmitEvent } from './broker-event.js';
import type { GroupCoordinator } from './group-coordinator.js';
import type { MemoryBudget } from './memory.js';
import type { OffsetStore } from './offset-store.js';
import type { Outages } from './outages.js';
import type { ReplyQueue } from './replies.js';
import type { Topics } from './topics.js';
import type { TransactionCoordinator } from './transactions/transaction-coordinator.js';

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
