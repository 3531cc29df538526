/** Formats a number of repetitions in Russian: "дважды", "3 раза", "5 раз". */
export function timesInRussian(count: string | undefined): string {
  if (count === '2') return 'дважды';
  return `${count} ${new Intl.PluralRules('ru').select(Number(count)) === 'few' ? 'раза' : 'раз'}`;
}
