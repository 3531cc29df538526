import { randomInt } from 'node:crypto';
import type { ServerAddress } from '../../postgres/server/address.ts';
import { ServerConnection } from '../../postgres/server/connection.ts';
import { commonSettings } from '../../postgres/server/settings.ts';
import type { TypedResult } from '../../postgres/server-ids.ts';
import { literal } from '../../postgres/sql/quote.ts';
import { toLockTicket } from './gate-sql.ts';

export type GateDecision = 'pass' | 'refuse';

const lockSuffix = { pass: '_shared', refuse: '' } as const;

/**
 * The proxy's control session, which sends decisions to the commit gate (gate-sql.ts) and signals backends. It connects
 * on demand, and reconnects if it is terminated. It stays outside the clients' databases, so that a client can drop or
 * clone a database, or terminate its other sessions. Every method except `close` may throw `ServerUnavailable`.
 */
export class Gatekeeper {
  private readonly address: ServerAddress;
  /** The advisory lock key. It is large, to avoid the small keys that applications typically use. */
  readonly key = randomInt(2 ** 30, 2 ** 31);
  #connection: Promise<ServerConnection> | null = null;
  /** The calls that took the current locks. A new session repeats them. */
  readonly #lockCalls = new Set([`pg_advisory_lock_shared(${this.key}, 0)`]);
  #isClosed = false;

  constructor(address: ServerAddress) {
    this.address = address;
  }

  connect(): Promise<ServerConnection> {
    const previous = this.#connection?.catch(() => null) ?? Promise.resolve(null);
    this.#connection = previous.then((connection) => (connection && !connection.isLost ? connection : this.#open()));
    return this.#connection;
  }

  async decide(transaction: string, decision: GateDecision): Promise<void> {
    const call = this.#lockCall('lock', transaction, decision);
    await this.#select(call);
    this.#lockCalls.add(call);
  }

  /** Releases the decision lock. Call it after the transaction ends. */
  async releaseDecision(transaction: string, decision: GateDecision): Promise<void> {
    this.#lockCalls.delete(this.#lockCall('lock', transaction, decision));
    await this.#select(this.#lockCall('unlock', transaction, decision));
  }

  /** Returns `committed`, `aborted` or `in progress`. A prepared transaction is `in progress`. */
  queryStatus(transaction: string): Promise<string | null> {
    return this.#select(`pg_xact_status('${BigInt(transaction)}')`);
  }

  async signal(database: string, pid: number, action: 'cancel' | 'terminate'): Promise<void> {
    await this.#select(`pg_${action}_backend(pid) FROM pg_stat_get_activity(${pid})
      WHERE datid = (SELECT oid FROM pg_database WHERE datname = ${literal(database)})`);
  }

  /** Runs a statement that is safe to repeat, because the session may be terminated while it runs. */
  async query(sql: string): Promise<TypedResult['rows']> {
    const connection = await this.connect();
    const { rows } = await connection.runInternal(sql).catch(async (error: unknown) => {
      if (!connection.isLost || this.#isClosed) throw error;
      return (await this.connect()).runInternal(sql);
    });
    return rows;
  }

  async close(): Promise<void> {
    this.#isClosed = true;
    const connection = await this.#connection?.catch(() => null);
    connection?.close();
    await connection?.ended;
  }

  async #open(): Promise<ServerConnection> {
    const connection = await ServerConnection.open(this.address, 'inbox_sim', commonSettings);
    await connection.runInternal(`SELECT ${[...this.#lockCalls].join(', ')}`);
    return connection;
  }

  #lockCall(verb: 'lock' | 'unlock', transaction: string, decision: GateDecision): string {
    return `pg_advisory_${verb}${lockSuffix[decision]}(${this.key}, ${toLockTicket(transaction)})`;
  }

  async #select(expression: string): Promise<string | null> {
    const rows = await this.query(`SELECT ${expression}`);
    return rows[0]?.[0] ?? null;
  }
}
