// The programs that run inline code. They react to replies just as the built-in programs do.

import { assertDefined } from '../../../common/base/assert.ts';
import { limits } from '../../../common/base/limits.ts';
import { parseJson } from '../../../common/model/json.ts';
import type { Response } from '../../../common/model/response.ts';
import type { LocalText } from '../../../common/model/text.ts';
import { fetchNext } from '../fetch-next.ts';
import type { OptionValues } from '../option.ts';
import type { ConsumedRecord, Ports } from '../ports.ts';
import { asVariant, type Program, type WorkResult } from '../program.ts';
import { requestTexts } from '../request.ts';
import { type Code, CodeProblem, type Instruction, listInstructions, parseCode } from './code.ts';
import { type CodeRole, isAction, listCommands } from './commands.ts';
import { CodeExecution } from './execution.ts';
import { findRowId, fromJson, fromRequest, type Values } from './values.ts';

interface Memory {
  /** What a poller did in its last iteration, and how many consecutive iterations found or made more work. */
  lastWork: string;
  busyIterations: number;
  /** Whether a poller has repeated its work. More iterations would show nothing new. */
  isRepeating?: true;
}

/**
 * Handles one record, which is redelivered after an error. The loop ignores a failed offset commit, because the next
 * commit covers it.
 */
async function handleRecord(ports: Ports, code: Code, memory: Memory): Promise<WorkResult> {
  if (hasReachedLimit('handler', memory)) return 'stopped';
  const { consumer } = ports;
  const record = await fetchNext(ports);
  if (!record) return 'idle';
  const { topic, partition, offset } = record;
  let hasConcluded = false;
  let endsBranch = false;
  const isDeadLettered = () => ports.deadLetters !== undefined && execution.sentTo.has(ports.deadLetters.topic);
  const concludeAsDone = () => ports.conclude(record, isDeadLettered() ? 'rejected' : 'applied');
  const commitOffset = async (isLast: boolean) => {
    hasConcluded = isLast || endsBranch;
    if (hasConcluded) concludeAsDone();
    await consumer.commitOffset(topic, partition, offset + 1).catch(() => {});
  };
  const fields = recordFields(record);
  const identify = () => ports.inline?.identifyRecord(record) ?? null;
  const execution: CodeExecution = new CodeExecution(ports, { fields, record, commitOffset, identify });
  // Otherwise the outcome follows a commit inside an `if`, as it does in stored traces.
  if (ports.inline?.checksCommitOrder) {
    const lastInstructions = [code.main, ...code.errorSections.map(({ body }) => body)].flatMap(listLastInstructions);
    execution.onInstruction = (instruction) => {
      endsBranch = lastInstructions.includes(instruction);
    };
  }
  const error = await execution.run(code);
  memory.busyIterations = execution.sentTo.has(topic) ? memory.busyIterations + 1 : 0;
  if (error && !hasConcluded) ports.conclude(record, 'unknown', error);
  else if (!hasConcluded) concludeAsDone();
  try {
    if (error) consumer.seek(topic, partition, offset);
  } catch {
    // The partition was reassigned. Its new owner continues from the committed offset.
  }
  return 'handled';
}

/** The instructions that can end a block, one for each branch of its final `if`. */
function listLastInstructions(body: readonly Instruction[]): Instruction[] {
  const last = body.at(-1);
  return last?.kind === 'if' ? [last.ifRowBody, last.ifNoRowBody].flatMap(listLastInstructions) : body.slice(-1);
}

export function recordFields({ value, key, partition, offset }: ConsumedRecord): Values {
  const members = Object.entries(Object(parseJson(value)));
  const fields = [...Object.entries({ value, key, partition, offset }), ...members];
  return Object.fromEntries(fields.map(([name, field]) => [name.toLowerCase(), fromJson(field)]));
}

/** Handles one request. If the code uses `respond` at all, an unhandled error gives status 500. */
async function handleRequest(ports: Ports, code: Code): Promise<WorkResult> {
  const request = ports.requests.next();
  if (!request) return 'idle';
  const respond = (status: number, body: Response['body']) =>
    ports.respond({ request: requestTexts(request), status, body });
  const fields = fromRequest(request);
  const identify = () =>
    findRowId(fields) ??
    Object.keys(fields)
      .sort()
      .map((name) => `${name}=${fields[name]?.text}`)
      .join();
  const execution = new CodeExecution(ports, { fields, respond, identify });
  const error = await execution.run(code);
  if (error && !execution.hasResponded) {
    const usesRespond = listInstructions(code).some(({ kind }) => kind === 'respond');
    if (usesRespond) await respond(500, null);
  }
  return 'handled';
}

