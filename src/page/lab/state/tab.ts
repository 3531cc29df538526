import type { RunSpec } from '../../../app/lab/run-spec.js';
import { type Address, readAddress, writeAddress } from '../../player/use-address.js';

/** Where the scenario in the picture comes from. */
export type Origin = 'page' | 'own' | 'search' | 'link';

/** What a history entry holds besides its address. It survives a reload and Back, and no link can set it. */
export interface EntryState {
  readonly origin?: Origin;
  readonly draft?: number | undefined;
  /** A run that is too long for the address. */
  readonly spec?: RunSpec | undefined;
}

/** The browser's tab, as far as the laboratory keeps its state there. */
export interface Tab {
  read(): { readonly address: Address; readonly state: EntryState };
  write(address: Address, state: EntryState, isNewEntry: boolean): void;
  storage(): Pick<Storage, 'getItem' | 'setItem'>;
}

export const browserTab: Tab = {
  read: () => ({ address: readAddress(), state: history.state ?? {} }),
  write: writeAddress,
  storage: () => localStorage,
};
