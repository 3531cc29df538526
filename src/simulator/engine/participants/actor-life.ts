import type { LogRecord } from '../../../common/model/record.js';
import type { ProducerSession } from '../clients/producer-session.js';
import type { ActorMemory } from './memory.js';
import type { Incarnation } from './participant.js';

export interface ActorIncarnation extends Incarnation {
  readonly memory: ActorMemory;
  readonly producer: ProducerSession;
  lastFetched: LogRecord | null;
  /** The sessions that wait for the reply to a statement. */
  readonly waitingSessions: Set<string>;
}
