import { Lines } from '../../terminal/lines.js';
import { talk } from '../../terminal/talk.js';
import { isInCi } from '../../terminal/terminal.js';

/** Whoever answers questions: somebody at a terminal, or the lines of a file or a pipe. */
export interface Answers {
  /** Whether the question and its answers have to be printed, because nobody else shows them. */
  readonly isSilent: boolean;
  /** The code of an answer; a line of a pipe may be anything. Null where no answer comes any more. */
  choose(
    question: string,
    options: readonly { readonly code: string; readonly words: string }[],
  ): Promise<string | null>;
  close(): void;
}

export function answersFrom(stdin: NodeJS.ReadStream, stdout: NodeJS.WriteStream, plain: boolean): Answers {
  if (!stdin.isTTY) return new LinesOfAnswers(stdin);
  return stdout.isTTY && !isInCi(process.env) ? personAt(plain) : nobody;
}

const nobody: Answers = { isSilent: true, choose: async () => null, close: () => {} };

function personAt(plain: boolean): Answers {
  const asking = talk(plain);
  return {
    isSilent: false,
    choose: (question, options) =>
      asking.choose(
        question,
        options.map(({ code, words }) => ({ value: code, name: words })),
      ),
    close: () => {},
  };
}

class LinesOfAnswers implements Answers {
  readonly isSilent = true;
  readonly #lines: Lines;

  constructor(stdin: NodeJS.ReadStream) {
    this.#lines = new Lines(stdin);
  }

  async choose(): Promise<string | null> {
    return (await this.#lines.next())?.trim() ?? null;
  }

  close(): void {
    this.#lines.close();
  }
}
