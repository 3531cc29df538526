import type { Language } from '../../model/text.js';
import type { CastMember, Moment, Picture } from '../../picture/picture.js';
import type { Scene } from '../../picture/scene.js';
import type { Labels } from './labels.js';
import type { Room } from './room.js';

/** What every part of the place draws from. */
export interface View {
  readonly picture: Picture;
  /** The members that have a card on the stage. */
  readonly cast: readonly CastMember[];
  readonly scene: Scene;
  readonly room: Room;
  /** Undefined at the start. */
  readonly moment: Moment | undefined;
  readonly lang: Language;
  readonly words: Labels;
}

export function titleOf({ cast, words }: View, member: CastMember): string {
  if (member.kind === 'participant') return member.name;
  if (member.kind !== 'database') return member.kind === 'broker' ? 'Kafka' : words.outside;
  return cast.some((other) => other.kind === 'database' && other !== member) || !cast.includes(member)
    ? member.name
    : 'PostgreSQL';
}
