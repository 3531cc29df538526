import type { LocalText } from '../../../common/model/text.js';

/** A file of the service cannot be found or compiled. `loadEntry` throws it, and so may a later run. */
export class EntryLoadError extends Error {
  override readonly name = 'EntryLoadError';

  constructor(
    readonly text: LocalText,
    options?: ErrorOptions,
  ) {
    super(text.en, options);
  }
}
