// Checks a stored trace against its JSON Schema.

import { Ajv, type ValidateFunction } from 'ajv';
import { traceSchema } from './document-schema.ts';

export interface Mismatch {
  /** The path of the invalid value, such as `.steps[0].actor`. */
  readonly path: string;
  readonly isMissing: boolean;
}

/** Unknown keys pass, because a later release may add keys. A value may then match several alternatives. */
const openSchema = JSON.parse(JSON.stringify(traceSchema).replaceAll('"oneOf":', '"anyOf":'), (key, value) =>
  key === 'additionalProperties' && value === false ? undefined : value,
);

let validate: ValidateFunction | undefined;

export function firstMismatch(value: unknown): Mismatch | null {
  validate ??= new Ajv({ strict: false, validateSchema: false }).compile(openSchema);
  validate(value);
  // The earlier errors are those of the alternatives that were tried.
  const error = validate.errors?.at(-1);
  if (!error) return null;
  const isMissing = error.keyword === 'required';
  const keys = [...error.instancePath.split('/').slice(1), ...(isMissing ? [error.params.missingProperty] : [])];
  return { path: keys.map((key) => (/^\d+$/.test(key) ? `[${key}]` : `.${key}`)).join(''), isMissing };
}
