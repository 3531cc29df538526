import { LineInput } from '../../../terminal/interactive/line-input.ts';
import { createPrompter } from '../../../terminal/interactive/prompter.ts';
import { isInCi } from '../../../terminal/terminal.ts';

/** Supplies quiz answers, from a terminal prompt or from the lines of stdin. */
export interface AnswerSource {
  /** True if the source shows no menu, so the caller must print the options. */
  readonly needsPrintedOptions: boolean;
  /** Returns the code of an option, or null at the end of the input. A piped line is not validated. */
  choose(
    question: string,
    options: readonly { readonly code: string; readonly words: string }[],
  ): Promise<string | null>;
  close(): void;
}

export function openAnswerSource(stdin: NodeJS.ReadStream, stdout: NodeJS.WriteStream, plain: boolean): AnswerSource {
  if (!stdin.isTTY) return new PipedAnswers(stdin);
  return stdout.isTTY && !isInCi(process.env) ? terminalAnswers(plain) : noAnswers;
}

const noAnswers: AnswerSource = { needsPrintedOptions: true, choose: async () => null, close: () => {} };

function terminalAnswers(plain: boolean): AnswerSource {
  const prompter = createPrompter(plain);
  return {
    needsPrintedOptions: false,
    choose: (question, options) =>
      prompter.choose(
        question,
        options.map(({ code, words }) => ({ value: code, name: words })),
        null,
        // A check mark would suggest that the answer is correct.
        '›',
      ),
    close: () => {},
  };
}

class PipedAnswers implements AnswerSource {
  readonly needsPrintedOptions = true;
  readonly #lines: LineInput;

  constructor(stdin: NodeJS.ReadStream) {
    this.#lines = new LineInput(stdin);
  }

  async choose(): Promise<string | null> {
    return (await this.#lines.next())?.trim() ?? null;
  }

  close(): void {
    this.#lines.close();
  }
}
