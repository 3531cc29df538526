import type { LocalText } from '../../../common/model/text.ts';
import type { Step } from '../../scenario/scenario.ts';
import { findNextStep, isEntry, isRunning, listParticipants, type WatchedStep, type Watcher } from './run-warning.ts';

const texts = {
  busy: (name: string): LocalText => ({
    en: `${name} rejoins in the middle of its work, and its max.poll.interval.ms stops running; a real group would wait for its next poll, or evict it. Let it finish first, or list it in "without"`,
    ru: `${name} заново входит в группу посреди работы, и его max.poll.interval.ms перестаёт отсчитываться; настоящая группа дождалась бы его следующего poll или исключила бы его. Дайте ему закончить или укажите его в "without"`,
  }),
  unjoined: (name: string): LocalText => ({
    en: `${name} is not in its group, and this step makes it join, which a real rebalance does not; put "${name}: join" before it, or list ${name} in "without"`,
    ru: `${name} не состоит в группе, а этот шаг вводит его туда; настоящий ребаланс так не делает; добавьте перед ним "${name}: join" или укажите ${name} в "without"`,
  }),
};

/** The steps with which an actor gives up the records of its last poll. */
const endsBatch: readonly (Step['action'] | undefined)[] = ['fetch', 'join', 'leave', 'crash', 'restart', undefined];

/** A `rebalance` step polls for each member, even for one that a real application would not let poll. */
export const forcedRebalances: Watcher = {
  beforeStep(watched) {
    const { step, world } = watched;
    if (step.action !== 'rebalance') return;
    const absent = [...step.without, ...(step.interrupt ?? [])];
    for (const { name, consumer: spec } of listParticipants(world)) {
      if (spec?.group !== step.group || spec.partitions !== null) continue;
      if (absent.includes(name) || isEntry(world, name) || !isRunning(world, name)) continue;
      if (isBusy(watched, name)) watched.warn(texts.busy(name));
      else if (!world.processes.has(name) && world.participant(name).consumer?.client.memberId === null)
        watched.warn(texts.unjoined(name));
    }
  },
};

function isBusy(watched: WatchedStep, name: string): boolean {
  const { consumer } = watched.world.participant(name);
  if (!consumer) return false;
  const process = watched.world.processes.get(name);
  if (process) return process.isWorking || !consumer.polled.isEmpty;
  if (consumer.polled.unfinished.length === 0) return false;
  // An actor need not say when it has finished its records. Without auto-commit, only its next step can tell.
  return consumer.autoCommits || !endsBatch.includes(findNextStep(watched, name)?.action);
}
