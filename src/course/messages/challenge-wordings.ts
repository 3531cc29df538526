import type { Language } from '../../common/model/text.js';
import { challengeFeedback as enFeedback, type FeedbackWording } from '../../explore/messages/cause.en.js';
import { challengeFeedback as ruFeedback } from '../../explore/messages/cause.ru.js';
import { type ChallengeWording, challenge as en } from './challenge.en.js';
import { challenge as ru } from './challenge.ru.js';

export const challengeWordings: Readonly<Record<Language, ChallengeWording>> = { en, ru };

export const feedbackWordings: Readonly<Record<Language, FeedbackWording>> = { en: enFeedback, ru: ruFeedback };
