import { useLayoutEffect, useState } from 'preact/hooks';

/** The keys behind `#`. Anyone can edit them, so a value may name nothing. Other keys are kept. */
export type Address = Readonly<Partial<Record<'lang' | 'run' | 'vs' | 'at', string>>>;

const read = (): Address => Object.fromEntries(new URLSearchParams(location.hash.slice(1)));

/** An empty value removes its key. Changes add no history entries, so the browser's Back button leaves the page. */
export function useAddress(): [Address, (change: Address) => void] {
  const [address, setAddress] = useState(read);
  useLayoutEffect(() => {
    const onChange = () => setAddress(read());
    addEventListener('hashchange', onChange);
    return () => removeEventListener('hashchange', onChange);
  }, []);
  const update = (change: Address) => {
    const entries = Object.entries({ ...address, ...change }).filter(([, value]) => value);
    setAddress(Object.fromEntries(entries));
    try {
      history.replaceState(null, '', `${location.href.split('#')[0]}#${new URLSearchParams(entries)}`);
    } catch {
      // A browser may refuse in a sandboxed frame, or while a key is held down. The page works without the address.
    }
  };
  return [address, update];
}
