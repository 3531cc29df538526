import type { Language, LocalText } from '../model/text.js';
import type { TraceDocument } from './document.js';

/** What a page holds besides its code. The element `#data` has it packed: read it with `unpackJson`. */
export interface PageData {
  /** One trace for each variant. */
  readonly traces: readonly TraceDocument[];
  readonly lang: Language;
  /** Present in the pages of a site. Addresses are relative to the page. */
  readonly course?: {
    readonly index: string;
    readonly lessons: readonly { readonly id: string; readonly title: LocalText; readonly address: string }[];
  };
}
