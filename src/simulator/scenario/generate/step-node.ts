import { type Document, isMap, type Node, type ScalarTag, YAMLMap } from 'yaml';
import { assert, assertDefined } from '../../../common/base/assert.ts';
import { type Arrival, outlastsRetries } from '../../../common/model/fault.ts';
import { selectModifiers } from '../../../common/model/names.ts';
import { parseYaml } from '../../../common/yaml/syntax.ts';
import type { Request } from '../../programs/ports.ts';
import type { OperationOccurrence, ScheduledFault, ScheduledStep } from './schedule.ts';

/** The modifiers that hold only if the steps run in the author's order. */
const orderDependentKeys = ['expect', 'fault', 'first-partition', 'say', 'ask', 'label'];
/** The modifiers that may no longer hold after an earlier step changes. */
const stateDependentKeys = ['expect'];

/** Writes a scheduled step as YAML. `keepsAuthorOrder` is `BaseScenario.asWritten`. */
export function stepNode(
  step: ScheduledStep,
  originalSteps: readonly Node[],
  document: Document<Node>,
  keepsAuthorOrder = false,
): Node {
  const label = step.label === undefined ? {} : { label: step.label };
  if ('step' in step) {
    const node = asMap(originalSteps[step.step]?.clone());
    for (const key of keepsAuthorOrder ? stateDependentKeys : orderDependentKeys) node.delete(key);
    if (step.interrupted) node.delete('concludes');
    if (step.part) convertToPart(node, step.part, document);
    if (step.silent) for (const key of ['say', 'ask']) node.delete(key);
    if (step.firstPartition !== undefined) node.set('first-partition', step.firstPartition);
    if (step.faults) setFaults(node, step.faults, document);
    if (step.errors) node.set('expect', errorNode(step.errors, document));
    if (step.label !== undefined) node.set('label', document.createNode(step.label));
    return node;
  }
  if ('restart' in step) {
    // An empty `expect` says that the shutdown interrupts the process on purpose.
    return document.createNode({ restart: step.restart, ...(step.isShutdown && { expect: {} }), ...label });
  }
  if ('yaml' in step) {
    const node = assertDefined(parseYaml(step.yaml).document?.contents, 'step') as Node;
    if (step.faults && isMap(node)) setFaults(node, step.faults, document);
    if (step.errors && isMap(node)) node.set('expect', errorNode(step.errors, document));
    if (step.label !== undefined && isMap(node)) node.set('label', document.createNode(step.label));
    return node;
  }
  if ('crash' in step) return document.createNode({ crash: step.crash, ...label });
  const { run, order, until, request, faults = [], outcome } = step;
  const longForm: Record<string, unknown> = { process: run };
  if (order) longForm.order = order;
  if (until) longForm.until = untilToYaml(until);
  if (request) longForm.request = requestToYaml(request);
  const node = document.createNode({}) as YAMLMap;
  node.set('run', document.createNode(order || until || request ? longForm : run, { flow: true }));
  if (step.firstPartition !== undefined) node.set('first-partition', step.firstPartition);
  setFaults(node, faults, document);
  if (outcome) node.set('expect', document.createNode({ outcome }, { flow: true }));
  if (step.label !== undefined) node.set('label', document.createNode(step.label));
  return node;
}

const implicitTransactionNote = {
  en: 'The next statement runs in autocommit mode. BEGIN and COMMIT show its implicit transaction.',
  ru: 'Следующий запрос выполняется в режиме autocommit. BEGIN и COMMIT показывают его неявную транзакцию.',
};

