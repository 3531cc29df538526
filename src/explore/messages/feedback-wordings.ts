import type { Language } from '../../common/model/text.ts';
import { challengeFeedback as en, type FeedbackWording } from './cause.en.ts';
import { challengeFeedback as ru } from './cause.ru.ts';

export const feedbackWordings: Readonly<Record<Language, FeedbackWording>> = { en, ru };
