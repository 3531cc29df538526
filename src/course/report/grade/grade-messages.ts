import type { Language } from '../../../common/model/text.js';
import { grade as en } from '../../messages/grade.en.js';
import { grade as ru } from '../../messages/grade.ru.js';

export const gradeMessages: Readonly<Record<Language, typeof en>> = { en, ru };
