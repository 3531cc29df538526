import { useLayoutEffect, useState } from 'preact/hooks';
import { EngineStatus } from './client/status.tsx';
import { DraftList } from './draft-list.tsx';
import { PANELS, type PanelName } from './labels.ts';
import { RunError } from './notices.tsx';
import { type Panel, panels } from './panels.ts';
import type { Playground } from './use-playground.ts';

/** Hosts the panels. A closed panel stays mounted, so that it keeps its undo history or search state. */
export function PanelSlot({ playground }: { playground: Playground }) {
  const { words, panel, isPanelLarge: isLarge, setPanelLarge } = playground;
  // On a phone, scroll the title away so that the diagram gets the little space above the panel.
  useLayoutEffect(() => {
    const top = document.querySelector('.runs')?.getBoundingClientRect().bottom ?? 0;
    if (panel && top > 0 && matchMedia('(width < 760px)').matches) scrollBy(0, top);
  }, [panel]);
  const close = () => {
    document.querySelector<HTMLElement>('.playground-entries [aria-expanded=true]')?.focus({ preventScroll: true });
    playground.openPanel(null);
  };
  // In the editor, Escape closes the autocomplete list and releases the Tab key.
  const onKeyDown = ({ key, target, defaultPrevented }: KeyboardEvent) => {
    if (key === 'Escape' && !defaultPrevented && !(target as Element).shadowRoot) close();
  };
  return (
    <section
      id="playground-panel"
      class="playground-panel"
      hidden={!panel}
      aria-labelledby="playground-title"
      data-large={isLarge}
      onKeyDown={onKeyDown}
    >
      <div class="playground-panel-head">
        <h2 id="playground-title">{panel && words.panels[panel]}</h2>
        <button
          type="button"
          data-action="enlarge"
          aria-label={words.enlarge}
          aria-pressed={isLarge}
          onClick={() => setPanelLarge(!isLarge)}
        >
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d={isLarge ? 'm3 6 5 5 5-5' : 'm3 10 5-5 5 5'} />
          </svg>
        </button>
        <button type="button" data-action="close" aria-label={words.close} onClick={close}>
          <svg viewBox="0 0 16 16" aria-hidden="true">
            <path d="m3 3 10 10M13 3 3 13" />
          </svg>
        </button>
      </div>
      {panel && <EngineStatus client={playground.client} lang={playground.lang} />}
      {panel === 'write' ? <DraftList playground={playground} /> : panel && <RunError playground={playground} />}
      {PANELS.map((name) => (
        <div key={name} class="playground-panel-body" hidden={name !== panel}>
          <LoadedPanel playground={playground} name={name} />
        </div>
      ))}
    </section>
  );
}

function LoadedPanel({ playground, name }: { playground: Playground; name: PanelName }) {
  const [loaded, setLoaded] = useState<{ Panel: Panel } | 'failed' | null>(null);
  const isOpen = playground.panel === name;
  useLayoutEffect(() => {
    if (!isOpen) return;
    panels[name]().then(
      (Panel) => setLoaded({ Panel }),
      () => setLoaded('failed'),
    );
  }, [isOpen, name]);
  if (loaded === null) return isOpen ? <p class="playground-hint">{playground.words.loading}</p> : null;
  if (loaded !== 'failed') return <loaded.Panel playground={playground} />;
  // A browser remembers a failed import until the page is reloaded.
  return (
    <p class="playground-notice" data-kind="error" role="alert">
      {playground.words.notLoaded}{' '}
      <button type="button" class="link" onClick={() => location.reload()}>
        {playground.words.reload}
      </button>
    </p>
  );
}
