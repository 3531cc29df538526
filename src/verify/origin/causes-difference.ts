import type { Difference } from '../compare/difference.ts';
import type { SideEffect } from '../model/schedule.ts';

/**
 * Whether the side effect writes the differing data. If a row is updated later, for example when a payment result
 * arrives, changed values are attributed to that update.
 */
export function causesDifference(
  effect: SideEffect,
  { sink, kind }: Difference,
  inputEffects: readonly SideEffect[],
): boolean {
  if (effect.kind === 'produce') return sink.kind === 'topic' && sink.name === effect.topic;
  if (effect.kind === 'call') return sink.kind === 'stub' && sink.name === effect.stub;
  const writesOf = (sideEffect: SideEffect) =>
    sideEffect.kind === 'commit' && sink.kind === 'table'
      ? sideEffect.writes.filter(({ table }) => table === sink.name)
      : [];
  const hasUpdate = (writes: readonly { kind: string }[]) => writes.some((write) => write.kind === 'update');
  const isUpdated = kind === 'changed' && hasUpdate(inputEffects.flatMap(writesOf));
  const writes = writesOf(effect);
  return isUpdated ? hasUpdate(writes) : writes.length > 0;
}
