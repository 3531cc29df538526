/** A number with its noun; pass the noun's forms for 1, 2 and 5. */
export function pluralize(count: number, one: string, few: string, many: string): string {
  const lastTwoDigits = count % 100;
  const lastDigit = count % 10;
  let form: string = many;
  if (lastTwoDigits > 10 && lastTwoDigits < 20) form = many;
  else if (lastDigit === 1) form = one;
  else if (lastDigit > 1 && lastDigit < 5) form = few;
  return `${count} ${form}`;
}
