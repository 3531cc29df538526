export interface Part {
  readonly name: string;
  readonly budget: number;
  readonly projects?: readonly string[];
  readonly paths?: readonly string[];
  readonly isSlow?: boolean;
}

export const installBudget: number;
export const gateParts: readonly Part[];
export const slowParts: readonly Part[];
export const allParts: readonly Part[];
export function selectParts(words: readonly string[]): readonly Part[];
export function listFiles(part: Part): string[];
