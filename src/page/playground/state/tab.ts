import type { RunSpec } from '../../../course/playground/run-spec.ts';
import { readUrlState, type UrlState, writeUrlState } from '../../player/use-address.ts';

/** The origin of the displayed scenario. */
export type Origin = 'page' | 'own' | 'search' | 'link';

/**
 * The state stored in a history entry in addition to its URL. It survives reload and Back, and a link cannot set it.
 */
interface EntryState {
  readonly origin?: Origin;
  readonly draft?: number | undefined;
  /** A run that is too long for the URL. */
  readonly spec?: RunSpec | undefined;
}

/** The browser APIs in which the playground stores its state. */
export interface Tab {
  read(): { readonly address: UrlState; readonly state: EntryState };
  write(address: UrlState, state: EntryState, isNewEntry: boolean): void;
  storage(): Pick<Storage, 'getItem' | 'setItem'>;
}

export const browserTab: Tab = {
  read: () => ({ address: readUrlState(), state: history.state ?? {} }),
  write: writeUrlState,
  storage: () => localStorage,
};
