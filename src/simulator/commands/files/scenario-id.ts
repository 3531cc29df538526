import { parseYaml } from '../../../common/yaml/syntax.ts';
import { childOf, textOf } from '../../scenario/expand/nodes.ts';

/** `id: name`, with optional quotes and a comment. */
const idLinePattern = /^id: +["']?([a-z0-9-]+)["']?(?: +#.*| *)$/m;

/** Extracts the `id` from normalized YAML, even if the scenario is invalid. */
export function scenarioIdIn(text: string): string | null {
  const [, idOnOneLine] = idLinePattern.exec(text) ?? [];
  if (idOnOneLine !== undefined) return idOnOneLine;
  const root = parseYaml(text).document?.contents;
  return (root && textOf(childOf(root, 'id'))) || null;
}
