import { discardsEdits } from '../../../course/challenge/discarded-edits.ts';
import { formatFixSolution } from '../../../course/challenge/solution-format.ts';
import { listLinkedLines } from '../../../course/messages/challenge-culprit.ts';
import type { PagePart } from '../../../simulator/json-trace/page-challenge.ts';
import { pathLinks } from '../../course/lesson-page.ts';
import type { ChallengeWork } from '../../work/work-store.ts';
import { EngineStatus, usePlaygroundStatus } from '../client/status.tsx';
import { HintNotice, useLiveHints } from './code-hints.tsx';
import { CulpritNotice, useCulprit } from './culprit.tsx';
import { Editor } from './editor.tsx';
import { FileButtons } from './file-buttons.tsx';
import { FoldedPart, HintButton, Hints, Listing, SyntaxReference } from './help.tsx';
import { TaskLayout, useNarrowWindow } from './task-layout.tsx';
import type { Game } from './use-challenge.ts';
import { type GradingResult, useGrading } from './use-grading.ts';
import { AfterWin, FinalRows, JumpButtons, Verdict, WatchRun } from './verdict.tsx';
import { OrphanedTexts, UnsavedNotice } from './work-notices.tsx';

export function FixTask({ game }: { game: Game }) {
  const { challenge, id, words, lang, work, store } = game;
  const editableParts = challenge.parts.filter(({ solution }) => solution !== null);
  const grading = useGrading(game);
  const { result } = grading;
  const hints = useLiveHints(game);
  const textOf = (part: PagePart, texts = work.texts) => texts[part.id] ?? part.start;
  const isOutdated = result !== null && editableParts.some((part) => textOf(part) !== textOf(part, result.texts));
  const codeError = result?.end.kind === 'mistake' ? result.end : null;
  const codeErrorIn = (part: PagePart) => {
    if (codeError?.part !== part.id) return null;
    const isTextUnchanged = textOf(part) === textOf(part, result?.texts);
    return isTextUnchanged ? codeError : null;
  };
  const search = useCulprit(game, result, isOutdated);
  const advice = isOutdated ? null : (search?.advice ?? null);
  const culprit = advice?.kind === 'culprit' ? advice.culprit : null;
  const explainedLines = result && 'lines' in result.end && !isOutdated ? result.end.lines : [];
  const faultyLines = listLinkedLines(advice, explainedLines);
  const isErrorInEditor = editableParts.some((part) => codeError?.part === part.id);
  const replaceTexts = (texts: ChallengeWork['texts']) => {
    grading.cancel();
    for (const part of editableParts) store.setText(id, part.id, texts[part.id] ?? null);
    game.show(game.start, 'startCode', 0);
  };
  const restart = () => {
    if (confirm(words.confirmRestart)) replaceTexts({});
  };
  const verdict = (
    <>
      {' '}
      <div role="status">
        {result && !isErrorInEditor && <Result game={game} result={result} isOutdated={isOutdated} />}
      </div>
      <div aria-live="polite">{search && <CulpritNotice game={game} search={search} />}</div>
    </>
  );
  const help = (
    <>
      {' '}
      <div class="playground-row challenge-links">
        {!result?.picture && <WatchRun game={game} />}
        {editableParts.some((part) => textOf(part) !== part.start) && (
          <button type="button" class="link" data-action="restart" onClick={restart}>
            {words.restart}
          </button>
        )}
      </div>
      <FileButtons
        game={game}
        text={formatFixSolution(id, editableParts, work.texts)}
        discardsWork={({ texts }) => discardsEdits(editableParts, work.texts, texts)}
        onLoad={({ texts }) => replaceTexts(texts)}
      />
      <SyntaxReference game={game} parts={editableParts} />
      {challenge.parts.map((part) => part.solution === null && <FoldedPart key={part.id} game={game} part={part} />)}
      <Hints game={game}>
        <Solution game={game} parts={editableParts} />
      </Hints>
    </>
  );
  return (
    <TaskLayout game={game} result={verdict} help={help}>
      <OrphanedTexts game={game} />
      {editableParts.map((part) => (
        <Editor
          key={part.id}
          part={part}
          words={words}
          lang={lang}
          hints={hints}
          explainsHints={!result?.end.hints || isOutdated || isErrorInEditor}
          text={textOf(part)}
          codeError={codeErrorIn(part)}
          markedLines={faultyLines.flatMap((faulty) => (faulty.part === part.id ? faulty.line : []))}
          culprit={culprit?.part === part.id ? culprit : null}
          onChange={(text) => store.setText(id, part.id, text)}
        />
      ))}
      <UnsavedNotice game={game} />
      <AttackButton game={game} grading={grading} isWon={result?.end.kind === 'won' && !isOutdated} />
    </TaskLayout>
  );
}

