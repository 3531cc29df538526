import { downloadScenario } from '../write/files.ts';
import type { EditContext } from './editing.ts';
import { useRequest } from './use-request.ts';

const noticeKinds = {
  holds: 'done',
  fixed: 'done',
  violated: 'error',
  'still-violated': 'error',
  unchecked: 'warning',
  stopped: 'warning',
  recovering: 'warning',
  incomplete: 'warning',
};

export function Verdict({
  playground: { playback, setPanelLarge },
  lang,
  words,
  choices: { verdict, violation },
  picture: { end },
  undoLast,
}: EditContext) {
  if (!verdict) return null;
  const seeEnd = () => {
    setPanelLarge(false);
    playback.go(playback.screens.length - 1);
  };
  return (
    <div class="playground-notice" data-kind={noticeKinds[verdict]} data-result={verdict}>
      <p>
        <strong>{end.summary[lang]}</strong> {violation?.[lang]}
      </p>
      <div class="playground-row">
        <button type="button" class="link" onClick={seeEnd}>
          {words.seeEnd}
        </button>
        <button type="button" class="link" onClick={undoLast}>
          {words.undo}
        </button>
      </div>
    </div>
  );
}

export function Changes({ playground, lang, words, choices, goTo, undoLast, undoAll }: EditContext) {
  const { isBusy, error, start } = useRequest(playground.spec);
  const exportScenario = (onExported: (text: string) => unknown) =>
    start(() => playground.client.call('exportScenario', playground.spec, { lang }).then(onExported));
  return (
    <div class="playground-stack break-changes">
      <h3 class="playground-heading">{words.changes}</h3>
      <ol>
        {choices.changes.map(({ text, moment, skipReason }) => (
          <li>
            {moment === null ? (
              <s>{text[lang]}</s>
            ) : (
              <button type="button" class="link" onClick={() => goTo(moment)}>
                {text[lang]}
              </button>
            )}
            {moment === null && <p class="playground-hint">{skipReason?.[lang] ?? words.noEffect}</p>}
          </li>
        ))}
      </ol>
      <div class="playground-row">
        <button type="button" class="playground-button" onClick={undoLast}>
          {words.undoLast}
        </button>
        {choices.changes.length > 1 && (
          <button type="button" class="playground-button" onClick={undoAll}>
            {words.undoAll}
          </button>
        )}
      </div>
      <h3 class="playground-heading">{words.keep}</h3>
      <div class="playground-row">
        <button
          type="button"
          class="playground-button"
          aria-disabled={isBusy}
          onClick={() => exportScenario(downloadScenario)}
        >
          {words.download}
        </button>
        <button
          type="button"
          class="playground-button"
          aria-disabled={isBusy}
          onClick={() => exportScenario((text) => playground.store.editExported(text))}
        >
          {words.edit}
        </button>
      </div>
      {error && (
        <p class="playground-notice" data-kind="error" role="alert">
          {error}
        </p>
      )}
    </div>
  );
}
