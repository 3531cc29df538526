import { useLayoutEffect, useState } from 'preact/hooks';

/**
 * The keys behind `#`. Anyone can edit them, so a value may name nothing. Other keys are kept.
 * `own` and `panel` belong to the laboratory.
 */
export type Address = Readonly<Partial<Record<'lang' | 'run' | 'vs' | 'at' | 'own' | 'panel', string>>>;

export const readAddress = (): Address => Object.fromEntries(new URLSearchParams(location.hash.slice(1)));

/** An empty value removes its key. `own` comes first, so that a cut link cannot lose it unnoticed. */
export function addressUrl(address: Address): URL {
  const url = new URL(location.href);
  url.hash = String(
    new URLSearchParams(
      Object.entries({ own: '', ...(address.own && { run: '', vs: '' }), ...address }).filter(([, value]) => value),
    ),
  );
  return url;
}

export function writeAddress(address: Address, state: unknown = null, isNewEntry = false): void {
  try {
    history[isNewEntry ? 'pushState' : 'replaceState'](state, '', addressUrl(address));
  } catch {
    // A browser may refuse in a sandboxed frame, or while a key is held down. The page works without the address.
  }
}

/** Changes add no history entries, so the browser's Back button leaves the page. */
export function useAddress(): [Address, (change: Address) => void] {
  const [address, setAddress] = useState(readAddress);
  useLayoutEffect(() => {
    const onChange = () => setAddress(readAddress());
    addEventListener('hashchange', onChange);
    return () => removeEventListener('hashchange', onChange);
  }, []);
  const update = (change: Address) => {
    setAddress({ ...address, ...change });
    writeAddress({ ...address, ...change });
  };
  return [address, update];
}
