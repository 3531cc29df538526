import type { RunSpec } from '../../../course/playground/run-spec.ts';
import { textOf } from '../state/run-set.ts';
import type { PlaygroundState, TextState } from '../state/store.ts';
import type { Playground } from '../use-playground.ts';

interface PreviousState {
  readonly spec: RunSpec;
  readonly state: PlaygroundState;
}

/**
 * The previous state for each counterexample shown, keyed by its text. The browser's Back button may return to any of
 * them.
 */
const stateBeforeExample = new Map<string | null, PreviousState>();

const foundText: TextState = { origin: 'search', draft: null, isOutdated: false };

export type Example = ReturnType<typeof useExample>;

/** Shows a counterexample in the diagram, and remembers what was displayed before. */
export function useExample(playground: Playground) {
  const shownText = textOf(playground.spec.source);
  const previous = stateBeforeExample.get(shownText);
  const spec = previous?.spec ?? playground.spec;
  return {
    /** The scenario text of the displayed counterexample; null if none is displayed. */
    shownText: previous ? shownText : null,
    /** A new search explores the original scenario, not the shortened counterexample. */
    target: { ...spec, variant: playground.spec.variant ?? spec.variant },
    show(text: string): void {
      playground.setPanelLarge(false);
      stateBeforeExample.set(text, previous ?? { spec, state: playground.store.state });
      void playground.show({ source: { text }, variant: null, branch: null, edits: [] }, '0', foundText);
    },
    /** Shows the searched scenario again, as it was or with `change`. */
    leave(change?: Partial<RunSpec>): Promise<boolean> {
      const { address, origin, draft, isOutdated } = previous?.state ?? playground.store.state;
      const screen = change ? '0' : address.at || '0';
      return playground.show({ ...spec, ...change }, screen, { origin, draft, isOutdated });
    },
  };
}
