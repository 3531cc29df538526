import type { LocalText } from '../../../common/model/text.ts';
import type { TraceEvent } from '../../trace/event.ts';
import { polledRecords } from '../../trace/fetched-records.ts';
import type { World } from '../world/world.ts';
import type { WatchedStep, Watcher } from './run-warning.ts';

/** What happened, as the start of a sentence. */
const leaks = {
  commit: { en: 'an offset is committed', ru: 'offset коммитится' },
  rebalance: { en: 'a group completes a rebalance', ru: 'группа завершает ребаланс' },
  admin: { en: 'the topic is changed', ru: 'топик меняется' },
  records: { en: 'records are written or read', ru: 'записи пишутся или читаются' },
  transaction: { en: 'a transaction proceeds', ru: 'транзакция продолжается' },
} satisfies Record<string, LocalText>;

const texts = {
  down: ({ en, ru }: LocalText): LocalText => ({
    en: `${en} although the broker is down, which a real one would not allow: "broker: down" does not affect this step. Let this happen before or after the outage`,
    ru: `${ru}, хотя брокер недоступен; с настоящим так не бывает: "broker: down" на этот шаг не действует. Перенесите это на время до или после простоя`,
  }),
  stopped: ({ en, ru }: LocalText): LocalText => ({
    en: `${en} although every broker is stopped, which a real cluster would not allow: "stop" affects only the records of topics with "replicas". Add "broker: down"`,
    ru: `${ru}, хотя все брокеры остановлены; с настоящим кластером так не бывает: "stop" действует только на записи топиков с "replicas". Добавьте "broker: down"`,
  }),
};

/** Finds what the simulated cluster still does while no broker runs. */
export class OutageLeaks implements Watcher {
  #outage: keyof typeof texts | null = null;

  beforeStep({ world }: WatchedStep): void {
    this.#outage = findOutage(world);
  }

  afterStep({ step, world, warn }: WatchedStep, events: readonly TraceEvent[]): void {
    const outage = this.#outage;
    if (!outage || step.action === 'broker' || !findOutage(world)) return;
    const leak = events.map(classifyLeak).find((kind) => kind !== null);
    if (leak) warn(texts[outage](leaks[leak]));
  }
}

function findOutage({ broker, options }: World): keyof typeof texts | null {
  if (broker.outages.isDown) return 'down';
  const nodeCount = options.scenario.topics.reduce((max, { replicas = 0 }) => Math.max(max, replicas), 0);
  const states = Array.from({ length: nodeCount }, (_, index) => broker.nodeState(index + 1));
  return nodeCount > 0 && states.every((state) => state === 'stopped') ? 'stopped' : null;
}

function classifyLeak(event: TraceEvent): keyof typeof leaks | null {
  switch (event.kind) {
    case 'offset-committed':
      return 'commit';
    case 'group-changed':
      return event.state === 'Stable' ? 'rebalance' : null;
    case 'partitions-added':
      return 'admin';
    case 'log-start-moved':
      return event.cause === 'delete-records' ? 'admin' : null;
    case 'record-appended':
      return 'records';
    case 'operation':
      if (event.result?.kind === 'transaction' && event.server === 'done') return 'transaction';
      return polledRecords(event).length > 0 ? 'records' : null;
    default:
      return null;
  }
}
