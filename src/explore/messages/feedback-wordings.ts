import type { Language } from '../../common/model/text.js';
import { challengeFeedback as en, type FeedbackWording } from './cause.en.js';
import { challengeFeedback as ru } from './cause.ru.js';

export const feedbackWordings: Readonly<Record<Language, FeedbackWording>> = { en, ru };
