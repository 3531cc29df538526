import type { ServerName, SetupError } from '../model/setup-error.js';
import type { Service } from '../service-file/service.js';

/** Records which servers the service reached, for the advice after a failed start. */
export class ConnectionLog {
  /** Looks up the process behind a connection. This is slow, so only the baseline sets it. */
  findProcess: (clientPort: number) => string | undefined = () => undefined;
  /** The process at each client port, if it is known. */
  readonly #clients: Record<ServerName, Map<number, string | undefined>> = { postgres: new Map(), kafka: new Map() };

  record(server: ServerName, clientPort = 0): void {
    if (!this.#clients[server].has(clientPort)) this.#clients[server].set(clientPort, this.findProcess(clientPort));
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
