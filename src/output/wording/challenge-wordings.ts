import type { Language } from '../../common/model/text.js';
import { type ChallengeWording, challenge as en } from './en/challenge.js';
import { challenge as ru } from './ru/challenge.js';

export const challengeWordings: Readonly<Record<Language, ChallengeWording>> = { en, ru };
