import type { ComponentChildren } from 'preact';
import type { Language } from '../../../common/model/text.ts';
import { splitGoal } from '../../../course/report/challenge/goal.ts';
import type { PageChallenge } from '../../../simulator/json-trace/page-challenge.ts';
import { Prose } from '../../popup/terms.tsx';
import type { Game } from './use-challenge.ts';

export function Goal({ game, children }: { game: Game; children?: ComponentChildren }) {
  const { challenge, words, lang, winStatus } = game;
  return (
    <div class="challenge-goal">
      {children}
      <h2>
        {words.kinds[challenge.kind]} {winStatus.isWon && <small>✓ {words.isWon}</small>}
      </h2>
      <GoalText challenge={challenge} lang={lang} />
    </div>
  );
}

export function GoalText({ challenge: { goal, folded }, lang }: { challenge: PageChallenge; lang: Language }) {
  return (
    <>
      {splitGoal(goal[lang]).map((block) =>
        Array.isArray(block) ? (
          <List items={block} />
        ) : (
          <p>
            <Prose text={block} />
          </p>
        ),
      )}
      {folded && (
        <details>
          <summary>{folded.line[lang]}</summary>
          <List items={folded.items.map((item) => item[lang])} />
        </details>
      )}
    </>
  );
}

function List({ items }: { items: readonly string[] }) {
  return (
    <ul>
      {items.map((item) => (
        <li>
          <Prose text={item} />
        </li>
      ))}
    </ul>
  );
}
