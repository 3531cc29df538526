import type { Token } from '../../postgres/sql/lexer.ts';
import { isWord } from '../../postgres/sql/split.ts';

/** A direction of FETCH or MOVE. The count of ALL is infinite. */
export interface Direction {
  readonly kind: 'forward' | 'backward' | 'absolute' | 'relative';
  readonly count: number;
}

export type CursorCommand =
  | { readonly kind: 'declare'; readonly name: string; readonly isBinary: boolean; readonly isHeld: boolean }
  | { readonly kind: 'fetch' | 'move'; readonly name: string; readonly direction: Direction }
  | { readonly kind: 'close'; readonly name: string }
  | { readonly kind: 'close-all'; readonly name?: undefined };

const directionPattern =
  /^(?:(?<word>forward|backward|absolute|relative) )?(?:(?<allKeyword>all)|(?:(?<sign>[+-]) )?(?<digits>\d\w*))$/;
const int32Limit = 2 ** 31;
const shorthands = new Map([
  ['', 'forward 1'],
  ['next', 'forward 1'],
  ['forward', 'forward 1'],
  ['prior', 'backward 1'],
  ['backward', 'backward 1'],
  ['first', 'absolute 1'],
  ['last', 'absolute - 1'],
]);

/** Parses a cursor command. Returns null for other statements, and for malformed ones, whose error the host reports. */
export function parseCursorCommand(tokens: readonly Token[]): CursorCommand | null {
  const [first, second] = tokens;
  if (isWord(first, 'declare')) {
    const forIndex = tokens.findIndex((token) => isWord(token, 'for'));
    const options = tokens.slice(2, forIndex).map(({ value }) => value);
    const name = parseName(second);
    return name
      ? { kind: 'declare', name, isBinary: options.includes('binary'), isHeld: options.includes('with') }
      : null;
  }
  if (isWord(first, 'close') && tokens.length === 2) {
    const name = parseName(second);
    if (isWord(second, 'all')) return { kind: 'close-all' };
    return name ? { kind: 'close', name } : null;
  }
  if (!isWord(first, 'fetch', 'move') || !second) return null;
  const name = parseName(tokens.at(-1));
  const hasPreposition = isWord(tokens.at(-2), 'from', 'in');
  const direction = parseDirection(tokens.slice(1, hasPreposition ? -2 : -1));
  if (name && direction) return { kind: isWord(first, 'fetch') ? 'fetch' : 'move', name, direction };
  return null;
}

function parseName(token: Token | undefined): string | null {
  return token?.closed && (token.kind === 'word' || token.kind === 'identifier') ? token.value : null;
}

function parseDirection(tokens: readonly Token[]): Direction | null {
  const words = tokens.map(({ text }) => text.toLowerCase()).join(' ');

  const match = directionPattern.exec(shorthands.get(words) ?? words);
  if (!match?.groups) return null;
  const { word = 'forward', allKeyword, sign, digits = '' } = match.groups;
  const kind = word as Direction['kind'];
  if (allKeyword) return kind === 'forward' || kind === 'backward' ? { kind, count: Number.POSITIVE_INFINITY } : null;
  const count = Number(digits.replaceAll('_', ''));
  if (count < int32Limit) return { kind, count: sign === '-' ? -count : count };
  return null;
}
