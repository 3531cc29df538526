// Generates the input sequences of a challenge. They depend only on its declaration, and must stay the same in later
// releases, because a grade and the stored results of a copy without the solution depend on them.

import { limits } from '../../../common/base/limits.ts';
import { parseJson } from '../../../common/model/json.ts';
import {
  fieldReference,
  type InputDeclaration,
  type InputField,
  type InputKind,
  type InputValue,
} from '../../../simulator/scenario/challenge-inputs.ts';
import { Dealer } from './dealer.ts';
import { chooseIdPrefix, generateIds } from './ids.ts';

export interface GeneratedInput {
  readonly kind: InputKind;
  readonly parent: GeneratedInput | null;
  /** The values of the kind's own ids and fields, with their references. A missing field is undefined. */
  readonly ownValues: ReadonlyMap<string, InputValue | undefined>;
}

interface Delivery {
  readonly input: GeneratedInput;
  /** The consumers and pollers run after the last delivery of each batch. */
  readonly batch: number;
}

/** A duplicate is a second delivery of the same input. */
export type Sequence = readonly Delivery[];

const oneInThree = [true, false, false];

export function generateSequences({ kinds, sequenceCount }: InputDeclaration): Sequence[] {
  const dealer = new Dealer();
  const sequences: Sequence[] = [];
  const needsMore = () => sequences.length < sequenceCount || dealer.hasUnusedOptions;
  while (needsMore() && sequences.length < limits.inputs.sequences)
    sequences.push(new SequenceBuilder(kinds, sequences.length, dealer).build());
  return sequences;
}

/** The fields that the input is sent with. */
export function resolveFields({ parent, ownValues }: GeneratedInput): Map<string, InputValue> {
  const fields = parent ? resolveFields(parent) : new Map<string, InputValue>();
  for (const [name, value] of ownValues) {
    if (value === undefined) fields.delete(name);
    else fields.set(name, resolveValue(value, fields));
  }
  return fields;
}

/** A lone reference keeps its type, and `-${quantity}` is a number if the quantity is. */
function resolveValue(value: InputValue, fields: ReadonlyMap<string, InputValue>): InputValue {
  const [first, ...others] = String(value).matchAll(fieldReference);
  if (!first) return value;
  const referred = fields.get(first[1] ?? '') ?? null;
  if (first[0] === value) return referred;
  const text = String(value).replace(fieldReference, (_, name: string) => String(fields.get(name)));
  const number = others.length === 0 && typeof referred === 'number' ? parseJson(text) : null;
  return typeof number === 'number' ? number : text;
}

class SequenceBuilder {
  private readonly kinds: readonly InputKind[];
  private readonly index: number;
  private readonly dealer: Dealer;
  /** In the order of arrival. */
  readonly #arrivals: GeneratedInput[] = [];
  readonly #idsByField = new Map<string, Generator<string, never>>();

  constructor(kinds: readonly InputKind[], index: number, dealer: Dealer) {
    this.kinds = kinds;
    this.index = index;
    this.dealer = dealer;
  }

  build(): Sequence {
    const { dealer } = this;
    const independentKinds = this.kinds.filter(({ parent }) => !parent);
    for (let count = 0; count < limits.inputs.groups && this.#hasRoom(); count++)
      this.#addInput(dealer.draw('kind', independentKinds), null, []);
    // Each of the two lists of ids arrives one by one and in batches, and once with a duplicate of every input.
    const isBatched = this.index % 4 === 1 || this.index % 4 === 2;
    const repeatsAll = this.index % 8 >= 6;
    for (const input of [...this.#arrivals])
      if (input.kind.hasDuplicates && (repeatsAll || dealer.draw(`duplicate ${input.kind.name}`, oneInThree)))
        this.#insert(input, input);
    let batch = 0;
    return this.#arrivals.map((input) => {
      if (!isBatched || dealer.random(limits.inputs.groups) === 0) batch++;
      return { input, batch };
    });
  }

  #hasRoom(): boolean {
    return this.#arrivals.length < limits.inputs.perSequence;
  }

  /** Also adds the inputs that belong to it. `group` collects the inputs that belong together. */
  #addInput(kind: InputKind, parent: GeneratedInput | null, group: GeneratedInput[]): void {
    const ownValues = new Map<string, InputValue | undefined>(kind.ids.map((field) => [field, this.#takeId(field)]));
    for (const field of kind.fields) {
      const groupValues = group.map((other) => resolveFields(other).get(field.name));
      const isUnique = kind.parent?.uniqueFields.includes(field.name) ?? false;
      const usedValues = field.values.filter((value) => groupValues.includes(value));
      if (isUnique && usedValues.length === field.values.length) return;
      ownValues.set(field.name, this.#drawValue(kind, field, usedValues, isUnique));
    }
    const input = { kind, parent, ownValues };
    group.push(input);
    this.#insert(input, kind.parent?.mayOvertake ? null : parent);
    for (const child of this.kinds) {
      if (child.parent?.kind !== kind.name) continue;
      const { maxCount } = child.parent;
      const count = this.dealer.draw(`count ${child.name}`, [...Array(maxCount + 1).keys(), maxCount]);
      for (let added = 0; added < count && this.#hasRoom(); added++) this.#addInput(child, input, group);
    }
  }

  /** `usedValues` are those that the field has in the inputs that belong with this one. */
  #drawValue(
    kind: InputKind,
    field: InputField,
    usedValues: readonly InputValue[],
    isUnique: boolean,
  ): InputValue | undefined {
    const { dealer } = this;
    if (field.isOptional && dealer.draw(`missing ${kind.name} ${field.name}`, oneInThree)) return undefined;
    // Consecutive draws rarely give the same value, but an update that changes nothing is a common special case.
    if (!isUnique && usedValues.length > 0 && dealer.random(2) === 0)
      return usedValues[dealer.random(usedValues.length)];
    for (;;) {
      const value = dealer.draw(`value ${kind.name} ${field.name}`, field.values);
      if (!isUnique || !usedValues.includes(value)) return value;
    }
  }

  #takeId(field: string): string {
    const ids = this.#idsByField.get(field) ?? generateIds(chooseIdPrefix(field, this.kinds), this.index, this.dealer);
    this.#idsByField.set(field, ids);
    return ids.next().value;
  }

  /** At a random place after the first arrival of `earlier`. */
  #insert(input: GeneratedInput, earlier: GeneratedInput | null): void {
    const start = earlier ? this.#arrivals.indexOf(earlier) + 1 : 0;
    this.#arrivals.splice(start + this.dealer.random(this.#arrivals.length - start + 1), 0, input);
  }
}
