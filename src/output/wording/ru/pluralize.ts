/** A number with its noun; pass the noun's forms for 1, 2 and 5. */
export function pluralize(count: number, one: string, few: string, many: string): string {
  const tens = count % 100;
  const ones = count % 10;
  let form: string = many;
  if (tens > 10 && tens < 20) form = many;
  else if (ones === 1) form = one;
  else if (ones > 1 && ones < 5) form = few;
  return `${count} ${form}`;
}
