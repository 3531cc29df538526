import { splitGoal } from '../../../output/report/challenge/goal.js';
import { Prose } from '../../popup/terms.js';

export function Goal({ heading, wonLabel, text }: { heading: string; wonLabel: string | false; text: string }) {
  return (
    <div class="challenge-goal">
      <h2>
        {heading} {wonLabel && <small>✓ {wonLabel}</small>}
      </h2>
      {splitGoal(text).map((block) =>
        Array.isArray(block) ? (
          <ul>
            {block.map((item) => (
              <li>
                <Prose text={item} />
              </li>
            ))}
          </ul>
        ) : (
          <p>
            <Prose text={block} />
          </p>
        ),
      )}
    </div>
  );
}
