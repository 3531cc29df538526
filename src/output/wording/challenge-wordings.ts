import type { Language } from '../../common/model/text.js';
import { type ChallengeWording, challenge as en } from './en/challenge.js';
import { challengeFeedback as enFeedback, type FeedbackWording } from './en/challenge-feedback.js';
import { challenge as ru } from './ru/challenge.js';
import { challengeFeedback as ruFeedback } from './ru/challenge-feedback.js';

export const challengeWordings: Readonly<Record<Language, ChallengeWording>> = { en, ru };

export const feedbackWordings: Readonly<Record<Language, FeedbackWording>> = { en: enFeedback, ru: ruFeedback };
