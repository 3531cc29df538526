import type { Language } from '../../common/model/text.js';
import { type ChallengeWording, challenge as en } from './challenge.en.js';
import { challenge as ru } from './challenge.ru.js';

export const challengeWordings: Readonly<Record<Language, ChallengeWording>> = { en, ru };
