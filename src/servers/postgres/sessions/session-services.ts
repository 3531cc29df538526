import type { Instant } from '../../../common/base/time.js';
import type { CaptureReader } from '../changes/capture-reader.js';
import type { Backend } from '../pglite/backend.js';
import type { BackendIdentity } from '../pglite/backend-identity.js';
import type { DatabaseState } from '../pglite/database-state.js';
import type { ReplyLimits } from '../reply-reader.js';
import type { ServerIds } from '../server-ids.js';
import type { Parking } from './parking.js';
import type { SessionState } from './session-state.js';

/** The parts of a PGlite instance that the scheduler and the wait queue work with. */
export interface SessionServices {
  readonly backend: Backend;
  readonly identity: BackendIdentity;
  readonly captureReader: CaptureReader;
  readonly parking: Parking;
  readonly ids: ServerIds;
  readonly limits: ReplyLimits;
  readonly sessions: ReadonlyMap<number, SessionState>;
  stateOf(database: string): DatabaseState;
  now(): Instant;
}
