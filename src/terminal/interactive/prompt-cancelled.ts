import { exitCodes } from '../exit-codes.ts';

/** The user left a prompt or the pager. Ctrl-C gives exit code 130; Ctrl-D at a prompt is a normal exit, with 0. */
export class PromptCancelled extends Error {
  readonly exitCode: number;
  override readonly name = 'PromptCancelled';

  constructor(exitCode: number) {
    super('prompt cancelled');
    this.exitCode = exitCode;
  }
}

/**
 * Thrown when the user presses Esc or `q`. It ends the command like Ctrl-D, unless {@link unlessDismissed} catches it.
 */
export class PromptDismissed extends PromptCancelled {
  constructor() {
    super(exitCodes.success);
  }
}

/** Resolves to null if the user dismisses the prompt, so that the caller can return to the previous menu. */
export async function unlessDismissed<T>(answer: Promise<T>): Promise<T | null> {
  try {
    return await answer;
  } catch (error) {
    if (error instanceof PromptDismissed) return null;
    throw error;
  }
}
