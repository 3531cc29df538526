import type { KafkaFaults } from '../servers/wire/kafka/faults/fault-rule.ts';
import type { CommitFaults } from '../servers/wire/postgres-proxy/commit-rule.ts';
import type { ServeRule } from './report/rule-text.ts';

/** A single interface to the faults of the Kafka and PostgreSQL ports. */
export class PortFaults {
  private readonly kafka: KafkaFaults;
  private readonly postgres: CommitFaults | null;

  constructor(kafka: KafkaFaults, postgres: CommitFaults | null) {
    this.kafka = kafka;
    this.postgres = postgres;
  }

  get hasPostgres(): boolean {
    return this.postgres !== null;
  }

  arm(rule: ServeRule): void {
    if (rule.operation === 'commit') this.postgres?.arm(rule);
    else this.kafka.arm(rule);
  }

  armedRules(): ServeRule[] {
    return [...this.kafka.armed(), ...(this.postgres?.armed() ?? [])];
  }

  disarm(): void {
    this.kafka.disarm();
    this.postgres?.disarm();
  }

  heldCount(): number {
    return this.kafka.heldCount() + (this.postgres?.heldCount() ?? 0);
  }

  release(): void {
    this.kafka.release();
    this.postgres?.release();
  }
}
