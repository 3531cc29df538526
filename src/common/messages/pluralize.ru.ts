/** A number with its noun; pass the noun's forms for 1, 2 and 5. */
export function pluralize(count: number, one: string, few: string, many: string): string {
  const lastTwoDigits = count % 100;
  const lastDigit = count % 10;
  const isTeen = lastTwoDigits > 10 && lastTwoDigits < 20;
  let form = many;
  if (!isTeen && lastDigit === 1) form = one;
  else if (!isTeen && lastDigit > 1 && lastDigit < 5) form = few;
  return `${count} ${form}`;
}
