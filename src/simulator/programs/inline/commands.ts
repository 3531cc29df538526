// The commands of inline code. The parser, the help of a challenge, the editor's completion and the reference all read
// this table. See docs/development/extending.md for how to add one.

import { parseDuration } from '../../../common/base/time.ts';
import type { BuiltInOperation } from '../../../common/model/names.ts';
import type { Language, LocalText } from '../../../common/model/text.ts';

/** What triggers the code: a record, a request or a timer. */
export type CodeRole = 'handler' | 'endpoint' | 'poller';

/** A parsed command that does something, as opposed to one that starts or ends a block. */
export type Action =
  | { readonly kind: 'commit-offset' }
  /** `topic` is null for the process's own topic. `key` names the value that becomes the record's key. */
  | { readonly kind: 'send'; readonly topic: string | null; readonly key: string | null }
  | { readonly kind: 'respond'; readonly status: number }
  /** `key` names the value that becomes the idempotency key. */
  | { readonly kind: 'effect'; readonly name: string; readonly key: string | null }
  | { readonly kind: 'fail' }
  /** `milliseconds` is null if the wait has no timeout. */
  | { readonly kind: 'wait'; readonly milliseconds: number | null };

/** What the explorers and the feedback of a challenge must know about an action. */
export type ActionTrait =
  /** It does work outside PostgreSQL that no rollback undoes, so an untested line is a warning. */
  | 'external-write'
  /** It reads a `:name` or a row. Without this trait, a search may merge states that differ in a generated key. */
  | 'reads-values'
  /** The code can pass its line without sending an operation. */
  | 'may-send-nothing'
  /** The code continues if its operation fails. */
  | 'ignores-failure'
  /** The code ends after the block that contains it. */
  | 'ends-code';

/** An error section lasts until the next one, or to the end of the code. */
export type BlockRole = 'opens' | 'continues' | 'closes' | 'starts-section';

export interface Command {
  /** The ways to write it. All start with the same word. */
  readonly forms: readonly [string, ...string[]];
  /** Replaces the list of forms in an error message. */
  readonly formsInErrors?: string;
  /** Matches the whole instruction. */
  readonly pattern: RegExp;
  /** Whether `pattern` is for the normalized words of the instruction, instead of its text. */
  readonly matchesWords?: boolean;
  /** Whether its first word never starts a line of SQL. Reserving another word would break existing scenarios. */
  readonly isReserved?: boolean;
  /** What it does to the blocks of the code. Commands with the same first word have the same role. */
  readonly block?: BlockRole;
  /** The one program that may use it, and the error in any other. */
  readonly only?: { readonly role: CodeRole; readonly why: LocalText };
  /** When the help of a challenge lists it. `if-used` means that the process has a use for it. */
  readonly help: 'always' | 'if-used' | 'never';
  /** Its name in the help, if that is not its first form. */
  readonly label?: string;
  /** Follows the name in the help, so it starts with a lowercase letter and has no period. */
  readonly meaning: LocalText;
}

interface ActionCommand<Kind extends Action['kind']> extends Command {
  /** The operation that it sends, which a fault or a pause can name. */
  readonly operation: BuiltInOperation | null;
  readonly traits: readonly ActionTrait[];
  /** Reads the named groups of `pattern`. Returns null if a value is invalid. */
  parse(groups: Partial<Record<string, string>>): Extract<Action, { kind: Kind }> | null;
}

type BlockCommandName = 'if' | 'each' | 'else' | 'end' | 'on-duplicate' | 'on-bad-data' | 'on-error' | 'on-any-error';
export type CommandName = BlockCommandName | Action['kind'];
type CommandTable = Record<BlockCommandName, Command> & { [Kind in Action['kind']]: ActionCommand<Kind> };

const keyword = { isReserved: true, matchesWords: true, help: 'always' } as const;

