import { PANELS, type PanelName } from './labels.ts';
import type { Playground } from './use-playground.ts';

const icons: Record<PanelName, string> = {
  break: 'M9 1.5 3 9h4.5L7 14.5 13 7H8.5z',
  write: 'm2 14 1-4 8-8 3 3-8 8zM9 4l3 3',
  search: 'M7 2a5 5 0 1 0 0 10A5 5 0 0 0 7 2zm4 9 3.5 3.5',
  share: 'M8 10V2M5 5l3-3 3 3M3 9v5h10V9',
};

/** The buttons that open and close the panels. */
export function PanelButtons({ playground: { words, panel, openPanel } }: { playground: Playground }) {
  return (
    <nav class="playground-entries" aria-label={words.playground}>
      {PANELS.map((name) => (
        <button
          key={name}
          type="button"
          data-panel={name}
          title={words.purposes[name]}
          aria-expanded={name === panel}
          aria-controls="playground-panel"
          onClick={() => openPanel(name === panel ? null : name)}
        >
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d={icons[name]} />
          </svg>
          {words.panels[name]}
        </button>
      ))}
    </nav>
  );
}
