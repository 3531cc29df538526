import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { highlight } from '../../../course/report/challenge/highlight.ts';
import type { PagePart } from '../../../simulator/json-trace/page-challenge.ts';
import { describeCommands } from '../../../simulator/programs/inline/commands.ts';
import { pathLinks } from '../../course/lesson-page.ts';
import { CodeLine } from '../../diagram/code-line.tsx';
import { Prose } from '../../popup/terms.tsx';
import type { Game } from './use-challenge.ts';

interface HintsProps {
  readonly game: Game;
  readonly children: ComponentChildren;
  /** Adds a button that plays the solution. */
  readonly onPlay?: () => void;
}

/** Reveals the hints one at a time, followed by the solution in `children`. */
export function Hints({ game, children, onPlay }: HintsProps) {
  const { challenge, id, course, words, lang, work, winStatus, store } = game;
  const { hints } = challenge;
  const [isSolutionRequested, setSolutionRequested] = useState(false);
  // A reset in another tab closes the solution.
  const isSolutionOpen = isSolutionRequested && winStatus.hasSeenSolution;
  const hasMoreHints = work.hints < hints.length;
  const canReveal = hasMoreHints || !challenge.isWithheld;
  const [nextLink] = pathLinks(course, lang);
  const buttons = useRef<HTMLDivElement>(null);
  const restoredHintCount = useRef(work.hints).current;
  useLayoutEffect(() => {
    if (work.hints > restoredHintCount) buttons.current?.scrollIntoView({ block: 'nearest' });
  }, [work.hints]);
  const revealNext = () => {
    if (hasMoreHints) return store.revealHint(id);
    store.openSolution(id);
    setSolutionRequested(true);
  };
  return (
    <div class="challenge-hints playground-stack">
      <div class="playground-stack" aria-live="polite">
        {hints.slice(0, work.hints).map((hint, index) => (
          <p class="playground-notice" data-hint>
            <b>{index + 1}.</b> <Prose text={hint} />
          </p>
        ))}
        {isSolutionOpen && (
          <div class="playground-stack" data-part="solution">
            <h3 class="playground-heading">{words.solution}</h3>
            {children}
            {onPlay && (
              <button type="button" class="playground-button" data-action="use-solution" onClick={onPlay}>
                {words.playSolution}
              </button>
            )}
          </div>
        )}
      </div>
      {canReveal && !hasMoreHints && winStatus.isScored && !winStatus.hasSeenSolution && (
        <p class="playground-hint">{words.costOfSolution}</p>
      )}
      <div class="playground-row" ref={buttons}>
        {canReveal && !isSolutionOpen && (
          // A second click on the last hint must not open the solution.
          <button
            type="button"
            class="playground-button"
            data-action={hasMoreHints ? 'hint' : 'solution'}
            onClick={({ detail: clickCount }) => (clickCount < 2 || hasMoreHints ? revealNext() : undefined)}
          >
            {hasMoreHints ? words.hint(work.hints + 1, hints.length) : words.showSolution}
          </button>
        )}
        {nextLink && (
          <a class="link" data-action="skip" href={nextLink.href}>
            {winStatus.isWon ? nextLink.label : words.skip}
          </a>
        )}
      </div>
    </div>
  );
}

/** Offers the next hint beside a loss. It never opens the solution. */
export function HintButton({ game: { challenge, id, words, work, store } }: { game: Game }) {
  const { length } = challenge.hints;
  if (work.hints >= length) return null;
  const showHint = () => store.revealHint(id);
  return (
    <button type="button" class="playground-button" data-action="hint-after-loss" onClick={showHint}>
      {words.hint(work.hints + 1, length)}
    </button>
  );
}

export function FoldedPart({ game: { words }, part, isOpen }: { game: Game; part: PagePart; isOpen?: boolean }) {
  return (
    <details open={isOpen} data-part={part.id}>
      <summary>
        {words.part[part.kind](part.of)} <small>{words.readOnly}</small>
      </summary>
      <Listing text={part.start} />
    </details>
  );
}

export function Listing({ text }: { text: string }) {
  return (
    <div class="challenge-listing">
      {highlight(text).map((spans) => (
        <div>
          <CodeLine spans={spans} />
        </div>
      ))}
    </div>
  );
}

/** A syntax reference for the code that the student can edit. */
export function SyntaxReference({ game: { words, lang }, parts }: { game: Game; parts: readonly PagePart[] }) {
  const programs = [...new Set(parts.flatMap(({ program }) => program ?? []))];
  const fields = [...new Set(parts.flatMap((part) => part.fields))];
  if (programs.length === 0) return null;
  const labels = parts.flatMap(({ commands }) => commands);
  return (
    <details class="challenge-reminder" data-part="reminder">
      <summary>{words.reminder}</summary>
      <ul>
        {[['SQL', words.sql], ...describeCommands(labels, lang)].map(([line, meaning]) => (
          <li>
            <code>{line}</code> — {meaning}
          </li>
        ))}
      </ul>
      {fields.length > 0 && (
        <p>
          {words.names} <code>{fields.map((name) => `:${name}`).join(', ')}</code>
        </p>
      )}
      <p>{[words.columns, ...programs.map((program) => words.afterError[program])].join(' ')}</p>
    </details>
  );
}
