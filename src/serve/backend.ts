import type { Address, CleanupResult, Cluster } from '../servers/wire/kafka/cluster.ts';
import type { PortEvent } from '../servers/wire/kafka/port-event.ts';

/** The Kafka cluster behind the port. This interface hides the differences between a simulated and a real one. */
export interface Backend {
  readonly cluster: Cluster;
  /** A description for the startup banner. */
  readonly description: string;
  /** A note on how the scenario's settings were applied; null if it has none. */
  readonly settingsNote: string | null;
  /** Called for every port event. */
  observe(event: PortEvent): void;
  /**
   * Completes the setup once the port is open.
   * @throws UsageError
   */
  fill(port: Address, onProgress: (sentRecords: number) => void): Promise<void>;
  /** Returns the topics and groups to remove at shutdown, or null if no cleanup is needed. */
  created(): CleanupResult['left'] | null;
}

/** For example `retention.ms=1000, segment.ms=500`. */
export function settingsText(settings: Readonly<Record<string, unknown>>): string {
  return Object.entries(settings)
    .map(([name, value]) => `${name}=${value}`)
    .join(', ');
}
