import type { LocalText } from '../../../common/model/text.js';
import { splitGoal } from '../../../output/report/challenge/goal.js';
import { Prose } from '../../popup/terms.js';
import type { Game } from './use-challenge.js';

export function Goal({ game: { challenge, words, lang, winStatus } }: { game: Game }) {
  const { kind, goal, folded } = challenge;
  return (
    <div class="challenge-goal">
      <h2>
        {words.kinds[kind]} {winStatus.isWon && <small>✓ {words.isWon}</small>}
      </h2>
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
          <List items={folded.items} />
        </details>
      )}
    </div>
  );
}

function List({ items }: { items: readonly (LocalText | string)[] }) {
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
