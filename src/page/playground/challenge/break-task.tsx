import { useState } from 'preact/hooks';
import { formatBreakSolution } from '../../../course/challenge/solution-format.ts';
import type {
  OperationLocator,
  PageChallenge,
  PageMove,
  PageOperation,
} from '../../../simulator/json-trace/page-challenge.ts';
import type { FaultInjector } from '../../diagram/fault-menu.tsx';
import { Prose } from '../../popup/terms.tsx';
import { EngineStatus } from '../client/status.tsx';
import { FileButtons } from './file-buttons.tsx';
import { FoldedPart, Hints } from './help.tsx';
import type { ChallengeLabels } from './labels.ts';
import { faultMoments } from './shown-run.ts';
import { TaskLayout, useNarrowWindow } from './task-layout.tsx';
import type { Game } from './use-challenge.ts';
import type { Moves, Turn } from './use-moves.ts';
import { AfterWin, FinalRows, JumpButtons, Verdict, WatchRun } from './verdict.tsx';
import { UnsavedNotice } from './work-notices.tsx';

type Props = { readonly game: Game; readonly challenge: PageChallenge & { readonly kind: 'break' } };

const keyOf = ({ step, actor, operation, nth }: OperationLocator) => [step, actor, operation, nth].join(' ');
const nameOf = ({ at, sql }: Pick<PageOperation, 'at' | 'sql'>, words: ChallengeLabels) =>
  sql ?? words.requests[at.operation] ?? at.operation;
const unitName = ({ at, record }: Pick<PageOperation, 'at' | 'record'>, words: ChallengeLabels) =>
  record === null ? `${words.works(at.actor)}, ${words.step(at.step)}` : words.handles(at.actor, record);

/** Turns a click on a line of the stage into a move. */
export function createMoveInjector({ challenge, words, setView }: Game, { turn, add }: Moves): FaultInjector | null {
  if (challenge.kind !== 'break' || challenge.operations.length === 0) return null;
  const operations = turn?.attempt.operations ?? challenge.operations;
  return {
    faultsAt(moment) {
      const operation = operations.find((candidate) => candidate.moment === moment);
      if (!operation || operation.fault) return [];
      return operation.faults.map((kind) => ({
        kind,
        label: words.faults[kind],
        inject() {
          add({ at: operation.at, fault: kind });
          // A narrow window shows the verdict only with the task.
          setView('task');
        },
      }));
    },
  };
}

export function BreakTask({ game, challenge, moves }: Props & { readonly moves: Moves }) {
  const { words, client, lang } = game;
  const { turn, appliedMoves, isPlaying, canAdd, error, add, replace, undo, retry } = moves;
  const codeParts = challenge.parts.filter(({ kind }) => kind === 'code');
  const schemas = challenge.parts.filter(({ kind }) => kind === 'schema');
  const operations = turn?.attempt.operations ?? challenge.operations;
  const result = (
    <div role="status">
      {error && (
        <Verdict end="undecided" title={error} result={error}>
          <div class="playground-row">
            <button type="button" class="playground-button" data-action="retry" onClick={retry}>
              {words.retry}
            </button>
            <button type="button" class="playground-button" data-action="undo" onClick={undo}>
              {words.undo}
            </button>
          </div>
        </Verdict>
      )}
      {turn && !error && <Result game={game} challenge={challenge} turn={turn} undo={undo} />}
    </div>
  );
  const help = (
    <>
      {!turn && <WatchRun game={game} />}
      <FileButtons
        game={game}
        text={appliedMoves.length > 0 ? formatBreakSolution(game.id, appliedMoves) : null}
        discardsWork={() => game.work.moves.length > 0}
        onLoad={({ moves }) => replace(moves)}
      />
      {schemas.map((part) => (
        <FoldedPart key={part.id} game={game} part={part} />
      ))}
      <Hints game={game} onPlay={() => replace(challenge.solution)}>
        {challenge.solution.map(({ at, fault }) => {
          const operation = challenge.operations.find((candidate) => keyOf(candidate.at) === keyOf(at));
          const shownOperation = operation ?? { at, sql: null, record: null };
          return (
            <p>
              {unitName(shownOperation, words)}: <code>{nameOf(shownOperation, words)}</code>. {words.faults[fault]}.
            </p>
          );
        })}
      </Hints>
    </>
  );
  return (
    <TaskLayout game={game} result={result} help={help}>
      <div class="challenge-code">
        {codeParts.map((part) => (
          <FoldedPart key={part.id} game={game} part={part} isOpen />
        ))}
      </div>
      <Operations key={turn?.moves.length} game={game} operations={operations} canAdd={canAdd} add={add} />
      {turn && !turn.attempt.isWon && operations.length < challenge.operations.length && <p>{words.undoForMore}</p>}
      <p class="playground-hint" role="status">
        {isPlaying && words.playing}
      </p>
      <UnsavedNotice game={game} />
      <EngineStatus client={client} lang={lang} />
    </TaskLayout>
  );
}

