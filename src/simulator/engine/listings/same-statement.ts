import type { SentSql } from '../../../common/model/sql.ts';
import { codeTokens } from '../../../servers/postgres/sql/code.ts';

/** Compares the statements of one unit of work with those of a listing, ignoring layout and how values are passed. */
export class StatementMatcher {
  readonly hasUnknownRequest: boolean;
  /** The values that the statements so far have given to the fields of an unknown request. */
  readonly requestFields = new Map<string, string>();

  /** An actor's request is not recorded. With `hasUnknownRequest`, a `:name` stands for any one value. */
  constructor(hasUnknownRequest: boolean) {
    this.hasUnknownRequest = hasUnknownRequest;
  }

  matches(listed: SentSql, sent: SentSql): boolean {
    const listedWords = normalize(listed);
    const sentWords = normalize(sent);
    return (
      listedWords.length === sentWords.length &&
      listedWords.every((word, index) => this.#matchesWord(word, sentWords[index] ?? ''))
    );
  }

  #matchesWord(listed: string, sent: string): boolean {
    if (!this.hasUnknownRequest || !/^:\w/.test(listed) || !sent.startsWith(valuePrefix)) return listed === sent;
    const name = listed.slice(':'.length);
    const value = sent.slice(valuePrefix.length);
    if (!this.requestFields.has(name)) this.requestFields.set(name, value);
    return this.requestFields.get(name) === value;
  }
}

const valuePrefix = "'";

function normalize({ text, values }: SentSql): string[] {
  const words: string[] = [];
  for (const { kind, value, text: source } of codeTokens(text)) {
    if (source === ';') continue;
    if (words.at(-1) === ':' && kind === 'word') words.push(words.pop() + value);
    else if (kind === 'parameter') {
      const bound = values[Number(source.slice('$'.length)) - 1];
      words.push(bound == null ? 'null' : valuePrefix + bound);
    } else words.push(kind === 'string' || kind === 'number' ? valuePrefix + value : value);
  }
  return words;
}
