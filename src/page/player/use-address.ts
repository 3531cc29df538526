import { useLayoutEffect, useState } from 'preact/hooks';

/**
 * The keys in the URL fragment. Anyone can edit them, so values may be invalid. Unknown keys are preserved. `own` and
 * `panel` are used by the playground.
 */
export type UrlState = Readonly<Partial<Record<'lang' | 'run' | 'vs' | 'at' | 'own' | 'panel', string>>>;

export const readUrlState = (): UrlState => Object.fromEntries(new URLSearchParams(location.hash.slice(1)));

/** Builds the URL, omitting empty values. `own` comes first, so that a truncated link cannot lose it silently. */
export function buildUrl(address: UrlState): URL {
  const url = new URL(location.href);
  url.hash = String(
    new URLSearchParams(
      Object.entries({ own: '', ...(address.own && { run: '', vs: '' }), ...address }).filter(([, value]) => value),
    ),
  );
  return url;
}

export function writeUrlState(address: UrlState, state: unknown = null, isNewEntry = false): void {
  try {
    history[isNewEntry ? 'pushState' : 'replaceState'](state, '', buildUrl(address));
  } catch {
    // A browser may reject the update in a sandboxed frame, or while a key is held down. The page works without it.
  }
}

/** Keeps state in the URL fragment. Updates add no history entries, so the browser's Back button leaves the page. */
export function useAddress(): [UrlState, (change: UrlState) => void] {
  const [address, setAddress] = useState(readUrlState);
  useLayoutEffect(() => {
    const onChange = () => setAddress(readUrlState());
    addEventListener('hashchange', onChange);
    return () => removeEventListener('hashchange', onChange);
  }, []);
  const update = (change: UrlState) => {
    setAddress({ ...address, ...change });
    writeUrlState({ ...address, ...change });
  };
  return [address, update];
}
