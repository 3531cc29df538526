import type { Language } from '../../common/model/text.ts';
import { type ChallengeWording, challenge as en } from './challenge.en.ts';
import { challenge as ru } from './challenge.ru.ts';

export const challengeWordings: Readonly<Record<Language, ChallengeWording>> = { en, ru };
