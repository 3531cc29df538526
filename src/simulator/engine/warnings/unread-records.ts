import type { PartitionOffset } from '../../../common/model/record.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { topicsOf } from '../../trace/world-event.ts';
import type { Process } from '../participants/process.ts';
import type { WatchedStep, Watcher } from './run-warning.ts';

const text = (name: string): LocalText => ({
  en: `Kafka deletes a record that ${name} has not read. A running consumer would have read it at once, but a process works only in "run" steps; add "run: ${name}" before this step, or "crash: ${name}" or "stop: ${name}" if it is meant to be down`,
  ru: `Kafka удаляет запись, которую ${name} не прочитал. Работающий консьюмер прочитал бы её сразу, но процесс работает только в шагах "run"; добавьте перед этим шагом "run: ${name}", а если он должен лежать — "crash: ${name}" или "stop: ${name}"`,
});

/** Finds an `advance` in which Kafka deletes a record that a healthy process had yet to read. */
export class UnreadRecords implements Watcher {
  /** The oldest unread record of each partition, for the processes that could have read it. */
  #unread: { readonly name: string; readonly records: readonly PartitionOffset[] }[] = [];

  beforeStep({ step, world }: WatchedStep): void {
    const processes = step.action === 'advance' && !world.broker.outages.isDown ? [...world.processes.values()] : [];
    this.#unread = processes
      .filter(isHealthy)
      .map((process) => ({ name: process.name, records: listNextRecords(process) }));
  }

  afterStep({ step, world, warn }: WatchedStep): void {
    const state = world.recorder.monitor.world;
    for (const { name, records } of this.#unread)
      if (!step.expect && records.some((record) => !state.isInLog(record))) warn(text(name));
  }
}

/** Whether it waits for records, and is not stuck on one. */
function isHealthy({ name, state, isWorking, consumer, world }: Process): boolean {
  const lastOutcome = world.recorder.lastConcluded.get(name)?.outcome;
  return state === 'ready' && !isWorking && consumer?.polled.isEmpty === true && lastOutcome !== 'unknown';
}

function listNextRecords({ group, consumer, world }: Process): PartitionOffset[] {
  const state = world.recorder.monitor.world;
  if (!group || !consumer) return [];
  return topicsOf(group).flatMap((topic) => {
    const logs = state.partitions.get(topic) ?? [];
    const owned = consumer.client.awaitsAssignment
      ? logs.map(({ partition }) => partition)
      : consumer.client.assignment(topic);
    return owned.flatMap((partition) => {
      if (consumer.client.paused(topic).includes(partition)) return [];
      const position = consumer.client.position(partition, topic) ?? state.committed(group.name, topic, partition) ?? 0;
      const next = logs[partition]?.records.find(({ record }) => record.offset >= position && state.isInLog(record));
      return next ? next.record : [];
    });
  });
}
