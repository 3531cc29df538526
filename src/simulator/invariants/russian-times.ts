/** Formats a number of repetitions in Russian: "дважды", "3 раза", "5 раз". */
export function timesInRussian(count: string | undefined): string {
  if (count === '2') return 'дважды';
  const pluralCategory = new Intl.PluralRules('ru').select(Number(count));
  return `${count} ${pluralCategory === 'few' ? 'раза' : 'раз'}`;
}
