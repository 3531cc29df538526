import './schedule-page.css';
import { useLayoutEffect } from 'preact/hooks';
import { LANGUAGES } from '../../../common/model/text.ts';
import { formatScheduleSolution } from '../../../course/challenge/solution-format.ts';
import { scheduleWordings } from '../../../course/messages/schedule-wordings.ts';
import type { PageChallenge } from '../../../simulator/json-trace/page-challenge.ts';
import { languageNames } from '../../player/labels.ts';
import { PopupHost } from '../../popup/popup.tsx';
import { TermsProvider } from '../../popup/terms.tsx';
import { EngineStatus } from '../client/status.tsx';
import type { PlaygroundData } from '../state/run-set.ts';
import { FileButtons } from './file-buttons.tsx';
import { Goal } from './goal.tsx';
import { FoldedPart, Hints } from './help.tsx';
import { Home } from './page.tsx';
import { BoardDatabases, BoardPrograms, describeProcess, TurnButton } from './schedule-board.tsx';
import { useTurns } from './schedule-turns.ts';
import { type Game, useChallenge } from './use-challenge.ts';
import { AfterWin, Verdict } from './verdict.tsx';
import { ChangedStarter, UnsavedNotice } from './work-notices.tsx';

type ScheduleChallenge = PageChallenge & { readonly kind: 'schedule' };

/** A schedule challenge has no player, because the student drives the run. */
export function SchedulePage({ data, challenge }: { data: PlaygroundData; challenge: ScheduleChallenge }) {
  const game = useChallenge(data, challenge);
  const { lang, start, playback } = game;
  useLayoutEffect(() => {
    document.documentElement.lang = lang;
    document.title = start.title[lang];
  }, [lang]);
  return (
    <PopupHost closeLabel={playback.words.close}>
      <TermsProvider terms={start.terms ?? []} lang={lang}>
        <div class="schedule">
          <header>
            <Home game={game} />
            <h1>{start.title[lang]}</h1>
            {LANGUAGES.filter((language) => language !== lang).map((language) => (
              <button type="button" class="link" lang={language} onClick={() => playback.setLanguage(language)}>
                {languageNames[language]}
              </button>
            ))}
          </header>
          <ScheduleTask game={game} challenge={challenge} />
        </div>
      </TermsProvider>
    </PopupHost>
  );
}

function ScheduleTask({ game, challenge }: { game: Game; challenge: ScheduleChallenge }) {
  const { lang, words, client, work } = game;
  const { attempt, error, runLine, undo, replace } = useTurns(game, challenge.board);
  const { kind, schedule, board } = attempt;
  const texts = scheduleWordings[lang];
  const isAtStart = work.schedule.length === 0;
  const otherParts = challenge.parts.filter(({ start }) => board.processes.every(({ code }) => code.trim() !== start));
  return (
    <main data-turns={schedule.length}>
      {/* The grid has one cell for both. */}
      <Goal game={game}>
        <ChangedStarter game={game} />
      </Goal>
      <BoardPrograms attempt={attempt} lang={lang} />
      <fieldset class="schedule-turns" aria-label={texts.question}>
        {board.processes.map((process) => (
          <TurnButton
            key={process.name}
            process={process}
            lang={lang}
            isOpen={kind === 'open'}
            onClick={() => runLine(process.name)}
          />
        ))}
      </fieldset>
      <BoardDatabases attempt={attempt} lang={lang} />
      <div class="playground-stack">
        <div class="playground-row">
          <button type="button" class="playground-button" data-action="undo" aria-disabled={isAtStart} onClick={undo}>
            {words.undo}
          </button>
          <button
            type="button"
            class={kind === 'lost' ? 'playground-button playground-primary' : 'playground-button'}
            data-action="restart"
            aria-disabled={isAtStart}
            onClick={() => replace([])}
          >
            {words.restart}
          </button>
          <EngineStatus client={client} lang={lang} />
        </div>
        <UnsavedNotice game={game} />
        <div role="status">
          <p class="schedule-spoken">{board.processes.map((process) => describeProcess(process, lang)).join(' ')}</p>
          {error && <Verdict end="undecided" title={error[lang]} result={error} />}
          {kind === 'lost' && <Verdict end="missed" title={texts.lost} result={attempt} />}
          {kind === 'won' && (
            <Verdict end="won" title={texts.won} result={attempt}>
              <AfterWin game={game} />
            </Verdict>
          )}
        </div>
        <Hints game={game} onPlay={() => replace(challenge.solution)}>
          <p>{`${texts.solution} ${challenge.solution.join(', ')}.`}</p>
        </Hints>
      </div>
      <div class="playground-stack">
        <FileButtons
          game={game}
          text={isAtStart ? null : formatScheduleSolution(game.id, work.schedule)}
          discardsWork={() => !isAtStart}
          onLoad={(solution) => replace(solution.schedule)}
        />
        {otherParts.map((part) => (
          <FoldedPart key={part.id} game={game} part={part} />
        ))}
      </div>
    </main>
  );
}