interface ListProps {
  readonly game: Game;
  readonly operations: readonly PageOperation[];
  readonly canAdd: boolean;
  add(move: PageMove): void;
}

function Operations({ game: { words, goTo }, operations, canAdd, add }: ListProps) {
  const [chosenKey, setChosenKey] = useState('');
  return (
    <div class="challenge-operations">
      <h3 class="playground-heading">{words.operations}</h3>
      {operations.map((operation, index) => {
        const { at, fault, faults, unit, moment } = operation;
        const key = keyOf(at);
        const choose = () => {
          setChosenKey(key === chosenKey ? '' : key);
          goTo(String(moment));
        };
        return (
          <div key={key}>
            {unit !== operations[index - 1]?.unit && <h4>{unitName(operation, words)}</h4>}
            <button
              type="button"
              data-operation={key}
              data-hit={fault !== null}
              aria-expanded={fault ? undefined : key === chosenKey}
              onClick={choose}
            >
              <code>{nameOf(operation, words)}</code>
              {fault && <b>✗ {words.faults[fault]}</b>}
            </button>
            {key === chosenKey && !fault && (
              <div class="challenge-faults" ref={reveal}>
                {faults.map((kind) => (
                  <button
                    key={kind}
                    type="button"
                    class="playground-button"
                    data-fault={kind}
                    aria-disabled={!canAdd}
                    onClick={() => add({ at, fault: kind })}
                  >
                    {words.faults[kind]}
                  </button>
                ))}
              </div>
            )}
          </div>
        );
      })}
    </div>
  );
}

const reveal = (element: Element | null) => element?.scrollIntoView({ block: 'nearest' });

function Result({ game, challenge, turn, undo }: Props & { readonly turn: Turn; undo(): void }) {
  const { words, lang } = game;
  const { isWon, moves, picture, notices, outcome } = turn.attempt;
  const isNarrow = useNarrowWindow();
  const undoButton = (
    <button
      type="button"
      class={isWon ? 'link' : 'playground-button playground-primary'}
      data-action="undo"
      onClick={undo}
    >
      {words.undo}
    </button>
  );
  return (
    <Verdict end={isWon ? 'won' : 'missed'} title={isWon ? words.reached : words.missed} result={turn}>
      {!challenge.isWithheld && <p data-part="score">{words.score(moves, challenge.solution.length)}</p>}
      {notices.map((notice) => (
        <p>{notice[lang]}</p>
      ))}
      {!isWon &&
        faultMoments(picture).map((at) => (
          <p>
            <Prose text={picture.moments[at - 1]?.text ?? ''} />
          </p>
        ))}
      {outcome && <p>{outcome[lang]}</p>}
      {isNarrow && <FinalRows game={game} picture={picture} />}
      {isWon && <AfterWin game={game} />}
      <div class="playground-row">
        {undoButton}
        <JumpButtons game={game} />
      </div>
    </Verdict>
  );
}