/** Stored warnings list the commands in this order. */
export const commands: Readonly<CommandTable> = {
  if: {
    ...keyword,
    forms: ['if row', 'if no row'],
    block: 'opens',
    pattern: /^if (?<negation>no )?rows?$/,
    label: 'if row … else … end',
    meaning: {
      en: 'checks whether the last statement returned or changed a row; "if no row" checks the opposite',
      ru: 'проверяет, вернул или изменил ли последний запрос строку; «if no row» — наоборот',
    },
  },
  each: {
    ...keyword,
    forms: ['for each row'],
    block: 'opens',
    pattern: /^for each row$/,
    label: 'for each row … end',
    meaning: {
      en: 'repeats the enclosed lines for each row that the last statement returned',
      ru: 'повторяет строки кода для каждой строки из последнего запроса',
    },
  },
  'on-duplicate': {
    ...keyword,
    forms: ['on duplicate'],
    block: 'starts-section',
    pattern: /^on (?<error>duplicate)$/,
    meaning: {
      en: 'the lines below it run after a unique key violation',
      ru: 'код ниже выполнится при нарушении уникального ключа',
    },
  },
  'on-bad-data': {
    ...keyword,
    forms: ['on bad data'],
    block: 'starts-section',
    pattern: /^on (?<error>bad data)$/,
    meaning: {
      en: 'the lines below it run if PostgreSQL rejects a value',
      ru: 'код ниже выполнится, если PostgreSQL отклонил значение',
    },
  },
  'on-error': {
    ...keyword,
    forms: ['on error 40001'],
    block: 'starts-section',
    pattern: /^on\s+error\s+(?<sqlStates>.*?)(?:\s*:|\s+then)?$/i,
    matchesWords: false,
    meaning: {
      en: 'the lines below it run after an error with this SQLSTATE',
      ru: 'код ниже выполнится после ошибки с этим SQLSTATE',
    },
  },
  'on-any-error': {
    ...keyword,
    forms: ['on any error'],
    block: 'starts-section',
    pattern: /^on (?<error>any error)$/,
    meaning: { en: 'the lines below it run after any error', ru: 'код ниже выполнится после любой ошибки' },
  },
  'commit-offset': {
    ...keyword,
    forms: ['commit offset'],
    formsInErrors: '"COMMIT", "commit offset"',
    // The tokenizer splits `commit-offset` into three words.
    pattern: /^commit (?:- )?offset$/,
    only: {
      role: 'handler',
      why: {
        en: 'this program reads no records, so it has no offset to commit',
        ru: 'эта программа не читает записи, поэтому коммитить offset ей незачем',
      },
    },
    help: 'if-used',
    meaning: { en: 'tells Kafka that this record is processed', ru: 'сообщает Kafka, что запись обработана' },
    operation: 'commit-offset',
    traits: ['ignores-failure'],
    parse: () => ({ kind: 'commit-offset' }),
  },
  send: {
    forms: ['send', 'send to TOPIC', 'send to TOPIC key :name'],
    pattern: /^send(?:\s+to\s+(?<topic>[\w.-]+))?(?:\s+key\s+:(?<key>\w+))?$/i,
    isReserved: true,
    help: 'if-used',
    meaning: {
      en: 'sends the current loop row, or else the record or request, to Kafka',
      ru: 'отправляет в Kafka строку цикла, а вне цикла — запись или данные запроса',
    },
    operation: 'produce',
    traits: ['external-write', 'reads-values'],
    parse: ({ topic = null, key }) => ({ kind: 'send', topic, key: key?.toLowerCase() ?? null }),
  },
  respond: {
    ...keyword,
    forms: ['respond', 'respond 201'],
    formsInErrors: '"respond", "respond 201" (200-599)',
    pattern: /^respond(?: (?<status>[2-5]\d\d))?$/,
    only: {
      role: 'endpoint',
      why: { en: 'only an endpoint has a client to respond to', ru: 'отвечать клиенту может только endpoint' },
    },
    help: 'if-used',
    label: 'respond 201',
    meaning: {
      en: 'answers the client with this status and the last row; the code ends with that block',
      ru: 'отвечает клиенту этим статусом и последней строкой; после этого блока код завершается',
    },
    operation: 'respond',
    traits: ['reads-values', 'may-send-nothing', 'ignores-failure', 'ends-code'],
    parse: ({ status }) => ({ kind: 'respond', status: Number(status ?? 200) }),
  },
  effect: {
    forms: ['effect NAME', 'effect NAME key :name'],
    pattern: /^effect\s+(?<name>[\p{L}_][\p{L}\w.-]*)(?:\s+key\s+:(?<key>\w+))?$/iu,
    help: 'if-used',
    meaning: {
      en: 'calls an external service; "key :name" adds an idempotency key',
      ru: 'вызывает внешний сервис; «key :name» добавляет ключ идемпотентности',
    },
    operation: 'effect',
    traits: ['external-write', 'reads-values'],
    parse: ({ name = '', key }) => ({ kind: 'effect', name, key: key?.toLowerCase() ?? null }),
  },
  fail: {
    forms: ['fail'],
    pattern: /^fail$/i,
    help: 'if-used',
    meaning: { en: 'raises an error', ru: 'бросает ошибку' },
    operation: null,
    traits: [],
    parse: () => ({ kind: 'fail' }),
  },
  wait: {
    forms: ['wait for notification', 'wait for notification or 5s'],
    pattern: /^wait\s+for\s+notification(?:\s+or\s+(?<timeout>.+))?$/i,
    only: {
      role: 'poller',
      why: { en: 'only a poller can wait for a notification', ru: 'ждать уведомления может только poller' },
    },
    help: 'if-used',
    meaning: {
      en: 'sleeps until a notification arrives; "or 5s" adds a timeout',
      ru: 'спит, пока не придёт уведомление; «or 5s» добавляет таймаут',
    },
    operation: 'wait',
    traits: [],
    parse: ({ timeout }) => {
      const milliseconds = timeout ? parseDuration(timeout.toLowerCase()) : null;
      return timeout && !milliseconds ? null : { kind: 'wait', milliseconds };
    },
  },
  else: {
    ...keyword,
    forms: ['else'],
    block: 'continues',
    pattern: /^else$/,
    help: 'never',
    meaning: { en: 'starts the other branch of an "if"', ru: 'начинает вторую ветку «if»' },
  },
  end: {
    ...keyword,
    forms: ['end'],
    block: 'closes',
    pattern: /^end(?: if| for)?$/,
    help: 'never',
    meaning: { en: 'ends an "if" or a loop', ru: 'закрывает «if» или цикл' },
  },
};

