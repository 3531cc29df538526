import type { FunctionComponent } from 'preact';
import type { PanelName } from './labels.js';
import type { Playground } from './use-playground.js';

export type Panel = FunctionComponent<{ playground: Playground }>;

/** Lazy loaders for the panels. Each runs when the user first opens its panel. */
export const panels: Record<PanelName, () => Promise<Panel>> = {
  break: async () => (await import('./break/panel.js')).BreakPanel,
  write: async () => (await import('./write/panel.js')).WritePanel,
  search: async () => (await import('./search/panel.js')).SearchPanel,
  share: async () => (await import('./share/panel.js')).SharePanel,
};
