// An id generator keeps what it has read from the clock or the random source in the top-level variables of its package.
// Each start of a program must see those as a new process would. A variable that already has a value is never reset:
// it may come from the real random source, and then every start would generate the same ids.

import { isInspectable, type ReachedFunction } from './reachable-code.ts';

/** Gives access to the outer variables of a function. */
export type Scope = Record<string, unknown>;

/** Prepares a turn of one start of a program, and returns a function to call after it. */
export type TurnSetup = (start: object) => () => void;

export interface GeneratorState {
  /** The variables that the scope must have. */
  readonly names: readonly string[];
  attach(scope: Scope): TurnSetup;
}

/** Fills a buffer, and moves a position to its start. */
const poolRefill = /(?:getRandomValues|randomFillSync)\)?\(([\w$]+)\)[;,\s]*([\w$]+)\s*=\s*0\b/;
const ambientRead = /\b(?:Date\.now|new Date\(\)|Math\.random|getRandomValues|random(?:Bytes|FillSync|UUID))/;

/** Returns null unless the function belongs to a package, reads the clock or random values, and may keep them. */
export function findGeneratorState({ source, packageName, readVariables }: ReachedFunction): GeneratorState | null {
  if (packageName === null || source.startsWith('class') || !ambientRead.test(source)) return null;
  const variables = readVariables();
  const [, pool = '', position = ''] = poolRefill.exec(source) ?? [];
  if (variables.has(pool) && variables.has(position))
    return { names: [pool, position], attach: (scope) => isolatePool(scope, pool, position) };
  const names = [...variables.keys()].filter((name) => /^(?!this$)[\w$]+$/.test(name) && isUnset(variables.get(name)));
  return names.length > 0 ? { names, attach: (scope) => isolateVariables(scope, names) } : null;
}

/** The pool is used up before and after each turn, so its bytes never pass to another start or to the user's test. */
function isolatePool(scope: Scope, pool: string, position: string): TurnSetup {
  const useUp = () => {
    if (ArrayBuffer.isView(scope[pool])) scope[position] = Object(scope[pool]).length;
  };
  return () => {
    useUp();
    return useUp;
  };
}

function isUnset(value: unknown): boolean {
  if (!value) return true;
  return (
    isInspectable(value) && Object.getPrototypeOf(value) === Object.prototype && Reflect.ownKeys(value).length === 0
  );
}

/** Each start has its own values of the variables that were still unset, such as the time of the latest id. */
function isolateVariables(scope: Scope, names: readonly string[]): TurnSetup {
  const unset = names.map((name) => ({ name, initial: scope[name] })).filter(({ initial }) => isUnset(initial));
  const stored = new WeakMap<object, unknown[]>();
  const exchange = (values: readonly unknown[]) =>
    unset.map(({ name, initial }, index) =>
      initial ? exchangeProperties(initial as Scope, values[index]) : exchangeVariable(scope, name, values[index]),
    );
  return (start) => {
    const outer = exchange(stored.get(start) ?? unset.map(({ initial }) => initial && {}));
    return () => stored.set(start, exchange(outer));
  };
}

function exchangeVariable(scope: Scope, name: string, value: unknown): unknown {
  const previous = scope[name];
  // It may be a constant.
  if (!Object.is(previous, value)) scope[name] = value;
  return previous;
}

function exchangeProperties(object: Scope, properties: unknown): unknown {
  const previous = { ...object };
  for (const key of Object.keys(object)) delete object[key];
  Object.assign(object, properties);
  return previous;
}

/** Returns an expression that gives the `Scope`, if it is evaluated inside the function. */
export function buildScopeExpression({ names }: GeneratorState): string {
  const accessors = names.map(
    (name) => `get ${name}() { return ${name}; }, set ${name}(_${name}) { ${name} = _${name}; }`,
  );
  return `{ ${accessors.join(', ')} }`;
}
