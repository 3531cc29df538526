import type { Language } from '../model/text.js';
import { type ChallengeWording, challenge as en } from './en/challenge.js';
import { challenge as ru } from './ru/challenge.js';

export const challengeWordings: Readonly<Record<Language, ChallengeWording>> = { en, ru };
