import type { Language } from '../../common/model/text.ts';
import type { PostgresEngine } from '../../servers/engine.ts';

/** The context passed to every playground method. */
export interface PlaygroundContext<Progress = never> {
  /** The language of error messages. */
  readonly lang: Language;
  /** Asks the method to return early. */
  readonly signal: AbortSignal;
  /** Resolves when PostgreSQL has started and no other call uses it. */
  engine(options?: { readonly withoutScenarioTimeout: true }): Promise<PostgresEngine>;
  onProgress(progress: Progress): void;
}
