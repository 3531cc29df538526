// Notices about work that the student could otherwise lose.

import { labels as playgroundLabels } from '../labels.ts';
import { Listing } from './help.tsx';
import type { Game } from './use-challenge.ts';

export function UnsavedNotice({ game: { id, lang, store, words } }: { game: Game }) {
  if (store.isSaved && !store.hasUnreadableWork(id)) return null;
  return (
    <p class="playground-notice" data-kind="warning" data-part="unsaved" role="alert" ref={reveal}>
      {store.isSaved ? playgroundLabels[lang].unreadableWork : words.notStored}
    </p>
  );
}

const reveal = (element: Element | null) => element?.scrollIntoView({ block: 'nearest' });

/** Says that the stored code or moves were made for other starter code. */
export function ChangedStarter({ game: { challenge, hasChangedStarter, acceptStarter, words, work } }: { game: Game }) {
  if (!hasChangedStarter) return null;
  // The student's texts hide the starter code of these parts.
  const editedParts = challenge.parts.filter(({ id }) => id in work.texts);
  return (
    <div class="playground-notice" data-kind="warning" data-part="changed" role="note">
      <p>{challenge.kind === 'mend' ? words.changedForCode : words.changedForMoves}</p>
      {editedParts.map(({ id, kind, of: owner, start }) => (
        <details key={id}>
          <summary>{words.currentStarter(words.part[kind](owner))}</summary>
          <Listing text={start} />
        </details>
      ))}
      <button type="button" class="link" data-action="accept-change" onClick={acceptStarter}>
        {words.acceptChange}
      </button>
    </div>
  );
}

/** Shows the code that the student wrote for a part that the challenge no longer has. */
export function OrphanedTexts({ game: { id: challengeId, orphanedTexts, store, words } }: { game: Game }) {
  const discard = (part: string) => {
    if (confirm(words.confirmDiscard)) store.setText(challengeId, part, null);
  };
  return (
    <>
      {orphanedTexts.map(({ id, text }) => (
        <div key={id} class="playground-notice challenge-orphan" data-kind="warning" data-part="orphan">
          <label>
            {words.orphan(id.slice(id.indexOf(':') + 1))}
            <textarea
              readOnly
              rows={text.split('\n').length}
              value={text}
              onFocus={({ currentTarget }) => currentTarget.select()}
            />
          </label>
          <button type="button" class="link" data-action="discard" onClick={() => discard(id)}>
            {words.discard}
          </button>
        </div>
      ))}
    </>
  );
}
