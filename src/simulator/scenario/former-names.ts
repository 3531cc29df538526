// Stored links and quiz answers identify a renamed actor by the name in its `formerly` key.

import type { Scenario } from './scenario.ts';

type Participants = Pick<Scenario, 'actors'>;

/** Returns the name unchanged unless it is an actor's former name. */
export function toCurrentName(name: string, { actors }: Participants): string {
  return actors.find(({ formerly }) => formerly === name)?.name ?? name;
}

const wordPattern = /[\p{L}\p{N}_-]+/gu;

/** Restores a text to how it read before the actors were renamed. */
export function withFormerNames(text: string, { actors }: Participants): string {
  return text.replace(wordPattern, (word) => actors.find(({ name }) => name === word)?.formerly ?? word);
}
