/** A number that needs more zeros than this keeps its exponent, so that a short input cannot produce a huge string. */
const maxZeros = 100;

const canonicalInteger = /^-?[1-9]\d{0,99}$/;

/** Captures the whole part, the fraction and the exponent. */
const decimalPattern = /^[+-]?(?=\.?\d)(\d*)(?:\.(\d*))?(?:e([+-]?\d{1,9}))?$/;

/** Captures the leading zeros, and then the digits up to the trailing zeros. */
const significantDigits = /^(0*)(\d*[1-9])?/;

/** Writes a number without redundant zeros, using only its digits. Returns null if the text is not a number. */
export function canonicalNumber(text: string): string | null {
  if (canonicalInteger.test(text)) return text;
  const input = text.trim().toLowerCase();
  const minus = input.startsWith('-') ? '-' : '';
  if (input === 'nan') return 'NaN';
  if (/^[+-]?inf(inity)?$/.test(input)) return `${minus}Infinity`;
  const match = decimalPattern.exec(input);
  if (!match) return null;
  const [, whole = '', fraction = '', exponent = '0'] = match;
  const [, leadingZeros = '', digits] = significantDigits.exec(whole + fraction) ?? [];
  if (digits === undefined) return '0';
  return minus + placePoint(digits, whole.length - leadingZeros.length + Number(exponent));
}

/** Writes a whole number such as `10.0` or `1e3` as an integer. Returns null for any other text. */
export function toIntegerText(text: string | null): string | null {
  const canonical = text !== null && /[.e]/i.test(text) ? canonicalNumber(text) : null;
  return canonical !== null && /^-?\d+$/.test(canonical) ? canonical : null;
}

/** Also accepts PostgreSQL's output for `money`, such as `-$1,500.00`. */
export function canonicalMoney(text: string): string | null {
  return canonicalNumber(text.replace(/[$,]/g, ''));
}

function placePoint(digits: string, position: number): string {
  if (position < -maxZeros || position > digits.length + maxZeros) return `0.${digits}e${position}`;
  if (position <= 0) return `0.${'0'.repeat(-position)}${digits}`;
  if (position >= digits.length) return digits.padEnd(position, '0');
  return `${digits.slice(0, position)}.${digits.slice(position)}`;
}
