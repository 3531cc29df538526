// Exact arithmetic on fixed-point numbers, because amounts such as 0.1 + 0.2 must add up as in a numeric column.

const scale = 40;

/** Captures the whole part with its sign, the fraction and the exponent. The length limits bound the result's size. */
const decimalPattern = /^(-?(?:0|[1-9]\d{0,99}))(?:\.(\d{1,99}))?(?:e([+-]?\d{1,2}))?$/i;

/** The number in units of 10^-40; null if the text is not a number or has more decimal places. */
export function parseDecimal(text: string | null | undefined): bigint | null {
  const match = decimalPattern.exec(text ?? '');
  if (!match) return null;
  const [, whole = '', fraction = '', exponent = '0'] = match;
  const shift = scale + Number(exponent) - fraction.length;
  return shift < 0 ? null : BigInt(whole + fraction) * 10n ** BigInt(shift);
}

export function formatDecimal(value: bigint): string {
  const digits = String(value < 0n ? -value : value).padStart(scale + 1, '0');
  const fraction = digits.slice(-scale).replace(/0+$/, '');
  const whole = `${value < 0n ? '-' : ''}${digits.slice(0, -scale)}`;
  return fraction === '' ? whole : `${whole}.${fraction}`;
}
