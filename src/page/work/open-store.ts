import { probeKey } from './field-storage.ts';
import { WorkStore } from './work-store.ts';

const stores = new Map<string, WorkStore>();

/** Returns this tab's store for a course, which follows the other tabs. A page without a course has the empty id. */
export function openStore(course = ''): WorkStore {
  const store = stores.get(course) ?? watchOtherTabs(new WorkStore(course));
  stores.set(course, store);
  return store;
}

function watchOtherTabs(store: WorkStore): WorkStore {
  // A listener may probe the storage, so two tabs would keep notifying each other.
  addEventListener('storage', ({ key }) => {
    if (key !== probeKey) store.notify();
  });
  // The Back button may restore this page from the browser's cache, where it got no events.
  addEventListener('pageshow', ({ persisted }) => {
    if (persisted) store.notify();
  });
  return store;
}
