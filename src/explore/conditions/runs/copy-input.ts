import { parseJson, stringifyJson } from '../../../common/model/json.ts';
import { numberPlaceholder } from '../../../simulator/scenario/challenge.ts';
import type { FirstInput } from '../../../simulator/scenario/first-input.ts';
import type { ScheduledStep } from '../../../simulator/scenario/generate/schedule.ts';

const numberPattern = /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/;

/** A field stays a number if it is one in the original. A key that equals a field changes with it. */
export function copyInput(input: FirstInput, fields: Readonly<Record<string, string>>, number: number): ScheduledStep {
  const copyFields = <Value>(original: Readonly<Record<string, Value>>, toNumber: (text: string) => Value) => {
    const changed = Object.entries(fields).map(([name, template]) => {
      const text = template.replaceAll(numberPlaceholder, String(number));
      return [name, typeof original[name] !== 'string' && numberPattern.test(text) ? toNumber(text) : text] as const;
    });
    return { ...original, ...Object.fromEntries(changed) };
  };
  if ('request' in input) return { run: input.actor, request: copyFields(input.request, (literal) => ({ literal })) };
  const { actor, topic, key, value } = input;
  const copy = copyFields(value, parseJson);
  const keyField = Object.keys(fields).find((name) => String(value[name]) === key);
  // In a mapping, a number such as `1.50` would become a string.
  const json = stringifyJson(copy);
  const copiedValue = json === JSON.stringify(copy) ? copy : json;
  const record = { topic, ...(key !== null && { key: keyField ? String(copy[keyField]) : key }), value: copiedValue };
  const escapedRecord = JSON.stringify(record).replaceAll('${', () => '$${');
  return { yaml: `${actor}: { produce: ${escapedRecord} }` };
}
