import type { LogRecord } from '../../../common/model/record.ts';
import type { ProducerSession } from '../clients/producer-session.ts';
import type { ActorMemory } from './memory.ts';
import type { Incarnation } from './participant.ts';

export interface ActorIncarnation extends Incarnation {
  readonly memory: ActorMemory;
  readonly producer: ProducerSession;
  lastFetched: LogRecord | null;
  /** The sessions that wait for the reply to a statement. */
  readonly waitingSessions: Set<string>;
}
