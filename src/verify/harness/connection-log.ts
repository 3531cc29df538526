import type { RejectedRequest, ServerName, SetupError } from '../model/setup-error.ts';
import type { Service } from '../service-file/service.ts';

export type FailedHandshake = Extract<RejectedRequest, { readonly server: ServerName }>;

/** Records which servers the service reached, for the advice after a failed start. */
export class ConnectionLog {
  /** Looks up the process behind a connection. This is slow, so only the baseline sets it. */
  findProcess: (clientPort: number) => string | undefined = () => undefined;
  /** The process at each client port, if it is known. */
  readonly #clients: Record<ServerName, Map<number, string | undefined>> = { postgres: new Map(), kafka: new Map() };
  /** The TLS handshakes that failed since each server's last new connection. */
  readonly #failedHandshakes: Record<ServerName, FailedHandshake[]> = { postgres: [], kafka: [] };

  record(server: ServerName, clientPort = 0): void {
    if (this.#clients[server].has(clientPort)) return;
    this.#clients[server].set(clientPort, this.findProcess(clientPort));
    this.#failedHandshakes[server] = [];
  }

  /** Returns how many handshakes with this server have failed in a row. */
  recordFailedHandshake(failure: FailedHandshake): number {
    return this.#failedHandshakes[failure.server].push(failure);
  }

  /** A failed handshake that no connection to the same server has followed. */
  get failedHandshake(): FailedHandshake | undefined {
    return this.#failedHandshakes.postgres.at(-1) ?? this.#failedHandshakes.kafka.at(-1);
  }

  clear(): void {
    for (const clients of Object.values(this.#clients)) clients.clear();
  }

  /** Returns the servers that the failed command certainly reached. Helpers share the service's PostgreSQL proxy. */
  listServers(error: SetupError, { processes, helpers }: Service): ServerName[] {
    const runsAlone = error.kind === 'setup-failed' || processes.length === 1;
    return (['postgres', 'kafka'] as const).filter((server) => {
      const clients = [...this.#clients[server].values()];
      if (runsAlone && (server === 'kafka' || helpers.length === 0)) return clients.length > 0;
      return error.kind === 'exits' && clients.includes(error.process);
    });
  }
}
