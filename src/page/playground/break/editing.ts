import type { Choices } from '../../../course/playground/choices.ts';
import type { PlaygroundRunResult } from '../../../course/playground/play.ts';
import { type Edit, maxEdits, pointKey } from '../../../explore/stepping/edit.ts';
import type { Playground } from '../use-playground.ts';
import { labels } from './labels.ts';
import { addEdit } from './selection.ts';

export type EditContext = ReturnType<typeof createEditContext>;

export function findChoices(runResult: PlaygroundRunResult | null, { spec }: Playground): Choices | undefined {
  return runResult?.choices.find(({ branch }) => branch === spec.branch) ?? runResult?.choices[0];
}

/** Creates the state and actions shared by the panel's components. */
export function createEditContext(playground: Playground, choices: Choices) {
  const { playback, spec, lang } = playground;
  /** Jumps to the moment of `edit`, or to its point if the edit was removed. */
  const show = (edits: readonly Edit[], edit: Edit | undefined) => {
    // Ignore edits while a run is in progress: the panel's edit points belong to the run that is being replaced.
    if (playground.isPlaying || !edit || edits.length > maxEdits) return;
    void playground.show({ edits }, (runResult) => {
      const { changes, targets, gaps } = findChoices(runResult, playground) ?? choices;
      const isAtEditPoint = ({ at }: Pick<Edit, 'at'>) => pointKey(at) === pointKey(edit.at);
      const gap = gaps.find(isAtEditPoint);
      const editMoment = edit.kind === 'fault' ? targets.find(isAtEditPoint)?.moment : gap && gap.moment - 1;
      return (changes[edits.indexOf(edit)]?.moment ?? editMoment)?.toString();
    });
  };
  return {
    playground,
    lang,
    choices,
    words: labels[lang],
    picture: playback.run.picture,
    /** The number of moments played. */
    at: playback.screen.at[0] ?? 0,
    goTo: (moment: number) => playback.go(playback.screens.findIndex(({ at }) => at[0] === moment)),
    add: (edit: Edit) => show(addEdit(spec.edits, edit, choices), edit),
    undoLast: () => show(spec.edits.slice(0, -1), spec.edits.at(-1)),
    undoAll: () => show([], spec.edits[0]),
  };
}
