import { limits } from '../../../common/base/limits.ts';
import type { Span } from '../../../common/model/diagnostic.ts';
import type { Reader } from '../../../common/yaml/reader.ts';

/** Reports only the partitions that exceed the limit. */
export function checkTotalPartitions(
  before: number,
  added: { readonly value: number; readonly span: Span },
  reader: Reader,
): void {
  const { totalPartitions: count } = limits;
  if (before <= count && before + added.value > count)
    reader.wrongValue(added.span, { is: 'at-most-partitions', count });
}
