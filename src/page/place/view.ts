import type { Language } from '../../model/text.js';
import type { CastMember, Moment, Picture } from '../../trace/picture.js';
import type { Scene } from '../../trace/scene.js';
import type { Labels } from './labels.js';
import type { Room } from './room.js';

/** What every part of the place draws from. */
export interface View {
  readonly picture: Picture;
  readonly scene: Scene;
  readonly room: Room;
  /** Undefined at the start. */
  readonly moment: Moment | undefined;
  readonly lang: Language;
  readonly words: Labels;
}

export function titleOf({ picture, words }: View, member: CastMember): string {
  if (member.kind === 'participant') return member.name;
  if (member.kind !== 'database') return member.kind === 'broker' ? 'Kafka' : words.outside;
  return picture.cast.filter(({ kind }) => kind === 'database').length > 1 ? member.name : 'PostgreSQL';
}
