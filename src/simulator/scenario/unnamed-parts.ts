import { isScalar, type Node, Pair, Scalar, YAMLMap } from 'yaml';
import { pairsOf, type Reader, spanOf } from '../../common/yaml/reader.ts';
import type { ChallengePart } from './challenge.ts';

const needsName = (key: string, names: string) => ({
  en: `"${key}" has several editable parts in this challenge; put each text under its name: ${names}`,
  ru: `в этой задаче в "${key}" можно менять несколько частей; запишите каждую под её именем: ${names}`,
});

const notEditable = (key: string) => ({
  en: `"${key}" is not editable in this challenge; remove it`,
  ru: `"${key}" в этой задаче менять нельзя; уберите этот ключ`,
});

/**
 * Rewrites `code: TEXT` in a solution file to `code: { NAME: TEXT }`, and likewise `schema`. The name gets the position
 * of the outer key. Reports an error unless exactly one editable part fits.
 */
export function expandUnnamedParts(root: Node, parts: readonly ChallengePart[], reader: Reader): void {
  for (const pair of pairsOf(root)) {
    if (!isScalar(pair.value) || pair.value.value === null) continue;
    const key = String(pair.key);
    const names = parts.filter(({ kind, solution }) => kind === key && solution !== null).map((part) => part.of);
    if (names.length > 1) reader.report('wrong-challenge', spanOf(pair.key), { why: needsName(key, names.join(', ')) });
    if (names.length === 0 && (key === 'schema' || key === 'code'))
      reader.report('wrong-challenge', spanOf(pair.key), { why: notEditable(key) });
    if (names.length !== 1) continue;
    const name = new Scalar(names[0]);
    name.range = pair.key.range ?? null;
    const namedText = new YAMLMap();
    namedText.add(new Pair(name, pair.value));
    pair.value = namedText;
  }
}