export const commandList: readonly Command[] = Object.values(commands);
export const reservedWords = commandList.filter(({ isReserved }) => isReserved).map(firstWordOf);

export function firstWordOf({ forms: [form] }: Command): string {
  return form.replace(/ .*/, '');
}

/** Reads only the first word of the instruction, so that it also works on code that is being edited. */
export function findBlockRole(instruction: string): BlockRole | undefined {
  const word = /^\w+/.exec(instruction)?.[0].toLowerCase();
  return commandList.find((command) => firstWordOf(command) === word)?.block;
}

export function labelOf({ label, forms: [form] }: Command): string {
  return label ?? form;
}

export function listCommands(program: string | undefined): Command[] {
  return commandList.filter(({ only }) => !only || only.role === program);
}

/** The lines of a challenge's help: the commands with these labels, and those that all code has. */
export function describeCommands(labels: readonly string[], language: Language): [label: string, meaning: string][] {
  const chosen = commandList.filter((command) => labels.includes(labelOf(command)));
  const common = commandList.filter(({ help }) => help === 'always');
  return [...chosen, ...common].map((command) => [labelOf(command), command.meaning[language]]);
}

export function isAction(command: Command | undefined): command is CommandTable[Action['kind']] {
  return command !== undefined && 'parse' in command;
}

const channelCommandPattern = /^(?:listen|unlisten|notify)\s+(?:\*|"[^"]+"|:?[\p{L}\w$]+)\s*(?:,.*)?$/iu;

/** An unreserved word is also a valid SQL name, so it starts a command only if the line has the command's whole form. */
export function hasCommandForm(line: string): boolean {
  const matches = ({ isReserved, pattern }: Command) => !isReserved && pattern.test(line);
  return commandList.some(matches) || channelCommandPattern.test(line);
}
