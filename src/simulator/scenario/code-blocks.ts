import { isMap, isScalar, visit } from 'yaml';
import { type Located, spanOf } from '../../common/yaml/reader.ts';
import { parseUnexpanded } from '../../common/yaml/syntax.ts';

export interface CodeBlock extends Located<string> {
  readonly process: string;
  readonly program: unknown;
  readonly topics: readonly string[];
  /** The schema that a solution gives a database, if any. */
  schemaOf(database: string): unknown;
}

/** Finds the code of the processes, of the branches and of a challenge's solutions, even in an invalid scenario. */
export function listCodeBlocks(text: string): CodeBlock[] {
  const document = text.includes('code') ? parseUnexpanded(text).document : null;
  if (!document) return [];
  const blocks: CodeBlock[] = [];
  const declaredTopics = document.get('topics');
  const topics = isMap(declaredTopics) ? declaredTopics.items.map(({ key }) => String(key)) : [];
  const add = (process: string, code: unknown, schemas?: unknown) => {
    if (!isScalar(code) || typeof code.value !== 'string') return;
    const program = document.getIn(['processes', process, 'program']);
    const schemaOf = (database: string) => (isMap(schemas) ? schemas.get(database) : undefined);
    blocks.push({ value: code.value, span: spanOf(code), process, program, topics, schemaOf });
  };
  visit(document, {
    Pair: (_, { key, value }) => {
      // The first holds code that is wrong on purpose, and the second holds data.
      if (String(key) === 'must-lose' || String(key) === 'steps') return visit.SKIP;
      if (!isMap(value)) return undefined;
      const code: unknown = value.get('code', true);
      if (!isMap(code)) add(String(key), code);
      else for (const pair of code.items) add(String(pair.key), pair.value, value.get('schema'));
      return undefined;
    },
  });
  return blocks;
}
