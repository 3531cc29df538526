import type { FunctionComponent } from 'preact';
import type { PanelName } from './labels.ts';
import type { Playground } from './use-playground.ts';

export type Panel = FunctionComponent<{ playground: Playground }>;

/** Lazy loaders for the panels. Each runs when the user first opens its panel. */
export const panels: Record<PanelName, () => Promise<Panel>> = {
  break: async () => (await import('./break/panel.tsx')).BreakPanel,
  write: async () => (await import('./write/panel.tsx')).WritePanel,
  search: async () => (await import('./search/panel.tsx')).SearchPanel,
  share: async () => (await import('./share/panel.tsx')).SharePanel,
};
