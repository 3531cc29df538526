import type { Instant } from '../../common/base/time.ts';
import type { Language } from '../../common/model/text.ts';
import type { PortEvent, PortRejection } from '../../servers/wire/kafka/port-event.ts';
import { portLimits } from '../../servers/wire/kafka/port-limits.ts';
import { isTlsRejection } from '../../servers/wire/tls/tls-rejection.ts';
import { serve as en, type ServeWording } from '../messages/serve.en.ts';
import { serve as ru } from '../messages/serve.ru.ts';
import { describeBrokerEvent, type LogEntry } from './broker-lines.ts';
import { describeFault } from './fault-lines.ts';
import { MemberNames } from './member-names.ts';
import { type EntryPoint, saslRejectionText, tlsRejectionText } from './security-text.ts';
import type { ServeLine, Tone } from './serve-line.ts';
import { nameText } from './shown-text.ts';

export const serveWordings: Readonly<Record<Language, ServeWording>> = { en, ru };

/** Clients retry forever, so each warning is logged at most once per interval. */
const warningIntervalMilliseconds = 60_000;
const maxTrackedWarnings = 1000;

export interface NarratorOptions {
  readonly lang: Language;
  now(): Instant;
  bugText(error: unknown): string;
}

/** Converts Kafka port events to `serve` log lines. */
export class PortNarrator {
  private readonly options: NarratorOptions;
  readonly words: ServeWording;
  readonly names = new MemberNames();
  /** When each warning was last logged, oldest first. */
  readonly #lastWarnedAt = new Map<string, Instant>();

  constructor(options: NarratorOptions) {
    this.options = options;
    this.words = serveWordings[options.lang];
  }

  /**
   * Must be called for every event. Returns a function that formats the lines lazily, or null if the event is not worth
   * logging.
   */
  describe(event: PortEvent): (() => ServeLine[]) | null {
    const entries = this.#describe(event);
    return entries && (() => this.lines(entries()));
  }

  lines(entries: readonly LogEntry[]): ServeLine[] {
    return entries.map(([sign, text, tone]) => this.line(sign, text, tone));
  }

  line(sign: string, text: string, tone: Tone): ServeLine {
    const time = new Date(this.options.now()).toTimeString().slice(0, 'HH:MM:SS'.length);
    return { stamp: { time, sign }, text, tone };
  }

  #describe(event: PortEvent): (() => LogEntry[]) | null {
    const { words } = this;
    switch (event.kind) {
      case 'broker':
        return describeBrokerEvent(event.event, this.names, words);
      case 'fault':
      case 'released':
        return () => describeFault(event, words, this.options.lang);
      case 'refused': {
        const client = event.clientId === null ? null : nameText(event.clientId);
        const text = words.refused(client, rejectionText(event.rejection, words, 'serve'));
        if ('api' in event.rejection) return this.warn(text, event.rejection.api, Infinity);
        // The details of a malformed request may change between retries.
        return this.warn(text, 'detail' in event.rejection ? `${client} ${event.rejection.reason}` : text);
      }
      case 'cluster-unreachable':
        return this.warn(words.unreachable(event.address, event.detail), event.address);
      case 'bug':
        return this.warn(this.options.bugText(event.error).replaceAll('\n', ' '));
    }
  }

  /** Returns a warning, or null if the same warning was logged recently. */
  warn(text: string, key = text, intervalMilliseconds = warningIntervalMilliseconds): (() => LogEntry[]) | null {
    const now = this.options.now();
    const lastWarnedAt = this.#lastWarnedAt.get(key);
    if (lastWarnedAt !== undefined && now - lastWarnedAt < intervalMilliseconds) return null;
    this.#lastWarnedAt.delete(key);
    this.#lastWarnedAt.set(key, now);
    const [oldest = ''] = this.#lastWarnedAt.keys();
    if (this.#lastWarnedAt.size > maxTrackedWarnings) this.#lastWarnedAt.delete(oldest);
    return () => [['✗', text, 'bad']];
  }
}

export function rejectionText(rejection: PortRejection, words: ServeWording, entryPoint: EntryPoint): string {
  const { rejections } = words;
  if (isTlsRejection(rejection)) return tlsRejectionText(rejection, 'kafka', words, entryPoint);
  switch (rejection.reason) {
    case 'sasl-mechanism':
    case 'sasl-username':
    case 'sasl-password':
    case 'sasl-exchange':
      return saslRejectionText(rejection, words, entryPoint);
    case 'unsupported-request':
      return rejections.unsupported(rejection.api, rejection.version);
    case 'unsupported-api':
      return rejections.unsupportedApi(rejection.api);
    case 'broken-request':
    case 'broken-batch':
      return rejections[rejection.reason](nameText(rejection.detail));
    case 'limit':
      return rejections.limits[rejection.limit](toDisplayUnit(rejection.limit));
    case 'topic-setting':
      return rejections.topicSetting(nameText(rejection.topic), nameText(rejection.setting));
    case 'mixed-protocols':
      return rejections.mixedProtocols(nameText(rejection.group), rejection.protocol);
    case 'foreign':
      return rejections.foreign[rejection.what](nameText(rejection.name));
    default:
      return rejections[rejection.reason];
  }
}

/** Converts bytes to MiB and milliseconds to seconds. */
function toDisplayUnit(limit: keyof typeof portLimits): number {
  if (limit.endsWith('Bytes')) return portLimits[limit] / 1024 / 1024;
  return limit.endsWith('Milliseconds') ? portLimits[limit] / 1000 : portLimits[limit];
}
