import type { PlaygroundContext } from '../../src/course/playground/context.ts';
import { play } from '../../src/course/playground/play.ts';
import type { RunSpec } from '../../src/course/playground/run-spec.ts';
import { PlaygroundStore } from '../../src/page/playground/state/store.ts';
import type { Tab } from '../../src/page/playground/state/tab.ts';
import type { DatabaseServer } from '../../src/servers/postgres/database.ts';
import type { Picture } from '../../src/simulator/picture/picture.ts';

/** Opens the page of a bundled lesson at a URL fragment, without a browser. */
export async function openLink(lesson: string, fragment: string, server: DatabaseServer): Promise<PlaygroundStore> {
  const context: PlaygroundContext = {
    lang: 'en',
    signal: new AbortController().signal,
    engine: async () => ({ server, description: null, warning: null, close: async () => {} }),
    onProgress() {},
  };
  const tab: Tab = {
    read: () => ({ address: Object.fromEntries(new URLSearchParams(fragment.slice(1))), state: {} }),
    write() {},
    storage: () => ({ getItem: () => null, setItem() {} }),
  };
  const spec: RunSpec = { source: { lesson }, variant: null, branch: null, edits: [] };
  const lab = { source: spec.source, assets: '', variants: [], asWritten: true };
  const page = { traces: [(await play(spec, context)).trace], lang: 'en', lab } as const;
  const store = new PlaygroundStore(page, tab, (changed) => play(changed, context));
  await store.open();
  return store;
}

/** What a picture shows, without the sentences that a later release may reword. */
export function summarizePicture({ moments, end }: Picture) {
  return {
    moments: moments.map(({ step, actor, message }) =>
      [step, actor, message?.operation, message?.fault].filter(Boolean).join(' '),
    ),
    invariants: end.invariants.map(({ name, verdict }) => `${name}: ${verdict}`),
  };
}

export function summarizeRun({ run }: PlaygroundStore) {
  return { run: run.id, ...summarizePicture(run.picture) };
}
