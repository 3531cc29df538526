import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { LANGUAGES, type Language } from '../../common/model/text.ts';
import { CourseLink } from '../course/course-link.tsx';
import { GlossaryButton } from '../popup/terms.tsx';
import { labels, languageNames } from './labels.ts';
import { findExit, pressNext } from './next-action.ts';
import type { Playback } from './use-playback.ts';
import './header.css';

export function Header({
  playback,
  home,
  children,
}: {
  playback: Playback;
  home: ComponentChildren;
  children: ComponentChildren;
}) {
  const { lang, words, course, pageCourse, run, setLanguage } = playback;
  return (
    <header class="header">
      <div class="header-title">
        {home}
        {!home && pageCourse && <CourseLink course={pageCourse} lang={lang} hidesPosition={!course} />}
        <h1>{run.picture.title[lang]}</h1>
      </div>
      {children}
      <GlossaryButton label={words.glossary} />
      <LanguageChoice lang={lang} onChoose={setLanguage} />
    </header>
  );
}

export function LanguageChoice({ lang, onChoose }: { lang: Language; onChoose(chosen: Language): void }) {
  return (
    <fieldset class="header-languages" aria-label={labels[lang].language}>
      {LANGUAGES.map((language) => (
        <button
          key={language}
          type="button"
          lang={language}
          aria-pressed={language === lang}
          onClick={() => onChoose(language)}
        >
          {languageNames[language]}
        </button>
      ))}
    </fieldset>
  );
}

/**
 * The playback buttons. They use `aria-disabled`, because a disabled button loses focus. `focused` had the focus before
 * the player began to render.
 */
export function Controls({ playback, focused }: { playback: Playback; focused: Element | null }) {
  const { words, screen, screens, index, go, continuation } = playback;
  const nextButton = useRef<HTMLButtonElement>(null);
  // The answer buttons disappear with their question, so move the keyboard focus to Next.
  useLayoutEffect(() => {
    if (focused && !focused.isConnected) nextButton.current?.focus({ preventScroll: true });
  });
  const lastIndex = screens.length - 1;
  const isFinished = index === lastIndex && !continuation;
  const exit = findExit(playback);
  const continuesToBranch = index === lastIndex && !isFinished;
  const nextLabel = exit?.label ?? (continuesToBranch ? words.continueTo.branch : words.next[screen.kind]);
  // A double click or a held key stops at a question and at the summary, which the user has not read yet.
  const isStoppingPoint = screen.kind === 'question' || screen.kind === 'end';
  const onNext = ({ detail: clickCount }: MouseEvent) => {
    if (isStoppingPoint && clickCount > 1) return;
    pressNext(playback);
  };
  const onNextKey = (event: KeyboardEvent) => {
    if (isStoppingPoint && event.repeat && event.key === 'Enter') event.preventDefault();
  };
  return (
    <nav class="controls" aria-label={words.controls}>
      <button
        type="button"
        data-action="back"
        aria-label={words.back}
        title={words.back}
        aria-disabled={index === 0}
        onClick={() => go(index - 1)}
      >
        <span aria-hidden="true">←</span>
      </button>
      <input
        type="range"
        aria-label={words.progress}
        aria-valuetext={`${index} / ${lastIndex}`}
        max={lastIndex}
        value={index}
        onInput={(event) => go(event.currentTarget.valueAsNumber)}
      />
      <button
        type="button"
        ref={nextButton}
        data-action="next"
        data-minor={Boolean(playback.asked?.question.quiz)}
        aria-disabled={isFinished && !exit}
        onClick={onNext}
        onKeyDown={onNextKey}
      >
        {nextLabel} <span aria-hidden="true">→</span>
      </button>
    </nav>
  );
}
