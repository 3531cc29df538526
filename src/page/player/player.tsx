import './player.css';
import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useMemo, useState } from 'preact/hooks';
import type { PageData } from '../../simulator/json-trace/page-data.ts';
import { lastDeferredViolation, revealDeferredViolations } from '../../simulator/picture/deferred-violations.ts';
import { findFirstAppearances } from '../../simulator/picture/first-appearances.ts';
import { Diagram } from '../diagram/diagram.tsx';
import { scrollableProps } from '../diagram/parts.tsx';
import { Request } from '../diagram/request.tsx';
import { useView } from '../diagram/view.ts';
import { PopupHost } from '../popup/popup.tsx';
import { TermsProvider } from '../popup/terms.tsx';
import { NoPlaygroundNote } from '../site/without-playground.tsx';
import { Timeline } from '../timeline/timeline.tsx';
import { Controls, Header } from './header.tsx';
import { Narration } from './narration.tsx';
import { RunChoice, SideChoice } from './run-choice.tsx';
import { extractRuns, type Run, runName } from './runs.ts';
import { useAddress } from './use-address.ts';
import { useFollow } from './use-follow.ts';
import { useKeys } from './use-keys.ts';
import { type Playback, usePlayback } from './use-playback.ts';
import { useReadingProgress } from './use-reading-progress.ts';

/** The plain player, which shows only the traces stored in the page. */
export function Player(data: PageData) {
  const [address, update] = useAddress();
  const runs = useMemo(() => extractRuns(data.traces), [data.traces]);
  const playback = usePlayback(data, { runs, address, update });
  return (
    <>
      {/* `own` holds a modified run, which only the playground can execute. */}
      {address.own ? (
        <main class="player-error" lang={playback.lang}>
          <h1>{playback.words.needsPlayground}</h1>
          <button type="button" class="link" onClick={() => update({ own: '', run: '', vs: '', at: '' })}>
            {playback.words.withoutChanges}
          </button>
        </main>
      ) : (
        <PlayerView playback={playback} />
      )}
      {data.lab && <NoPlaygroundNote lang={playback.lang} />}
    </>
  );
}

interface ViewProps {
  readonly playback: Playback;
  /** Replaces the link to the course. */
  readonly home?: ComponentChildren;
  /** Rendered in the same row as the run selector. */
  readonly tools?: ComponentChildren;
  /** Rendered between the run selector and the runs. */
  readonly children?: ComponentChildren;
}

/** The player's root view. Manages the document title, language and keyboard shortcuts. */
export function PlayerView({ playback, home, tools, children }: ViewProps) {
  const { lang, words, run, runs, sides, screen } = playback;
  useKeys(playback);
  useReadingProgress(playback);
  const [hasTimeline, setTimeline] = useState(false);
  const isPinned = useFollow(playback, hasTimeline);
  const terms = useMemo(() => collectTerms(sides), [sides]);
  useLayoutEffect(() => {
    document.documentElement.lang = lang;
    document.title = run.picture.title[lang];
  }, [lang, run]);
  return (
    <PopupHost closeLabel={words.close}>
      <TermsProvider terms={terms} lang={lang}>
        <div
          class="player"
          data-sides={sides.length}
          data-screen={screen.id}
          data-pinned={isPinned}
          data-asking={screen.kind === 'question'}
          data-first-reading={playback.isFirstReading}
        >
          <Header playback={playback} home={home}>
            <button
              type="button"
              class="link"
              data-action="timeline"
              aria-expanded={hasTimeline}
              onClick={() => setTimeline(!hasTimeline)}
            >
              {words.timeline}
            </button>
          </Header>
          <main>
            {(runs.length > 1 || tools) && (
              <div class="runs">
                <RunChoice playback={playback} />
                {tools}
              </div>
            )}
            {playback.course && playback.quiz.hasChangedQuestion && (
              <p class="quiz-changed" data-part="changed" role="note">
                {words.changedQuestion}
              </p>
            )}
            {children}
            <div class="sides">
              {sides.map((sideRun, side) => (
                <Side playback={playback} run={sideRun} side={side} hasTimeline={hasTimeline} />
              ))}
              <Controls playback={playback} focused={document.activeElement} />
            </div>
          </main>
        </div>
      </TermsProvider>
    </PopupHost>
  );
}

function collectTerms(sides: readonly Run[]) {
  return [...new Map(sides.flatMap(({ picture }) => picture.terms ?? []).map((term) => [term.term, term])).values()];
}

function Side({
  playback,
  run,
  side,
  hasTimeline,
}: {
  playback: Playback;
  run: Run;
  side: number;
  hasTimeline: boolean;
}) {
  const { lang, words, runs, other, screen, screens, reached, jump, expand, isFirstReading } = playback;
  const at = screen.at[side] ?? 0;
  const furthestSeen = reached[side] ?? 0;
  const revealedPicture = useMemo(() => revealDeferredViolations(run.picture), [run]);
  const lastDeferred = lastDeferredViolation(run.picture);
  // Once the user is past the question, the loss can be shown at the moment that caused it.
  const timelinePicture = furthestSeen >= lastDeferred ? revealedPicture : run.picture;
  const view = useView({
    picture: at < lastDeferred ? timelinePicture : run.picture,
    at,
    first: screen.routine?.first,
    lang,
    // Only a challenge's run belongs to no lesson.
    showsAllTables: run.lesson === '',
    revealedUntil: isFirstReading ? furthestSeen : undefined,
  });
  const firstAppearances = useMemo(() => findFirstAppearances(run.picture), [run]);
  const laterIds = [...firstAppearances].flatMap(([id, from]) => (from > furthestSeen && !run.original ? id : []));
  // Visible code names its tables and topics, so their servers appear with it.
  const shownCode = view.flow.programs.filter(
    ({ id, listing }) => listing && !isFirstReading && !laterIds.includes(id),
  );
  const shownLinks = view.flow.links.filter(({ from, to }) => shownCode.some(({ id }) => id === from || id === to));
  const hiddenIds = laterIds.filter((id) => !shownLinks.some(({ from, to }) => id === from || id === to));
  const name = words.side('AB'.charAt(side));
  const onSelect = (target: number) => {
    const index = screens.findIndex((candidate) => candidate.at[side] === target);
    if (index < 0 || screens[index]?.routine) expand(target);
    else jump(index);
  };
  return (
    <section class="side" aria-label={other && name}>
      <div class="side-text" {...scrollableProps(words.explanation)}>
        {other && <SideChoice playback={playback} side={side} name={name} />}
        <Narration playback={playback} run={run} side={side} moment={view.moment} />
      </div>
      <div class="side-place" {...scrollableProps(words.stage)}>
        {other && <p class="side-name">{`${name}: ${runName(runs, run, lang)}`}</p>}
        <Diagram key={run.id} view={view} hiddenIds={hiddenIds} />
      </div>
      {hasTimeline && (
        <div class="side-time">
          <Timeline
            key={run.id}
            at={at}
            lang={lang}
            hiddenIds={hiddenIds}
            picture={timelinePicture}
            reached={furthestSeen}
            onSelect={onSelect}
          />
          <Request view={view} />
        </div>
      )}
    </section>
  );
}
