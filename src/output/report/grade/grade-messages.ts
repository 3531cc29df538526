import type { Language } from '../../../common/model/text.js';
import { grade as en } from '../../wording/en/grade.js';
import { grade as ru } from '../../wording/ru/grade.js';

export const gradeMessages: Readonly<Record<Language, typeof en>> = { en, ru };
