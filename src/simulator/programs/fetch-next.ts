import type { ConsumedRecord, Ports } from './ports.ts';

/**
 * Returns the next record, or null if there is none. A failed poll usually ends the process; see `endsPollLoop`. The
 * program only gets the error of a missing position, and then idles until a step seeks.
 */
export function fetchNext({ consumer }: Pick<Ports, 'consumer'>): Promise<ConsumedRecord | null> {
  return consumer.fetch().catch(() => null);
}
