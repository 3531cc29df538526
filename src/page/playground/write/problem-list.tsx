import { useLayoutEffect, useState } from 'preact/hooks';
import { limits } from '../../../common/base/limits.ts';
import type { Language } from '../../../common/model/text.ts';
import type { TextProblem } from '../../../course/playground/text-problem.ts';
import type { Editor } from './editor.ts';
import { labels } from './labels.ts';

interface Props {
  readonly editor: Editor;
  /** The problems to show. Null keeps the previous list, so that it does not flicker while the user types. */
  readonly problems: readonly TextProblem[] | null;
  readonly lang: Language;
}

/** Underlines the problems, and lists them with the errors first. */
export function ProblemList({ editor, problems, lang }: Props) {
  const words = labels[lang];
  const [rows, setRows] = useState<(TextProblem & { readonly line: number })[]>([]);
  useLayoutEffect(() => {
    if (!problems) return;
    editor.underline(problems, lang);
    const numbered = problems.map((problem) => ({ ...problem, line: editor.lineAt(problem.span?.start ?? 0) }));
    setRows(numbered.sort((a, b) => Number(b.severity === 'error') - Number(a.severity === 'error')));
  }, [problems, lang]);
  if (rows.length === 0) return null;
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: the list scrolls, and may have no button
    <ul class="write-problems" aria-label={words.problems} tabIndex={0}>
      {rows.slice(0, limits.shownDiagnostics).map(({ severity, message, span, line }) => {
        const [sentence, ...details] = message[lang].split('\n');
        return (
          <li class="playground-notice" data-kind={severity}>
            <span class="write-sign" role="img" aria-label={words.severity[severity]} />
            {span && (
              <button type="button" onClick={() => editor.goTo(span.start)}>
                {words.line(line)}
              </button>
            )}
            {span ? ': ' : ' '}
            {sentence}
            {details.length > 0 && <samp class="playground-code">{details.join('\n')}</samp>}
          </li>
        );
      })}
      {rows.length > limits.shownDiagnostics && (
        <li class="playground-hint">{words.more(rows.length - limits.shownDiagnostics)}</li>
      )}
    </ul>
  );
}
