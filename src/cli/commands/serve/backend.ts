import type { Address, Cleanup, Cluster } from '../../../servers/wire/kafka/cluster.js';
import type { PortEvent } from '../../../servers/wire/kafka/port-event.js';

/** The Kafka behind the port, and what `serve` does differently for a simulated and a real one. */
export interface Backend {
  readonly cluster: Cluster;
  /** For the opening lines. */
  readonly about: string;
  /** What has become of the scenario's settings; null if it has none. */
  readonly settingsNote: string | null;
  /** Sees every event of the port. */
  observe(event: PortEvent): void;
  /** Completes the set-up once the port is open. @throws UsageError */
  fill(port: Address): Promise<void>;
  /** What a clean-up would have to remove now; null if the end needs no clean-up. */
  created(): Cleanup['left'] | null;
}

/** For example `retention.ms=1000, segment.ms=500`. */
export function settingsText(settings: Readonly<Record<string, unknown>>): string {
  return Object.entries(settings)
    .map(([name, value]) => `${name}=${value}`)
    .join(', ');
}
