import type { Language } from '../../common/model/text.js';
import { safety as en, type SafetyWording } from './en/verify-safety.js';
import { safety as ru } from './ru/verify-safety.js';

export const safetyWordings: Readonly<Record<Language, SafetyWording>> = { en, ru };
