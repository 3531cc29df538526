import './editor.css';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Language } from '../../../common/model/text.ts';
import type { PartHint } from '../../../course/challenge/diagnose-parts.ts';
import type { DiagnosedResult } from '../../../course/challenge/diagnose-verdict.ts';
import { type Culprit, isGap, listCulpritLines } from '../../../course/messages/challenge-culprit.ts';
import type { PagePart } from '../../../simulator/json-trace/page-challenge.ts';
import type { CodeField } from './code-field.ts';
import { HintNotice, HintText } from './code-hints.tsx';
import type { ChallengeLabels } from './labels.ts';

interface Props {
  readonly part: PagePart;
  readonly text: string;
  readonly words: ChallengeLabels;
  readonly lang: Language;
  readonly codeError: (DiagnosedResult & { readonly kind: 'mistake' }) | null;
  /** The 1-based lines that caused a loss. */
  readonly markedLines: readonly number[];
  /** Null unless it is in this part. */
  readonly culprit: Culprit | null;
  /** Those of all parts. */
  readonly hints: readonly PartHint[];
  /** False while the verdict explains the hints. */
  readonly explainsHints: boolean;
  onChange(text: string): void;
}

export function Editor({
  part,
  text,
  words,
  lang,
  codeError,
  markedLines,
  culprit,
  hints,
  explainsHints,
  onChange,
}: Props) {
  const { host, field, line, hasFailed } = useCodeField(text, onChange);
  const label = words.part[part.kind](part.of);
  const ownHints = hints.filter((hint) => hint.part === part.id);
  const gap = culprit && isGap(culprit) ? culprit : null;
  const faultyLines = culprit && !gap ? listCulpritLines(culprit).map((faulty) => faulty.line) : markedLines;
  const clauses = culprit?.clause ? [{ line: culprit.line, ...culprit.clause }] : [];
  const wrongLines = codeError?.line ? [codeError.line] : faultyLines;
  const marks = {
    label,
    wrongLines,
    gap,
    isInvalid: codeError !== null,
    currentLine: part.kind === 'code' ? line : null,
  };
  useLayoutEffect(() => field?.mark(marks), [field, JSON.stringify(marks)]);
  useLayoutEffect(() => field?.underline([...ownHints, ...clauses]), [field, hints, culprit]);
  const unexplained = ownHints.filter((hint) => explainsHints && hint.line !== codeError?.cause?.line);
  const shownHint = unexplained.find((hint) => hint.line === line) ?? unexplained[0];
  return (
    <div class="editor" data-part={part.id}>
      <div class="editor-head">
        <span class="playground-heading">{label}</span>
        {part.kind === 'code' && !hasFailed && (
          <LineButtons words={words} text={text} line={line} move={(direction) => field?.moveLine(direction)} />
        )}
      </div>
      <div class="editor-text" ref={host}>
        {!field && (
          <textarea
            aria-label={label}
            autocapitalize="off"
            spellcheck={false}
            readOnly={!hasFailed}
            rows={text.split('\n').length}
            value={text}
            onInput={({ currentTarget }) => onChange(currentTarget.value)}
          />
        )}
      </div>
      {codeError && (
        <p class="playground-notice" data-kind="error" data-result="mistake" role="alert" ref={reveal}>
          <b>{codeError.line === null ? words.mistake : `${words.currentLine(codeError.line)}:`}</b>{' '}
          {codeError.cause ? <HintText hint={codeError.cause} lang={lang} /> : codeError.why[lang]}
        </p>
      )}
      <div aria-live="polite">
        {shownHint && <HintNotice hint={shownHint} place={words.currentLine(shownHint.line)} lang={lang} />}
      </div>
    </div>
  );
}

const reveal = (element: Element | null) => element?.scrollIntoView({ block: 'nearest' });

/** Loads the field on demand, because a lesson's page does not need it. If that fails, a textarea takes its place. */
function useCodeField(text: string, onChange: Props['onChange']) {
  const host = useRef<HTMLDivElement>(null);
  const latest = useRef({ text, onChange });
  latest.current = { text, onChange };
  const [field, setField] = useState<CodeField | null>(null);
  const [hasFailed, setFailed] = useState(false);
  const [line, onLine] = useState(1);
  useLayoutEffect(() => {
    const listeners = { onLine, onChange: (typed: string) => latest.current.onChange(typed) };
    import('./code-field.ts').then(
      (loaded) => setField(host.current && new loaded.CodeField(host.current, latest.current.text, listeners)),
      () => setFailed(true),
    );
  }, []);
  useLayoutEffect(() => () => field?.view.destroy(), [field]);
  useLayoutEffect(() => field?.replace(text), [field, text]);
  return { host, field, line, hasFailed };
}

interface ButtonProps extends Pick<Props, 'words' | 'text'> {
  readonly line: number;
  move(direction: -1 | 1): void;
}

/** Buttons that move the current line. They do not take the focus, so a phone's keyboard neither opens nor closes. */
function LineButtons({ words, text, line, move }: ButtonProps) {
  return (
    <>
      <span class="playground-hint">{words.currentLine(line)}</span>
      {([-1, 1] as const).map((direction) => (
        <button
          key={direction}
          type="button"
          class="playground-button"
          data-action={direction < 0 ? 'up' : 'down'}
          title={direction < 0 ? words.up : words.down}
          aria-label={direction < 0 ? words.up : words.down}
          aria-disabled={line === (direction < 0 ? 1 : text.split('\n').length)}
          onMouseDown={(event) => event.preventDefault()}
          onClick={() => move(direction)}
        >
          {direction < 0 ? '↑' : '↓'}
        </button>
      ))}
    </>
  );
}
