import { startCompletion } from '@codemirror/autocomplete';
import { redo, redoDepth, undo, undoDepth } from '@codemirror/commands';
import { useRef } from 'preact/hooks';
import type { Playground } from '../use-playground.ts';
import type { Editor } from './editor.ts';
import { downloadScenario } from './files.ts';
import { labels } from './labels.ts';

const icons = {
  undo: 'M5.5 3 2 6.5 5.5 10M2 6.5h8a3.5 3.5 0 0 1 0 7H8',
  redo: 'M10.5 3 14 6.5 10.5 10M14 6.5H6a3.5 3.5 0 0 0 0 7h2',
  suggest: 'M6 14.5h4M6 12v-2a4.5 4.5 0 1 1 4 0v2z',
  open: 'M1.5 13V3H6l1.5 2h7v8z',
  download: 'M8 2v8M5 7l3 3 3-3M2.5 11v3h11v-3',
  reset: 'M2.5 2v3.5H6M2.7 5.5A5.8 5.8 0 1 1 2.5 10',
};

export function Toolbar({
  playground,
  editor,
  onFile,
}: {
  playground: Playground;
  editor: Editor;
  onFile(file: File): void;
}) {
  const words = labels[playground.lang];
  const picker = useRef<HTMLInputElement>(null);
  const { view } = editor;
  const button = (action: keyof typeof icons, act: () => void, isEnabled = true) => (
    <button
      type="button"
      class="playground-button"
      data-write={action}
      title={words[action]}
      aria-label={words[action]}
      aria-disabled={!isEnabled}
      // Keep the focus in the editor, so that a phone's keyboard stays open.
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => isEnabled && act()}
    >
      <svg viewBox="0 0 16 16" aria-hidden="true">
        <path d={icons[action]} />
      </svg>
      <span>{words[action]}</span>
    </button>
  );
  const suggest = () => {
    view.focus();
    startCompletion(view);
  };
  return (
    <div class="write-tools">
      {button('undo', () => undo(view), undoDepth(view.state) > 0)}
      {button('redo', () => redo(view), redoDepth(view.state) > 0)}
      {button('suggest', suggest)}
      {button('open', () => picker.current?.click())}
      {button('download', () => downloadScenario(editor.text))}
      {button('reset', playground.reset, playground.draft !== null || playground.origin !== 'page')}
      <input
        ref={picker}
        type="file"
        hidden
        onChange={({ currentTarget }) => {
          const file = currentTarget.files?.[0];
          if (file) onFile(file);
          // Reset the input, so that the user can choose the same file again.
          currentTarget.value = '';
        }}
      />
    </div>
  );
}
