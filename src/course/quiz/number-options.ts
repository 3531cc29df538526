export function numberOptions(...numbers: readonly number[]): string[] {
  return [...new Set(numbers)].sort((one, other) => one - other).map(String);
}
