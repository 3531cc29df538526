import { useEffect, useLayoutEffect, useReducer, useState } from 'preact/hooks';
import type { RunSpec } from '../../course/playground/run-spec.ts';
import { resolveLanguage, usePlayback } from '../player/use-playback.ts';
import { isEmbeddedPage } from '../site/embedding.ts';
import { PlaygroundClient } from './client/client.ts';
import type { PlaygroundError } from './client/playground-error.ts';
import { labels, PANELS, type PanelName } from './labels.ts';
import type { PlaygroundData } from './state/run-set.ts';
import { PlaygroundStore, type Target, type TextState } from './state/store.ts';
import { browserTab } from './state/tab.ts';

/** The state and actions available to the panels. */
export type Playground = ReturnType<typeof usePlayground>;

export function usePlayground(data: PlaygroundData) {
  const [client] = useState(() => new PlaygroundClient(new URL(data.lab.assets, location.href)));
  const store = useStore(data, client);
  const { address, set, origin, draft, opening, isPlaying, error } = store.state;
  const isEmbedded = isEmbeddedPage();
  const words = labels[resolveLanguage(address, data)];
  const openPanel = (name: PanelName | null) => store.update({ panel: name ?? '' });
  const [isPanelLarge, setPanelLarge] = useState(false);
  const offeredPanels = (['break', 'search'] as const).filter((name) => name !== address.panel);
  const playback = usePlayback(data, {
    startPrompt: address.panel === 'break' ? words.chooseFault : undefined,
    offers: offeredPanels.map((name) => ({
      label: words.panels[name],
      text: `${words.purposes[name]}.`,
      open: () => openPanel(name),
    })),
    address,
    isOtherText: origin !== 'page',
    runs: set.runs,
    update: (change) => store.update(change),
    variants: {
      names: set.variants,
      load: (name) => store.loadVariant(name),
      replay: (variant) => store.show({ variant }),
    },
  });
  const panel = PANELS.find((name) => name === address.panel) ?? null;
  const runResult = store.runResults.get(store.run) ?? null;
  const panelNeedsResult = panel !== null && panel !== 'share';
  const isIdle = !opening && !isPlaying && !error;
  const needsReplay = panelNeedsResult && !runResult && isIdle;
  useEffect(() => {
    if (needsReplay && !store.state.isPlaying) void store.replay();
  });
  // Start lazily when embedded: a page may have many iframes, and each PostgreSQL takes hundreds of megabytes.
  useEffect(() => {
    if (!isEmbedded) client.start();
  }, []);
  return {
    client,
    store,
    playback,
    panel,
    origin,
    isPlaying,
    isEmbedded,
    words,
    openPanel,
    isPanelLarge,
    setPanelLarge,
    lang: playback.lang,
    /** The scenario embedded in the page. */
    lesson: data.lab.source,
    spec: store.run.spec,
    /** The result for `spec`; null until the simulator has run it. */
    runResult,
    error: opening ? null : (error as PlaygroundError | null),
    /** The editor's text, if the user has changed it. */
    draft: draft?.text ?? null,
    show: (change: Partial<RunSpec>, at?: Target, textState?: TextState) => store.show(change, at, textState),
    reset: () => store.reset(),
    setDraft: (text: string) => store.setDraft(text),
    setOutdated: (isOutdated: boolean) => store.setOutdated(isOutdated),
  };
}

function useStore(data: PlaygroundData, client: PlaygroundClient): PlaygroundStore {
  const [, redraw] = useReducer<number, void>((count) => count + 1, 0);
  const [store] = useState(() => {
    const created: PlaygroundStore = new PlaygroundStore(data, browserTab, (spec, signal) =>
      client.call('play', spec, { lang: resolveLanguage(created.state.address, data), signal }),
    );
    void created.open();
    return created;
  });
  useLayoutEffect(() => {
    store.onChange = redraw;
    const listeners = new AbortController();
    const options = { signal: listeners.signal };
    addEventListener('popstate', () => void store.open(), options);
    // Back may restore the page from the browser's cache, after the user chose a language on another page.
    const updateLanguage = ({ persisted }: PageTransitionEvent) => {
      if (persisted) store.update({ lang: browserTab.read().address.lang ?? '' });
    };
    addEventListener('pageshow', updateLanguage, options);
    addEventListener('storage', () => store.keepDraft(), options);
    const warnAboutUnsavedDraft = (event: Event) => {
      if (!store.drafts.isStored) event.preventDefault();
    };
    addEventListener('beforeunload', warnAboutUnsavedDraft, options);
    let hasEnded = false;
    // Clear the last call's error once the user restarts the engine.
    const unsubscribe = client.subscribe(({ kind }) => {
      if (hasEnded && kind !== 'ended' && !store.state.opening) store.dismissError();
      hasEnded = kind === 'ended';
    });
    return () => {
      listeners.abort();
      unsubscribe();
    };
  }, [store]);
  return store;
}
