/** Expands `121` into the turns of billing-1, billing-2 and billing-1. */
export function turns(digits: string): string[] {
  return [...digits].map((digit) => `billing-${digit}`);
}
