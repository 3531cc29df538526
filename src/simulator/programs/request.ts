/** A string, or a JSON number or boolean. `literal` keeps the author's digits, as in `1.50`. */
export type RequestValue = string | { readonly literal: string };

function requestValueText(value: RequestValue): string {
  return typeof value === 'string' ? value : value.literal;
}

export function requestTexts(request: Readonly<Record<string, RequestValue>>): Record<string, string> {
  return Object.fromEntries(Object.entries(request).map(([name, value]) => [name, requestValueText(value)]));
}
