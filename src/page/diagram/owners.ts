import type { Picture } from '../../simulator/picture/picture.ts';
import type { Scene } from '../../simulator/picture/scene.ts';

/**
 * Lists the consumers that own a partition, in the groups that have several consumers on the stage. An evicted consumer
 * only believes that it does.
 */
export function listOwners({ cast }: Picture, scene: Scene, log: { topic: string; partition: number }): string[] {
  const groups = cast.flatMap((member) => (member.kind === 'broker' ? member.groups : []));
  const participants = cast.filter((member) => member.kind === 'participant');
  return groups
    .filter(({ topic }) => topic === log.topic)
    .map(({ name }) => participants.filter(({ group }) => group === name))
    .flatMap((members) => (members.length > 1 ? members.map(({ id }) => id) : []))
    .filter((id) => {
      const byTopic = scene.evicted.has(id) ? undefined : scene.assignments.get(id);
      return (byTopic?.get(log.topic) ?? byTopic?.get(''))?.includes(log.partition);
    });
}
