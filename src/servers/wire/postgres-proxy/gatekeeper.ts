import { randomInt } from 'node:crypto';
import type { ServerAddress } from '../../postgres/server/address.js';
import { ServerConnection } from '../../postgres/server/connection.js';
import { commonSettings } from '../../postgres/server/settings.js';
import { toLockTicket } from './gate-sql.js';

export type GateDecision = 'pass' | 'refuse';

const lockSuffix = { pass: '_shared', refuse: '' } as const;

/**
 * The proxy's control session, which sends decisions to the commit gate (gate-sql.ts) and signals backends. It connects
 * on demand, and reconnects if it is terminated. Every method except `close` may throw `ServerUnavailable`.
 */
export class Gatekeeper {
  /** The advisory lock key. It is large, to avoid the small keys that applications typically use. */
  readonly key = randomInt(2 ** 30, 2 ** 31);
  #connection: Promise<ServerConnection> | null = null;

  constructor(private readonly address: ServerAddress) {}

  connect(): Promise<ServerConnection> {
    const before = this.#connection?.catch(() => null) ?? Promise.resolve(null);
    this.#connection = before.then((open) => (open && !open.lost ? open : this.#open()));
    return this.#connection;
  }

  async decide(transaction: string, decision: GateDecision): Promise<void> {
    await this.#select(`pg_advisory_lock${lockSuffix[decision]}(${this.key}, ${toLockTicket(transaction)})`);
  }

  /** Releases the decision lock. Call it after the transaction ends. */
  async releaseDecision(transaction: string, decision: GateDecision): Promise<void> {
    await this.#select(`pg_advisory_unlock${lockSuffix[decision]}(${this.key}, ${toLockTicket(transaction)})`);
  }

  /** Returns `committed`, `aborted` or `in progress`. A prepared transaction is `in progress`. */
  queryStatus(transaction: string): Promise<string | null> {
    return this.#select(`pg_xact_status('${BigInt(transaction)}')`);
  }

  async signal(pid: number, what: 'cancel' | 'terminate'): Promise<void> {
    await this.#select(`pg_${what}_backend(pid) FROM pg_stat_get_activity(${pid})
      WHERE datid = (SELECT oid FROM pg_database WHERE datname = current_database())`);
  }

  async close(): Promise<void> {
    const connection = await this.#connection?.catch(() => null);
    connection?.close();
    await connection?.ended;
  }

  async #open(): Promise<ServerConnection> {
    const connection = await ServerConnection.open(this.address, 'inbox_sim', commonSettings);
    await connection.runInternal(`SELECT pg_advisory_lock_shared(${this.key}, 0)`);
    return connection;
  }

  async #select(expression: string): Promise<string | null> {
    const { rows } = await (await this.connect()).runInternal(`SELECT ${expression}`);
    return rows[0]?.[0] ?? null;
  }
}
