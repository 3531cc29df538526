/** The user left a prompt or the pager. Ctrl-C gives exit code 130; Ctrl-D at a prompt is a normal exit, with 0. */
export class PromptCancelled extends Error {
  override readonly name = 'PromptCancelled';

  constructor(readonly exitCode: number) {
    super('prompt cancelled');
  }
}
