import type { SyntaxSpan } from '../../course/report/challenge/highlight.ts';

/** A highlighted line. An empty one gets a space, so that it keeps its height. */
export function CodeLine({ spans }: { spans: readonly SyntaxSpan[] }) {
  return (
    <span>
      {spans.length === 0 && ' '}
      {spans.map(({ kind, text }) => (kind === 'plain' ? text : <span data-syntax={kind}>{text}</span>))}
    </span>
  );
}
