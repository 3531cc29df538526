import { counterUuid, repeatCount } from '../service-file/counter.ts';
import type { Input } from '../service-file/service.ts';
import { flattenText, flattenValue, isData, type Leaf, splitName } from './entries.ts';
import { parseEpoch, scanTokens } from './scan.ts';
import type { Seed } from './seed.ts';

export const DAY = 86_400_000;
const MINUTE = 60_000;
/** A generated value may equal a shorter seed value by chance. */
const MIN_SEED_VALUE_LENGTH = 6;

/** One record, request or command of the input. */
export interface InputMessage {
  /** The leaves of the record's value or the request's body. */
  readonly content: readonly Leaf[];
  /** The key, the path and the headers. */
  readonly envelope: readonly Leaf[];
  /** Whether an earlier input is identical. */
  readonly isRepeat: boolean;
}

/** Whether the value is too common to reveal its origin. Values such as 0, 1 and true are often equal by chance. */
export const isTrivialValue = (text: string | null): boolean =>
  text === null || /^(?:[01]|0\.0+|[tf]|true|false|\{\}|\[\]|)$/.test(text);

/**
 * Returns an input's payload and envelope. For a command, only the arguments and variables in the service file are
 * known.
 */
function extractTexts(input: Input): { content: string | null; envelope: (readonly [string, string | null])[] } {
  if (input.kind === 'send') {
    const { key, value, headers, decoded } = input;
    return { content: decoded?.value ?? value, envelope: [['key', decoded?.key ?? key], ...headers] };
  }
  if (input.kind === 'http')
    return { content: input.body, envelope: [['', input.path], ...Object.entries(input.headers)] };
  const withoutVariables = input.run.replace(/\$\{[^}]*\}/g, ' ');
  const [, ...args] = withoutVariables.match(/[\p{L}\d][\p{L}\d_.:@-]*/gu) ?? [];
  return { content: JSON.stringify(args), envelope: Object.entries(input.env) };
}

function parseInputs(input: readonly Input[]): InputMessage[] {
  const texts = input.map((item) => JSON.stringify({ ...item, repeat: undefined, decoded: undefined }));
  return input.map((item, index) => {
    const { content, envelope } = extractTexts(item);
    return {
      content: flattenValue('', content).filter(isData),
      envelope: envelope.flatMap(([name, text]) => flattenValue(name, text)).filter(isData),
      isRepeat: texts.indexOf(texts[index] ?? '') < index,
    };
  });
}

/** Drops trailing fractional zeros, so that `30.00` in a column equals `30` in the input. */
const trimFractionZeros = (text: string): string => (/^-?\d+\.\d+$/.test(text) ? text.replace(/\.?0+$/, '') : text);

/** The values that the service did not generate, because they come from the input, stub responses or seed rows. */
export class KnownValues {
  readonly messages: readonly InputMessage[];
  private readonly routes: ReadonlySet<string>;
  private readonly input = new Set<string>();
  private readonly inputByName = new Set<string>();
  private readonly answers = new Set<string | null>();
  private readonly seedValues = new Set<string>();
  private readonly instants = new Set<number>();
  private readonly offsetsInMinute = new Set([0]);

  constructor(input: readonly Input[], answers: readonly string[], seed: Seed, now: number) {
    this.messages = parseInputs(input);
    this.routes = new Set(
      input.flatMap((item) => {
        if (item.kind === 'run') return [];
        return item.kind === 'send' ? item.topic : item.path;
      }),
    );
    const leaves = this.messages.flatMap(({ content, envelope }) => [...content, ...envelope]);
    const responseLeaves = answers.flatMap((answer) => flattenText('', answer));
    for (const { text } of responseLeaves) this.answers.add(text);
    for (const { name, text } of [...leaves, ...responseLeaves]) {
      if (text === null) continue;
      this.inputByName.add(`${splitName(name).join('')} ${trimFractionZeros(text)}`);
      this.input.add(trimFractionZeros(text));
      for (const word of text.split(/[\s/?&=]+/)) this.input.add(word);
      for (const token of scanTokens(text)) {
        if (token.kind === 'id') this.input.add(token.id);
        let instant: number | null = null;
        if (token.kind === 'time') instant = token.instant;
        else if (token.kind === 'digits') instant = parseEpoch(token.text);
        if (instant !== null && !Number.isNaN(instant)) this.instants.add(instant);
      }
    }
    for (let copy = Math.max(0, ...input.map(repeatCount)); copy > 0; copy--) this.input.add(counterUuid(copy));
    for (const table of seed.tables.values()) {
      for (const text of new Set(table.rows.flat())) {
        if (text === null || text.length < MIN_SEED_VALUE_LENGTH) continue;
        this.seedValues.add(text);
        for (const token of scanTokens(text)) {
          if (token.kind === 'id') this.seedValues.add(token.id);
          // Skip recent times: they come from `now()` in a seed row, and two runs may share one by chance.
          if (token.kind === 'time' && Math.abs(token.instant - now) > DAY) this.instants.add(token.instant);
        }
      }
    }
    for (const instant of this.instants) this.offsetsInMinute.add(instant % MINUTE);
  }

  has(text: string): boolean {
    return this.isInput(text) || this.seedValues.has(text);
  }

  isInput(text: string): boolean {
    return this.input.has(trimFractionZeros(text));
  }

  /** Whether the text is the topic or path of an input. A path may be prefixed with its HTTP method. */
  isRoute(text: string | null): boolean {
    return text !== null && this.routes.has(text.replace(/^[A-Z]+ (?=\/)/, ''));
  }

  /** Whether the value occurs in a stub response. `isInput` is also true for such a value. */
  isStubResponse(text: string): boolean {
    return this.answers.has(text);
  }

  /** Whether the input has the value in a field with this name, in any naming style. */
  isInputAs(name: string, text: string): boolean {
    return this.inputByName.has(`${splitName(name).join('')} ${trimFractionZeros(text)}`);
  }

  /** Whether the value comes from the input. For a trivial value such as 0 or 1, the field name must match too. */
  isFromInput({ name, text }: Leaf): boolean {
    return text !== null && (isTrivialValue(text) ? this.isInputAs(name, text) : this.isInput(text));
  }

  /** Whether the time is a whole number of minutes away from a known time or from midnight. */
  isMinuteAligned(instant: number): boolean {
    return this.offsetsInMinute.has(instant % MINUTE);
  }

  hasInstant(instant: number): boolean {
    return this.instants.has(instant);
  }
}
