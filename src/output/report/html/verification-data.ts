import type { Language } from '../../../common/model/text.js';
import type { Picture } from '../../picture/picture.js';

/** What the page of a verification holds for its script, packed in the element `#data`. */
export interface VerificationData {
  readonly lang: Language;
  /** `id` is that of the schedule. */
  readonly stories: readonly { readonly id: string; readonly picture: Picture }[];
}
