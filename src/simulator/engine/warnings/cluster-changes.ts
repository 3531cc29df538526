import type { LocalText } from '../../../common/model/text.ts';
import type { OperationResult, TraceEvent } from '../../trace/event.ts';
import { Actor } from '../participants/actor.ts';
import { isEntry, type WatchedStep, type Watcher } from './run-warning.ts';

const texts = {
  staleMetadata: (name: string, topic: string): LocalText => ({
    en: `${name} still uses the old partition count of ${topic}, but a real producer refreshes it when it loses its leader; advance past metadata.max.age.ms, or restart ${name}`,
    ru: `${name} всё ещё использует старое число партиций ${topic}, а настоящий продюсер обновляет его при потере лидера; сдвиньте часы дальше metadata.max.age.ms или перезапустите ${name}`,
  }),
  staysInSync: (topic: string): LocalText => ({
    en: `the paused follower of ${topic} stays in sync past replica.lag.time.max.ms; give the topic "replicas", and use "stall"`,
    ru: `остановленная реплика ${topic} остаётся синхронной дольше replica.lag.time.max.ms; задайте топику "replicas" и используйте "stall"`,
  }),
};

/** Finds the changes to the cluster that a real broker or producer would react to by itself. */
export class ClusterChanges implements Watcher {
  readonly #grownTopics = new Set<string>();
  /** The topics that have lost a leader since they grew. */
  readonly #reconnectedTopics = new Set<string>();

  afterStep(watched: WatchedStep, events: readonly TraceEvent[]): void {
    for (const event of events) {
      if (event.kind === 'partitions-added') {
        this.#grownTopics.add(event.topic);
        this.#reconnectedTopics.delete(event.topic);
      } else if (event.kind === 'operation' && event.name === 'produce')
        this.#checkMetadata(watched, event.actor, event.result);
      else for (const topic of this.#grownTopics) if (losesLeader(event, topic)) this.#reconnectedTopics.add(topic);
    }
    checkFollowers(watched);
  }

  #checkMetadata({ step, world, warn }: WatchedStep, name: string, result: OperationResult | null): void {
    const record = result?.kind === 'record' ? result.record : null;
    if (!record || !this.#reconnectedTopics.has(record.topic) || isEntry(world, name)) return;
    if (step.action === 'ack' || ('record' in step && step.record.partition !== null)) return;
    const participant = world.participant(name);
    const producer = participant instanceof Actor ? participant.producer : participant.volatileState?.producer;
    if (producer?.client.hasOutdatedMetadata(record.topic)) warn(texts.staleMetadata(name, record.topic));
  }
}

function losesLeader(event: TraceEvent, topic: string): boolean {
  if (event.kind === 'broker-changed') return event.text === 'down' || event.text === `fail-over ${topic}`;
  return event.kind === 'replicas-changed' && event.topic === topic && event.change.endsWith('election');
}

function checkFollowers({ step, world, warn }: WatchedStep): void {
  const { broker, topics } = world.options.scenario;
  if (step.action !== 'advance' || step.milliseconds <= Number(broker['replica.lag.time.max.ms'] ?? Infinity)) return;
  for (const { name, replicas } of topics) {
    const lags = world.broker.partitions(name).some((log) => log.isReplicationPaused && log.highWatermark < log.end);
    if (replicas === undefined && lags) warn(texts.staysInSync(name));
  }
}
