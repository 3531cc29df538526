import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import { openStore } from './open-store.ts';

/** Reads a course's work, and renders again when this tab or another changes it. `revision` counts those changes. */
export function useStore(course: string | undefined) {
  const store = openStore(course);
  const [revision, setRevision] = useState(0);
  useLayoutEffect(() => store.subscribe(() => setRevision((count) => count + 1)), [store]);
  const progress = useMemo(() => store.readProgress(), [store, revision]);
  return { store, progress, revision };
}
