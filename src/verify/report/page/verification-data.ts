import type { Language } from '../../../common/model/text.ts';
import type { Picture } from '../../../simulator/picture/picture.ts';

/** The data embedded in a `verify` report page, packed in the `#data` element. */
export interface VerificationData {
  readonly lang: Language;
  /** The timelines, each with its schedule id. */
  readonly timelines: readonly { readonly id: string; readonly picture: Picture }[];
}
