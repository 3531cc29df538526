import type { FunctionComponent } from 'preact';
import type { PanelName } from './labels.js';
import type { Lab } from './use-lab.js';

export type Panel = FunctionComponent<{ lab: Lab }>;

/** A panel's code is loaded when the reader first opens it. */
export const panels: Partial<Record<PanelName, () => Promise<Panel>>> = {
  search: async () => (await import('./search/panel.js')).SearchPanel,
  break: async () => (await import('./break/panel.js')).BreakPanel,
  share: async () => (await import('./share/panel.js')).SharePanel,
  write: async () => (await import('./write/panel.js')).WritePanel,
};
