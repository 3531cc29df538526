import { scenarioStart } from '../../../common/base/time.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { findNextStep, isRunning, listParticipants, type WatchedStep, type Watcher } from './run-warning.ts';

const texts = {
  alreadyJoining: (name: string): LocalText => ({
    en: `${name} has asked to join its group at the beginning, so it still gets partitions. To keep it out, remove this step and name it first with "start: ${name}"`,
    ru: `${name} ещё в начале попросился в группу и всё равно получит партиции. Чтобы он не входил в группу, уберите этот шаг, а первым шагом для него сделайте "start: ${name}"`,
  }),
  keepsPosition: (name: string): LocalText => ({
    en: `Kafka allows the reset, because ${name} is not a member, but ${name} keeps its position in memory; restart it after this step, or give it "subscribe: true"`,
    ru: `Kafka разрешает сброс, потому что ${name} не входит в группу, но ${name} хранит позицию в памяти; перезапустите его после этого шага или добавьте "subscribe: true"`,
  }),
};

/** Finds a change to a group that does not reach a consumer as its author probably expects. */
export const groupChanges: Watcher = {
  beforeStep(watched) {
    const { step, world } = watched;
    if (step.expect) return;
    if (step.action === 'reset-offsets') warnOfKeptPositions(watched, step.group);
    const process = step.action === 'crash' ? world.processes.get(step.actor) : undefined;
    const isJoining = process?.consumer?.client.membershipState === 'joining' && process.unit === 0;
    if (isJoining && !process.spec.isAbsent && world.now() === scenarioStart)
      watched.warn(texts.alreadyJoining(process.name));
  },
};

function warnOfKeptPositions(watched: WatchedStep, group: string): void {
  const { world } = watched;
  if (world.recorder.monitor.world.memberships.get(group)?.members.length) return;
  for (const { name, consumer } of listParticipants(world)) {
    if (consumer?.group !== group || !isRunning(world, name)) continue;
    const nextAction = findNextStep(watched, name)?.action;
    const losesPosition = nextAction === 'restart' || nextAction === 'stop' || nextAction === 'crash';
    if (!losesPosition && world.participant(name).consumer?.client.hasOwnPosition)
      watched.warn(texts.keepsPosition(name));
  }
}
