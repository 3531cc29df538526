/** The schema of an object that requires `properties`, allows `optional` and rejects any other key. */
export function object(
  properties: Readonly<Record<string, unknown>>,
  optional: Readonly<Record<string, unknown>> = {},
): object {
  const required = Object.keys(properties);
  return { type: 'object', properties: { ...properties, ...optional }, required, additionalProperties: false };
}

export function map(values: unknown, names: object = {}): object {
  return { type: 'object', propertyNames: names, additionalProperties: values };
}

export function list(items: unknown): object {
  return { type: 'array', items };
}

export const ref = (name: string) => ({ $ref: `#/definitions/${name}` });
export const text = { type: 'string' };
export const textOrNull = { type: ['string', 'null'] };
export const count = { type: 'integer', minimum: 0 };
export const countOrNull = { type: ['integer', 'null'], minimum: 0 };
