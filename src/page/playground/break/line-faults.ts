import { faultButtons } from '../../../simulator/messages/fault-names.ts';
import type { FaultInjector } from '../../diagram/fault-menu.tsx';
import type { Playground } from '../use-playground.ts';
import { createEditContext, findChoices } from './editing.ts';
import { labels } from './labels.ts';

/** Injects the fault that the user picks on a line, and opens the panel, which has the verdict and Undo. */
export function createLineInjector(playground: Playground): FaultInjector {
  const { runResult, isPlaying, error, store, lang } = playground;
  const choices = findChoices(runResult, playground);
  return {
    prepare() {
      if (!runResult && !isPlaying) void store.replay();
    },
    faultsAt(moment) {
      if (!choices || isPlaying) return error?.message ?? labels[lang].waiting;
      const target = choices.targets.find((candidate) => candidate.moment === moment);
      if (!target) return [];
      return target.possible
        .filter((kind) => kind !== target.fault)
        .map((kind) => ({
          kind,
          label: faultButtons[lang][kind],
          inject() {
            playground.openPanel('break');
            createEditContext(playground, choices).add({ kind: 'fault', at: target.at, fault: kind });
          },
        }));
    },
  };
}