async function poll(ports: Ports, code: Code, memory: Memory): Promise<WorkResult> {
  if (memory.isRepeating || hasReachedLimit('poller', memory)) return 'stopped';
  const execution = new CodeExecution(ports, { fields: {} });
  const error = await execution.run(code);
  const isIdle = execution.sideEffects.length === 0 || error !== null;
  if (listInstructions(code).some(({ kind }) => kind === 'wait')) return continueUntilAsleep(execution, isIdle, memory);
  const work = isIdle ? '' : JSON.stringify(execution.sideEffects);
  if (isIdle) memory.busyIterations = 0;
  else if (work === memory.lastWork) Object.assign(memory, { busyIterations: 0, isRepeating: true });
  else memory.busyIterations++;
  memory.lastWork = work;
  return isIdle ? 'idle' : 'handled';
}

const noWork = 'none';

/**
 * A poller that can wait keeps going until it does, even if it repeats its work, or if one iteration fails or finds
 * none.
 */
function continueUntilAsleep({ waitResult }: CodeExecution, isIdle: boolean, memory: Memory): WorkResult {
  const work = isIdle && waitResult === null ? noWork : '';
  const isSpinning = work === noWork && memory.lastWork === noWork;
  memory.lastWork = work;
  memory.busyIterations = waitResult === 'slept' || isSpinning ? 0 : memory.busyIterations + 1;
  return isSpinning ? 'idle' : 'handled';
}

function keepPolling(memory: Memory): void {
  if (hasReachedLimit('poller', memory)) memory.busyIterations = 0;
  delete memory.isRepeating;
}

function hasReachedLimit(role: CodeRole, { busyIterations }: Memory): boolean {
  return role === 'handler' ? busyIterations >= limits.requeues : busyIterations > limits.busyPolls;
}

/** Caches parsed code, because the explorer runs the same code thousands of times. */
const parsedCode = new Map<string, Code>();
const maxCachedPrograms = 100;

function parseCached(text: string, role: CodeRole): Code {
  if (parsedCode.size > maxCachedPrograms) parsedCode.clear();
  if (!parsedCode.has(text)) parsedCode.set(text, parseCode(text, role));
  return assertDefined(parsedCode.get(text), 'code');
}

interface ProcessProgram {
  readonly program: string;
  readonly programOptions: OptionValues;
}

/** Null for a program without inline code, or if the code is invalid. */
function parseProcessCode({ program, programOptions: { code } }: ProcessProgram): Code | null {
  try {
    return code === undefined ? null : parseCached(code, program as CodeRole);
  } catch (error) {
    if (error instanceof CodeProblem) return null;
    throw error;
  }
}

/** The instructions of a process with inline code. Empty for another program, or if the code is invalid. */
export function listProcessInstructions(process: ProcessProgram): Instruction[] {
  const code = parseProcessCode(process);
  return code ? listInstructions(code) : [];
}

/** Whether the process has inline code with an `on any error` section. */
export function handlesAnyError(process: ProcessProgram): boolean {
  return parseProcessCode(process)?.errorSections.some(({ error }) => error === 'any error') ?? false;
}

const codeOption: Program['programOptions'][number] = {
  name: 'code',
  summary: { en: 'the lines that the program runs', ru: 'строки, которые выполняет программа' },
  defaultValue: null,
  range: { kind: 'code' },
};

function defineInlineProgram(
  role: CodeRole,
  summary: LocalText,
  declaration: Pick<Program, 'ports' | 'sends' | 'request'>,
  unit: (ports: Ports, code: Code, memory: Memory) => Promise<WorkResult>,
): Program {
  const variant = asVariant<Memory>({
    name: `own-${role}`,
    correct: true,
    claims: [],
    summary: { en: `the ${role} does what its code says`, ru: `${role} делает то, что написано в его коде` },
    newMemory: () => ({ lastWork: '', busyIterations: 0 }),
    ...(role === 'poller' && { keepPolling }),
    hasReachedLimit: (memory) => hasReachedLimit(role, memory),
    unit: (ports, memory, { code = '' }) => unit(ports, parseCached(code, role), memory),
  });
  const operations = listCommands(role)
    .filter(isAction)
    .flatMap(({ operation }) => operation ?? []);
  const commandSends = Object.fromEntries(operations.map((operation) => [operation, null]));
  return {
    name: role,
    summary,
    ...declaration,
    statements: {},
    defaultVariant: variant.name,
    variants: [variant],
    programOptions: [codeOption],
    sends: { begin: null, sql: null, commit: null, rollback: null, ...commandSends, ...declaration.sends },
  };
}

export const inlinePrograms: readonly Program[] = [
  defineInlineProgram(
    'handler',
    { en: 'runs its code for each record', ru: 'выполняет свой код для каждой записи' },
    { ports: ['database', 'consumer', 'producerTo'], sends: { fetch: 1 } },
    handleRecord,
  ),
  defineInlineProgram(
    'endpoint',
    { en: 'runs its code for each request', ru: 'выполняет свой код для каждого запроса' },
    { ports: ['database', 'producerTo', 'requests'], sends: { respond: 1 }, request: [] },
    handleRequest,
  ),
  defineInlineProgram(
    'poller',
    { en: 'runs its code in a loop', ru: 'выполняет свой код в цикле' },
    { ports: ['database', 'producerTo'], sends: {} },
    poll,
  ),
];
