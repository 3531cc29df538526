import './player.css';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo } from 'preact/hooks';
import type { PageData } from '../../document/page-data.js';
import { Diagram } from '../diagram/diagram.js';
import { Timeline } from '../timeline/timeline.js';
import { Header } from './header.js';
import { Narration } from './narration.js';
import { RunChoice, SideChoice } from './run-choice.js';
import { type Run, runName, runsOf } from './runs.js';
import { useAddress } from './use-address.js';
import { useKeys } from './use-keys.js';
import { type Playback, usePlayback } from './use-playback.js';

/** The page that shows only its stored traces. */
export function Player(data: PageData) {
  const [address, update] = useAddress();
  const runs = useMemo(() => runsOf(data.traces), [data.traces]);
  const playback = usePlayback(data, { runs, address, update });
  if (!address.own) return <PlayerView playback={playback} />;
  return (
    <main class="player-refusal" lang={playback.lang}>
      <h1>{playback.words.needsLab}</h1>
      <button type="button" class="link" onClick={() => update({ own: '', run: '', vs: '', at: '' })}>
        {playback.words.withoutChanges}
      </button>
    </main>
  );
}

interface ViewProps {
  readonly playback: Playback;
  /** Replaces the link to the course. */
  readonly home?: ComponentChildren;
  /** Stands in one row with the choice of runs. */
  readonly tools?: ComponentChildren;
  /** Stands between that row and the runs. */
  readonly children?: ComponentChildren;
}

/** Owns the document's title, language and keys. */
export function PlayerView({ playback, home, tools, children }: ViewProps) {
  const { lang, run, runs, sides, screen } = playback;
  useKeys(playback);
  useLayoutEffect(() => {
    document.documentElement.lang = lang;
    document.title = run.picture.title[lang];
  }, [lang, run]);
  // A reader who has scrolled down would miss a question. `scrollIntoView` would also scroll the page around a frame.
  useLayoutEffect(() => {
    const top = document.querySelector('.narration')?.getBoundingClientRect().top ?? 0;
    const covered = Math.max(0, document.querySelector('.header')?.getBoundingClientRect().bottom ?? 0);
    if (screen.kind !== 'moment' && top < covered) scrollBy(0, top - covered);
  }, [screen.id, run.id]);
  return (
    <div class="player" data-sides={sides.length} data-screen={screen.id}>
      <Header playback={playback} home={home} />
      <main>
        {(runs.length > 1 || tools) && (
          <div class="runs">
            <RunChoice playback={playback} />
            {tools}
          </div>
        )}
        {children}
        <div class="sides">
          {sides.map((each, side) => (
            <Side playback={playback} run={each} side={side} />
          ))}
        </div>
      </main>
    </div>
  );
}

function Side({ playback, run, side }: { playback: Playback; run: Run; side: number }) {
  const { lang, words, runs, other, screen, screens, reached, jump } = playback;
  const shown = { picture: run.picture, at: screen.at[side] ?? 0, lang };
  const name = words.side('AB'.charAt(side));
  const onSelect = (at: number) => jump(screens.findIndex((each) => each.at[side] === at));
  return (
    <section class="side" aria-label={other && name}>
      <div class="side-text">
        {other && <SideChoice {...{ playback, side, name }} />}
        <Narration {...{ playback, run, side }} />
      </div>
      <div class="side-place">
        {other && <p class="side-name">{`${name}: ${runName(runs, run, lang)}`}</p>}
        <Diagram key={run.id} {...shown} />
      </div>
      <div class="side-time">
        <Timeline key={run.id} {...shown} reached={reached[side] ?? 0} onSelect={onSelect} />
      </div>
    </section>
  );
}
