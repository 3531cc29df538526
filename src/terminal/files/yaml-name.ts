export function isYaml(name: string): boolean {
  return /\.ya?ml$/i.test(name);
}
