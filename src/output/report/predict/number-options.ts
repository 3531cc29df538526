export function numberOptions(...all: readonly number[]): string[] {
  return [...new Set(all)].sort((one, other) => one - other).map(String);
}
