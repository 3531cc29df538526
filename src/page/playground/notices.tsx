import type { Run } from '../player/runs.ts';
import { firstDifferenceScreen } from '../player/screens.ts';
import { usePlaygroundStatus } from './client/status.tsx';
import type { Playground } from './use-playground.ts';

/** Shows notices about the displayed run. Renders nothing for the unmodified lesson. */
export function Notices({ playground }: { playground: Playground }) {
  const { store, words, panel } = playground;
  const { address, set } = store.state;
  const isRunUnknown = [address.run, address.vs].some((id) => id && !set.runs.some((run) => run.id === id));
  const notices = playground.runResult?.notices.map((notice) => notice[playground.lang]) ?? [];
  // The editor has its own warning.
  const isDraftUnsaved = !store.drafts.isStored && panel !== 'write';
  const warnings = [...notices, isRunUnknown && words.unknownRun, isDraftUnsaved && words.notStored].filter(Boolean);
  return (
    <div class="playground-notices">
      <ChangeMark playground={playground} />
      {warnings.map((text) => (
        <p class="playground-notice" data-kind="warning" role="alert">
          {text}
        </p>
      ))}
      {!panel && <RunError playground={playground} />}
    </div>
  );
}

function ChangeMark({
  playground: { store, words, origin, playback, lesson, draft, reset },
}: {
  playground: Playground;
}) {
  const { set, isOutdated } = store.state;
  const editedRun = set.runs.find(({ original }) => original);
  const original = set.runs.find(({ id }) => id === editedRun?.original?.id);
  const marks = [
    words.origins[origin],
    editedRun && words.changed(editedRun.spec.edits.length),
    isOutdated && words.outdated,
  ].filter(Boolean);
  if (marks.length === 0) return null;
  // Close the panel to make room for two diagrams.
  const compare = (one: Run, other: Run) => {
    store.update({
      run: one.id,
      vs: other.id,
      at: firstDifferenceScreen(one.picture.moments, other.picture.moments),
      panel: '',
    });
    scrollTo(0, 0);
  };
  const lastDraft = origin === 'search' && draft === null && store.drafts.list()[0];
  return (
    <div
      class="playground-notice playground-mark"
      data-origin={origin}
      data-kind={origin === 'link' || isOutdated ? 'warning' : undefined}
    >
      <b role="status">{marks.join(' · ')}</b>
      {editedRun && original && !playback.other && (
        <button type="button" class="link" data-action="original" onClick={() => compare(editedRun, original)}>
          {words.compare}
        </button>
      )}
      {lastDraft && (
        <button type="button" class="link" data-action="draft" onClick={() => store.edit(lastDraft.text)}>
          {words.toDraft}
        </button>
      )}
      <button type="button" class="link" data-action="lesson" onClick={reset}>
        {'lesson' in lesson ? words.toLesson : words.toFile}
      </button>
    </div>
  );
}

export function RunError({ playground: { error, words, store, client } }: { playground: Playground }) {
  const status = usePlaygroundStatus(client);
  // The status line already shows this message.
  if (!error || (status.kind === 'ended' && status.reason === error.kind)) return null;
  return (
    <p class="playground-notice playground-error" data-kind="error" role="alert">
      {error.message}{' '}
      <button type="button" class="link" onClick={() => store.dismissError()}>
        {words.close}
      </button>
    </p>
  );
}
