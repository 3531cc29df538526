// What a program sees when it connects while PostgreSQL is not up. The errors are those of a real server after
// `pg_ctl stop -m fast`; `test/suites/conformance/postgres/restart.test.ts` compares them.

import { limits } from '../../common/base/limits.ts';
import type { Instant } from '../../common/base/time.ts';
import type { PostgresState } from '../../common/model/names.ts';
import { WireError } from '../../servers/wire/postgres/wire-error.ts';
import type { InputHistory } from '../instance/input-history.ts';
import type { OperationSource } from '../instance/operation-source.ts';
import type { TimerQueue } from '../sandbox/timers.ts';

/** The number on Linux, so that every machine gives the same error. */
const refusedErrno = -111;
const address = '127.0.0.1';
const timerOrigin = 'refused connection';

export function createRefusedError(port: unknown): Error {
  const fields = { errno: refusedErrno, code: 'ECONNREFUSED', syscall: 'connect', address, port: Number(port) };
  return Object.assign(new Error(`connect ECONNREFUSED ${address}:${port}`), fields);
}

interface GateOwner extends Pick<OperationSource, 'process' | 'post'> {
  readonly history: InputHistory;
  readonly timers: TimerQueue;
  noteRestart(): void;
}

/** Refuses the connections of one start of a program. Use it inside the sandbox. */
export class ConnectionGate {
  readonly owner: GateOwner;
  /** The rejections since the clock last moved. */
  #recent = { clock: 0, count: 0 };
  /** When the server ended the program's sessions; null once it has refused a connection. */
  #shutdownAt: Instant | null = null;

  constructor(owner: GateOwner) {
    this.owner = owner;
  }

  /** The server still listens when the first immediate reconnect arrives. */
  get state(): PostgresState | 'stopping' {
    const { world } = this.owner.process;
    return world.postgresState === 'down' && this.#shutdownAt === world.now() ? 'stopping' : world.postgresState;
  }

  /** Call it when a shutdown ends a session of the program. */
  noteShutdown(): void {
    this.#shutdownAt = this.owner.process.world.now();
    this.owner.noteRestart();
  }

  createUnavailableError(): WireError {
    const message = `the database system is ${this.state === 'starting' ? 'starting up' : 'shutting down'}`;
    return new WireError({ code: '57P03', constraint: null, position: null, message }, 'FATAL');
  }

  /** Runs `fail` in a later turn. A rejection takes no time, unless the program retries without a pause. */
  refuse(fail: () => void): void {
    const { owner } = this;
    const { atOnce, milliseconds } = limits.modules.rejections;
    const clock = owner.process.world.now();
    if (this.#recent.clock !== clock) this.#recent = { clock, count: 0 };
    const isDelayed = ++this.#recent.count > atOnce;
    owner.history.addInput([this.state, isDelayed]);
    this.#shutdownAt = null;
    owner.noteRestart();
    if (isDelayed) owner.timers.add(fail, milliseconds, false, timerOrigin);
    else owner.post('refused', fail);
  }
}
