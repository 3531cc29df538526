import { findDraftTitle } from './state/draft-title.ts';
import type { Draft } from './state/drafts.ts';
import type { Playground } from './use-playground.ts';

/** Lists the user's saved drafts, except the one in the editor. */
export function DraftList({ playground: { store, words, lang } }: { playground: Playground }) {
  const others = store.drafts.list().filter(({ id }) => id !== store.state.draft?.id);
  if (others.length === 0) return null;
  const titleOf = ({ id, text }: Draft) => findDraftTitle(text, lang) ?? words.draft(id);
  const describe = ({ text, savedAt }: Draft) => {
    const date = savedAt && new Date(savedAt).toLocaleString(lang, { dateStyle: 'medium', timeStyle: 'short' });
    return [date, words.lines(text.trimEnd().split('\n').length)].filter(Boolean).join(' · ');
  };
  const remove = (draft: Draft) => {
    if (!confirm(words.confirmRemove(`${titleOf(draft)} (${describe(draft)})`))) return;
    store.drafts.remove(draft.id);
    store.onChange();
  };
  return (
    <details class="playground-drafts">
      <summary>{words.drafts(others.length)}</summary>
      <ul>
        {others.map((draft) => (
          <li key={draft.id}>
            <button type="button" class="link" onClick={() => store.edit(draft.text)}>
              {titleOf(draft)} <small>{describe(draft)}</small>
            </button>
            <button type="button" class="link" onClick={() => remove(draft)}>
              {words.remove}
            </button>
          </li>
        ))}
      </ul>
    </details>
  );
}
