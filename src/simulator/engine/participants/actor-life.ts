import type { LogRecord } from '../../../common/model/record.js';
import type { ProducerSession } from '../clients/producer-session.js';
import type { ActorMemory } from './memory.js';
import type { Life } from './participant.js';

export interface ActorLife extends Life {
  readonly memory: ActorMemory;
  readonly producer: ProducerSession;
  lastFetched: LogRecord | null;
  /** The sessions that wait for the reply to a statement. */
  readonly waitingSessions: Set<string>;
}