/** Turns an autocommit statement's step into one step of the equivalent explicit transaction. */
function convertToPart(node: YAMLMap, part: 'begin' | 'statement' | 'commit', document: Document<Node>): void {
  if (part !== 'commit') node.delete('concludes');
  if (part === 'statement') return;
  const keptKeys = node.has('concludes') ? ['concludes', 'each', 'unless'] : [];
  const modifierKeys = selectModifiers(node.items.map(({ key }) => String(key)));
  for (const key of modifierKeys) if (!keptKeys.includes(key)) node.delete(key);
  const session = assertDefined(
    node.items.find(({ key }) => !modifierKeys.includes(String(key))),
    'session',
  );
  session.value = document.createNode(part.toUpperCase());
  if (part === 'begin') node.set('say', document.createNode(implicitTransactionNote));
}

function setFaults(node: YAMLMap, faults: readonly ScheduledFault[], document: Document<Node>): void {
  if (faults.length === 0) node.delete('fault');
  else node.set('fault', document.createNode(faultsToYaml(faults), { flow: true }));
}

/** The `expect` of a failing step: one error per operation, `-` for none. */
function errorNode(errors: readonly string[], document: Document<Node>): Node {
  return document.createNode({ error: errors.length === 1 ? errors[0] : errors }, { flow: true });
}

class RequestLiteral {
  readonly text: string;

  /** The text may come from a replay token, so it must not be able to add YAML of its own. */
  constructor(text: string) {
    this.text = text;
    assert(/^[\w.+-]+$/.test(text), 'a request literal is not a number or a boolean');
  }
}

function requestToYaml(request: Request): object {
  const fields = Object.entries(request).map(([name, value]) => [
    name,
    typeof value === 'string' ? value : new RequestLiteral(value.literal),
  ]);
  return Object.fromEntries(fields);
}

/** Writes a request's number or boolean with its original text. The library would round or reformat a number. */
export const requestLiteralTag: ScalarTag = {
  tag: '!literal',
  default: true,
  identify: (value) => value instanceof RequestLiteral,
  resolve: (text) => new RequestLiteral(text),
  stringify: ({ value }) => (value as RequestLiteral).text,
};

function untilToYaml(until: OperationOccurrence | 'idle'): unknown {
  if (until === 'idle') return until;
  const { operation, occurrence, codeLine } = until;
  if (codeLine) return { operation, line: codeLine, ...(occurrence > 1 && { occurrence }) };
  return occurrence === 1 ? operation : { operation, occurrence };
}

/** Groups the faults by operation and writes each in its shortest form. */
function faultsToYaml(faults: readonly ScheduledFault[]): object {
  const operations = [...new Set(faults.map(({ operation }) => operation))];
  return Object.fromEntries(
    operations.map((operation) => {
      const forms = faults.filter((fault) => fault.operation === operation).map(faultToYaml);
      if (forms.length === 1) return [operation, forms[0]];
      // A list accepts only the long form.
      return [operation, forms.map((form) => (typeof form === 'string' ? { kind: form } : form))];
    }),
  );
}

function faultToYaml({ fault, occurrence, codeLine }: ScheduledFault): string | object {
  const siteFields = { ...(codeLine && { line: codeLine }), ...(occurrence !== 1 && { occurrence }) };
  const retries = outlastsRetries(fault) && { retries: 'fail' };
  if (fault.kind === 'error') return { error: fault.code, ...retries, ...siteFields };
  if ('until' in fault) return { [fault.kind]: arrivalText(fault.until), ...siteFields };
  if ('connection' in fault || retries) return { ...fault, ...siteFields };
  if ('noticed' in fault && fault.noticed)
    return { kind: fault.kind, noticed: arrivalText(fault.noticed), ...siteFields };
  return occurrence === 1 && !codeLine ? fault.kind : { kind: fault.kind, ...siteFields };
}

function arrivalText(arrival: Arrival): string {
  if (arrival.at === 'step') return arrival.label;
  return arrival.at === 'end' ? 'later' : `${arrival.milliseconds}ms`;
}

/** The node if it is a mapping; otherwise a new empty one. */
export function asMap(node: unknown): YAMLMap {
  return isMap(node) ? node : new YAMLMap();
}
