import type { ScalarTag, Tags } from 'yaml';

/** A `customTags` option that writes a parsed number as its author did. The library would round a bigint. */
export function keepNumberText(tags: Tags): Tags {
  return tags.map((tag) => {
    if (typeof tag === 'string' || tag.collection || !tag.stringify) return tag;
    const stringifyValue = tag.stringify;
    const stringify: ScalarTag['stringify'] = (node, ...rest) =>
      node.source && Number(node.source) === node.value ? node.source : stringifyValue(node, ...rest);
    return { ...tag, stringify };
  });
}
