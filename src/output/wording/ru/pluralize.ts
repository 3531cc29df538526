/** A number with its noun; pass the noun's forms for 1, 2 and 5. */
export function pluralize(count: number, one: string, few: string, many: string): string {
  const [tens, ones] = [count % 100, count % 10];
  const form = tens > 10 && tens < 20 ? many : ones === 1 ? one : ones > 1 && ones < 5 ? few : many;
  return `${count} ${form}`;
}
