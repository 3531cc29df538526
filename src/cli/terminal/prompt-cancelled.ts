/** Somebody who was asked has ended it: by Ctrl-C, or, which is no complaint, by Ctrl-D. */
export class PromptCancelled extends Error {
  override readonly name = 'PromptCancelled';

  constructor(readonly code: number) {
    super('dismissed');
  }
}