interface ButtonProps {
  readonly game: Game;
  readonly grading: ReturnType<typeof useGrading>;
  readonly isWon: boolean;
}

function AttackButton({
  game: { words, client, course, lang },
  grading: { progress, start, stop },
  isWon,
}: ButtonProps) {
  const isLoading = usePlaygroundStatus(client).kind === 'loading';
  const isIdle = progress === null;
  const leadsOnward = isWon && pathLinks(course, lang).length > 0;
  const onClick = ({ detail: clickCount }: MouseEvent) => {
    if (isIdle) void start();
    // A double click must not stop the grading search that it started.
    else if (clickCount < 2) stop();
  };
  return (
    <div class="playground-row challenge-attack">
      <button
        type="button"
        class={leadsOnward ? 'playground-button' : 'playground-button playground-primary'}
        data-action={isIdle ? 'attack' : 'stop'}
        onClick={onClick}
      >
        {isIdle ? words.attack : words.stop}
      </button>
      {!isIdle && !isLoading && !progress.hasLoss && (
        <span class="playground-hint">{words.attacking(progress.scheduleCount)}</span>
      )}
      <span role="status">{progress?.hasLoss && <span data-part="shortening">{words.shortening}</span>}</span>
      <EngineStatus client={client} lang={lang} />
    </div>
  );
}

function Result({ game, result, isOutdated }: { game: Game; result: GradingResult; isOutdated: boolean }) {
  const { words, lang } = game;
  const { end, picture } = result;
  // Without the diagram beside it, the verdict shows the harm itself.
  const isNarrow = useNarrowWindow();
  const title = end.kind === 'lost' ? end.what[lang] : words[end.kind];
  return (
    <Verdict end={end.kind} title={title} result={result}>
      {isOutdated && <p class="playground-hint">{words.outdated}</p>}
      {end.kind === 'lost' && isNarrow && <FinalRows game={game} picture={game.playback.run.picture} />}
      {'why' in end && <p>{end.why[lang]}</p>}
      {!isOutdated &&
        end.hints?.map((hint) => (
          <HintNotice
            hint={hint}
            place={`${words.currentLine(hint.line)} (${hint.part.replace(/^\w+:/, '')})`}
            lang={lang}
          />
        ))}
      {end.kind === 'won' && end.remark && (
        <p class="playground-notice" data-kind="warning">
          {end.remark[lang]}
        </p>
      )}
      {end.kind === 'won' && <AfterWin game={game} isOutdated={isOutdated} />}
      {end.kind === 'won' && <p class="playground-hint challenge-tried">{end.triedList[lang]}</p>}
      {end.kind === 'lost' && end.faults === 0 && <p class="playground-hint">{words.noFault}</p>}
      {end.kind === 'lost' && end.isOtherInput && <p class="playground-hint">{words.otherInput}</p>}
      <div class="playground-row">
        {end.kind === 'lost' && <HintButton game={game} />}
        {picture && <JumpButtons game={game} />}
        {end.kind === 'lost' && (
          <details class="challenge-details" data-part="violations">
            <summary>{words.details}</summary>
            {picture && <FinalRows game={game} picture={picture} />}
            {end.violations.map(({ invariant, details }) => (
              <p>
                ✗ <code>{invariant}</code>: {details.map((text) => text[lang]).join(' ')}
              </p>
            ))}
          </details>
        )}
      </div>
    </Verdict>
  );
}

function Solution({ game, parts }: { game: Game; parts: readonly PagePart[] }) {
  const { id, words, work, store } = game;
  const copyToEditor = () => {
    const texts = Object.fromEntries(parts.map((part) => [part.id, part.solution ?? '']));
    if (discardsEdits(parts, work.texts, texts) && !confirm(words.confirmSolution)) return;
    for (const [part, text] of Object.entries(texts)) store.setText(id, part, text);
    document.querySelector('.challenge-goal')?.scrollIntoView({ block: 'nearest' });
  };
  return (
    <>
      {parts
        .filter(({ start, solution }) => solution !== start)
        .map(({ kind, of: owner, solution }) => (
          <div>
            <p class="playground-hint">{words.part[kind](owner)}</p>
            <Listing text={solution ?? ''} />
          </div>
        ))}
      <button type="button" class="playground-button" data-action="use-solution" onClick={copyToEditor}>
        {words.useSolution}
      </button>
    </>
  );
}
