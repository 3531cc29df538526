// Result components shared by both kinds of challenge.

import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import type { Picture } from '../../../simulator/picture/picture.ts';
import { sceneAt } from '../../../simulator/picture/scene.ts';
import { type PathLink, pathLinks } from '../../course/lesson-page.ts';
import { Prose } from '../../popup/terms.tsx';
import { faultMoments, findViolatingMoment } from './shown-run.ts';
import { useNarrowWindow } from './task-layout.tsx';
import type { Game } from './use-challenge.ts';

const verdictStyles = {
  won: { kind: 'done', sign: '✓' },
  lost: { kind: 'error', sign: '✗' },
  mistake: { kind: 'error', sign: '!' },
  missed: { kind: 'warning', sign: '✗' },
  undecided: { kind: 'warning', sign: '?' },
};
const maxShownRows = 5;
const nameOf = ({ label, title }: PathLink) => (title === label ? label : `${label}: ${title}`);

interface VerdictProps {
  readonly end: keyof typeof verdictStyles;
  readonly title: string;
  /** The result scrolls into view whenever this value changes; null disables scrolling. */
  readonly result: unknown;
  readonly children?: ComponentChildren;
}

export function Verdict({ end, title, result, children }: VerdictProps) {
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (result) box.current?.scrollIntoView({ block: 'nearest' });
  }, [result]);
  const { kind, sign } = verdictStyles[end];
  return (
    <div class="playground-notice challenge-verdict" data-kind={kind} data-result={end} ref={box}>
      <h3>
        <span aria-hidden="true">{sign}</span> {title}
      </h3>
      {children}
    </div>
  );
}

/** Shows what the challenge teaches, and links to the next steps. */
export function AfterWin({ game, isOutdated = false }: { game: Game; isOutdated?: boolean }) {
  const { challenge, course, winStatus, words, lang } = game;
  const [main, ...others] = pathLinks(course, lang);
  return (
    <>
      {challenge.teaches && (
        <p class="challenge-teaches">
          <Prose text={challenge.teaches} />
        </p>
      )}
      {winStatus.hasSeenSolution && winStatus.isScored && <p data-part="not-counted">{words.notCounted}</p>}
      {main && (
        <a
          class={isOutdated ? 'playground-button' : 'playground-button playground-primary'}
          data-action="onward"
          href={main.href}
        >
          {nameOf(main)} <span aria-hidden="true">→</span>
        </a>
      )}
      {others.map((link) => (
        <a class="playground-button" href={link.href}>
          {nameOf(link)}
        </a>
      ))}
    </>
  );
}

/** Shows the rows in the run's final state, starting with those that violate an invariant. */
export function FinalRows({ game: { words }, picture }: { game: Game; picture: Picture }) {
  const { tables } = sceneAt(picture, picture.moments.length);
  return (
    <div class="challenge-rows">
      <p>{words.atEnd}</p>
      <dl>
        {tables.flatMap(({ name, rows, breaches }) => [
          <dt>{name}</dt>,
          <dd>
            {rows.length === 0 && <i>{words.noRows}</i>}
            {[...rows]
              .sort((one, other) => Number(breaches.has(other.id)) - Number(breaches.has(one.id)))
              .slice(0, maxShownRows)
              .map(({ id, values }) => (
                <div data-breach={breaches.get(id)?.invariant}>{values.map((value) => value ?? 'NULL').join(', ')}</div>
              ))}
            {rows.length > maxShownRows && <i>{words.moreRows(rows.length - maxShownRows)}</i>}
          </dd>,
        ])}
      </dl>
    </div>
  );
}

/** Buttons that jump to the run's first fault (or else its violating line), start and end in the diagram. */
export function JumpButtons({ game: { words, playback, goTo, setView } }: { game: Game }) {
  const isNarrow = useNarrowWindow();
  const [fault] = faultMoments(playback.run.picture);
  const cause = fault ?? findViolatingMoment(playback.run.picture);
  const jumps: { place: keyof typeof words.places; screen: string }[] = [];
  if (cause) jumps.push({ place: fault ? 'fault' : 'cause', screen: String(cause) });
  jumps.push({ place: 'start', screen: '0' }, { place: 'end', screen: 'end' });
  const watch = (screen: string) => {
    goTo(screen);
    if (isNarrow) setView('picture');
  };
  return (
    <p class="playground-row">
      {jumps.map(({ place, screen }) => (
        <button key={place} type="button" class="link" data-watch={place} onClick={() => watch(screen)}>
          {words.places[place]}
        </button>
      ))}
    </p>
  );
}

/** A button that switches to the diagram. It is not needed in a wide window, which always shows the diagram. */
export function WatchRun({ game: { words, setView } }: { game: Game }) {
  return (
    <button type="button" class="link challenge-watch" data-action="picture" onClick={() => setView('picture')}>
      {words.watchRun}
    </button>
  );
}
