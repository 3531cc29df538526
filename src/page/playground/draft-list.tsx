import type { Playground } from './use-playground.js';

/** Lists the user's saved drafts, except the one in the editor. */
export function DraftList({ playground: { store, words } }: { playground: Playground }) {
  const others = store.drafts.list().filter(({ id }) => id !== store.state.draft?.id);
  if (others.length === 0) return null;
  const remove = (id: number) => {
    if (!confirm(words.confirmRemove(id))) return;
    store.drafts.remove(id);
    store.onChange();
  };
  return (
    <details class="playground-drafts">
      <summary>{words.drafts(others.length)}</summary>
      <ul>
        {others.map(({ id, text }) => (
          <li key={id}>
            <button type="button" class="link" onClick={() => store.edit(text)}>
              {words.draft(id, text.trimEnd().split('\n').length)}
            </button>
            <button type="button" class="link" onClick={() => remove(id)}>
              {words.remove}
            </button>
          </li>
        ))}
      </ul>
    </details>
  );
}
