import './editor.css';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { PagePart } from '../../../output/json-trace/page-challenge.js';
import { highlight } from '../../../output/report/challenge/highlight.js';
import { CodeLine } from '../../diagram/code-line.js';
import type { ChallengeLabels } from './labels.js';
import { endOfLine, lineAt, withLineMoved } from './lines.js';

interface Props {
  readonly part: PagePart;
  readonly text: string;
  readonly words: ChallengeLabels;
  /** The error to show. `line` is 1-based. */
  readonly codeError: { readonly line: number | null; readonly why: string } | null;
  /** The 1-based lines that caused a loss. */
  readonly markedLines: readonly number[];
  onChange(text: string): void;
}

/** A transparent textarea over a copy of its text. The copy provides the height, line numbers and colors. */
export function Editor({ part, text, words, codeError, markedLines, onChange }: Props) {
  const { field, line, followCaret, chooseLine, move } = useCurrentLine(text, onChange);
  const id = `part-${part.id}`;
  const onKeyDown = (event: KeyboardEvent) => {
    if (!event.altKey || (event.key !== 'ArrowUp' && event.key !== 'ArrowDown')) return;
    event.preventDefault();
    move(event.key === 'ArrowUp' ? -1 : 1);
  };
  return (
    <div class="editor" data-part={part.id}>
      <div class="editor-head">
        <label class="playground-heading" for={id}>
          {words.part[part.kind](part.of)}
        </label>
        {part.kind === 'code' && <LineButtons words={words} text={text} line={line} move={move} />}
      </div>
      <div class="editor-text">
        <div aria-hidden="true">
          {highlight(text).map((spans, index) => (
            <div
              class="editor-line"
              data-current={part.kind === 'code' && index === line}
              data-wrong={index + 1 === codeError?.line || markedLines.includes(index + 1)}
            >
              <b onPointerDown={() => chooseLine(index)}>{index + 1}</b>
              <CodeLine spans={spans} />
            </div>
          ))}
        </div>
        <textarea
          id={id}
          onKeyDown={onKeyDown}
          autocapitalize="off"
          autocomplete="off"
          spellcheck={false}
          ref={field}
          value={text}
          aria-invalid={codeError !== null}
          onInput={({ currentTarget }) => {
            onChange(currentTarget.value);
            followCaret();
          }}
          onClick={followCaret}
          onKeyUp={followCaret}
        />
      </div>
      {codeError && (
        <p class="playground-notice" data-kind="error" data-result="mistake" role="alert" ref={reveal}>
          <b>{codeError.line === null ? words.mistake : `${words.currentLine(codeError.line)}:`}</b> {codeError.why}
        </p>
      )}
    </div>
  );
}

const reveal = (element: Element | null) => element?.scrollIntoView({ block: 'nearest' });

function useCurrentLine(text: string, onChange: Props['onChange']) {
  const field = useRef<HTMLTextAreaElement>(null);
  const caret = useRef<number | null>(null);
  const [chosenLine, chooseLine] = useState(0);
  const line = Math.min(chosenLine, lineAt(text, text.length));
  const followCaret = () => {
    const { current } = field;
    if (current && document.activeElement === current) chooseLine(lineAt(current.value, current.selectionStart));
  };
  useLayoutEffect(() => {
    // Set the attribute, because Safari treats the property value "off" as true.
    field.current?.setAttribute('autocorrect', 'off');
    document.addEventListener('selectionchange', followCaret);
    return () => document.removeEventListener('selectionchange', followCaret);
  }, []);
  useLayoutEffect(() => {
    if (caret.current !== null && document.activeElement === field.current)
      field.current?.setSelectionRange(caret.current, caret.current);
    caret.current = null;
  });
  const move = (direction: -1 | 1) => {
    const newText = withLineMoved(text, line, direction);
    if (newText === null) return;
    caret.current = endOfLine(newText, line + direction);
    chooseLine(line + direction);
    onChange(newText);
  };
  return { field, line, followCaret, chooseLine, move };
}

interface ButtonProps extends Pick<Props, 'words' | 'text'> {
  readonly line: number;
  move(direction: -1 | 1): void;
}

/** Buttons that move the current line. They do not take the focus, so a phone's keyboard neither opens nor closes. */
function LineButtons({ words, text, line, move }: ButtonProps) {
  return (
    <>
      <span class="playground-hint">{words.currentLine(line + 1)}</span>
      {([-1, 1] as const).map((direction) => (
        <button
          key={direction}
          type="button"
          class="playground-button"
          data-action={direction < 0 ? 'up' : 'down'}
          title={direction < 0 ? words.up : words.down}
          aria-label={direction < 0 ? words.up : words.down}
          aria-disabled={withLineMoved(text, line, direction) === null}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => move(direction)}
        >
          {direction < 0 ? '↑' : '↓'}
        </button>
      ))}
    </>
  );
}
