import type { Language } from '../../../common/model/text.js';
import type { FailureKind } from '../worker/messages.js';
import { engineLabels } from './labels.js';

/** Why a call failed. The message is ready to show. */
export class LabError extends Error {
  override readonly name = 'LabError';

  constructor(
    readonly kind: FailureKind,
    message: string,
  ) {
    super(message);
  }
}

export function labError(kind: FailureKind, lang: Language, detail = ''): LabError {
  const { bug, reasons } = engineLabels[lang];
  if (kind === 'scenario') return new LabError(kind, detail);
  return new LabError(kind, kind === 'bug' ? bug(detail) : reasons[kind]);
}
