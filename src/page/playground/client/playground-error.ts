import type { Language } from '../../../common/model/text.ts';
import type { FailureKind } from '../worker/messages.ts';
import { engineLabels } from './labels.ts';

/** Why a call failed. The message is ready to show. */
export class PlaygroundError extends Error {
  readonly kind: FailureKind;
  override readonly name = 'PlaygroundError';

  constructor(kind: FailureKind, message: string) {
    super(message);
    this.kind = kind;
  }
}

export function playgroundError(kind: FailureKind, lang: Language, detail = ''): PlaygroundError {
  const { bug, reasons } = engineLabels[lang];
  if (kind === 'scenario') return new PlaygroundError(kind, detail);
  return new PlaygroundError(kind, kind === 'bug' ? bug(detail) : reasons[kind]);
}
