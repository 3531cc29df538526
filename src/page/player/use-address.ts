import { useLayoutEffect, useState } from 'preact/hooks';
import { entryLanguage } from '../course/language.ts';

/**
 * The keys in the URL fragment. Anyone can edit them, so values may be invalid. Unknown keys are preserved. `vs` is the
 * run to compare with, and `at` is the screen. The playground adds `panel`, and `own` for the user's encoded text and edits.
 */
export type UrlState = Readonly<Partial<Record<'lang' | 'run' | 'vs' | 'at' | 'own' | 'panel', string>>>;

export function readUrlState(): UrlState {
  const address: UrlState = Object.fromEntries(new URLSearchParams(location.hash.slice(1)));
  const lang = entryLanguage(address.lang);
  return lang ? { ...address, lang } : address;
}

/** Builds the URL, omitting empty values. `own` comes first, so that a truncated link cannot lose it silently. */
export function buildUrl(address: UrlState): URL {
  const url = new URL(location.href);
  // Only the order of these keys matters. Their values come from `address`.
  const leadingKeys = address.own ? { own: '', run: '', vs: '' } : { own: '' };
  const entries = Object.entries({ ...leadingKeys, ...address }).filter(([, value]) => value);
  url.hash = String(new URLSearchParams(entries));
  return url;
}

export function writeUrlState(address: UrlState, state: object = {}, isNewEntry = false): void {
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
    const listeners = new AbortController();
    // Back may restore the page from the browser's cache, after the user chose a language on another page.
    for (const event of ['hashchange', 'pageshow']) addEventListener(event, onChange, { signal: listeners.signal });
    return () => listeners.abort();
  }, []);
  const update = (change: UrlState) => {
    setAddress({ ...address, ...change });
    writeUrlState({ ...address, ...change });
  };
  return [address, update];
}
