import { isMap, isScalar, isSeq, type Node } from 'yaml';
import { parseDuration } from '../../common/base/time.ts';
import { parseJson } from '../../common/model/json.ts';
import {
  isRestOfText,
  type Located,
  pairsOf,
  type Reader,
  sourceOf,
  spanOf,
  valueNode,
} from '../../common/yaml/reader.ts';
import { duration, type Rule, sqlValue, text } from '../../common/yaml/rules.ts';
import { parseTemplate, type Reference, referencesOf, referenceText } from '../../common/yaml/template.ts';
import { counterNames } from './counter.ts';
import { serviceLimits } from './limits.ts';
import { dependsOnCall } from './template.ts';
import { expected, templateProblems } from './texts.ts';

/** The source text of a scalar, which may be empty. */
export const anyText: Rule<Located<string>> = {
  expects: text.expects,
  schema: sqlValue.schema,
  read: (node, reader) =>
    isScalar(node) ? { value: sourceOf(node), span: spanOf(node) } : reader.wrongType(node, text.expects),
};

type Text = Rule<Located<string>>;
type TextOrNull = Rule<Located<string | null>>;

/** Returns the rules for values whose templates start with `root`, or vary with each input or call. They stay unfilled. */
export function dataRules(root: 'saved' | 'stubs') {
  const isAllowed = ({ name, path }: Reference) => {
    const fullName = [name, ...path].join('.');
    return name === root || (root === 'saved' ? counterNames.includes(fullName) : dependsOnCall(fullName));
  };
  const data: Text = {
    ...anyText,
    read: (node, reader) => {
      const located = anyText.read(node, reader);
      if (!located) return undefined;
      const parsed = parseTemplate(located.value);
      const forbidden =
        parsed.kind === 'wrong' ? [] : referencesOf(parsed.template).filter((reference) => !isAllowed(reference));
      const found = parsed.kind === 'wrong' ? parsed.text : forbidden.map(referenceText)[0];
      if (found === undefined) return located;
      return reader.report('wrong-template', located.span, { found, why: templateProblems.inData[root] });
    },
  };
  /** A record's key or header; YAML's null stays null. */
  const dataOrNull: TextOrNull = {
    expects: sqlValue.expects,
    schema: sqlValue.schema,
    read: (node, reader) =>
      isScalar(node) && node.value === null ? { value: null, span: spanOf(node) } : data.read(node, reader),
  };
  const asJson = (node: Node, reader: Reader) => ({ value: toJson(node, reader, data), span: spanOf(node) });
  /** A record's value: a mapping or a list becomes JSON, text stays as it is, and null is a tombstone. */
  const payload: Rule<Located<string | null> & { readonly isJson?: true }> = {
    expects: 'payload',
    schema: { type: ['object', 'array', 'string', 'number', 'boolean', 'null'] },
    read: (node, reader) =>
      isScalar(node) ? dataOrNull.read(node, reader) : { ...asJson(node, reader), isJson: true },
  };
  /** A mapping or a list as JSON, or a string that is JSON already. */
  const json: Text = {
    expects: expected.json,
    schema: payload.schema,
    read: (node, reader) => {
      if (!isScalar(node)) return asJson(node, reader);
      const located = data.read(node, reader);
      return located && parseJson(located.value) === undefined ? reader.wrongType(node, expected.json) : located;
    },
  };
  return { data, dataOrNull, payload, json };
}

const jsonLiteral = /^(?:true|false|-?(?:0|[1-9]\d*)(?:\.\d+)?(?:[eE][+-]?\d+)?)$/;

/**
 * Converts a YAML node to JSON without losing numeric precision. A number that is invalid in JSON, such as 0900,
 * becomes a string.
 */
function toJson(node: Node, reader: Reader, data: Text): string {
  if (isSeq(node)) return `[${node.items.map((item) => toJson(item as Node, reader, data)).join(',')}]`;
  if (isMap(node)) {
    const members = pairsOf(node).map((pair) => {
      const key = data.read(pair.key, reader);
      if (key && isRestOfText(pair, node)) reader.report('unquoted-text', key.span, { rest: key.value });
      return `${JSON.stringify(key?.value ?? '')}:${toJson(valueNode(pair), reader, data)}`;
    });
    return `{${members.join(',')}}`;
  }
  if (isScalar(node) && node.type === 'PLAIN' && jsonLiteral.test(sourceOf(node))) return sourceOf(node);
  return isScalar(node) && node.value === null ? 'null' : JSON.stringify(data.read(node, reader)?.value ?? null);
}

/**
 * Parses `recovery-timeout` or `start-timeout` into milliseconds. Returns null if it is not a duration within the
 * limit.
 */
export function parseTimeoutValue(source: string): number | null {
  const milliseconds = parseDuration(source);
  return milliseconds && milliseconds <= serviceLimits.waitMilliseconds ? milliseconds : null;
}

export const timeoutRule: Rule<number> = {
  expects: expected.wait,
  schema: duration.schema,
  read: (node, reader) => {
    const milliseconds = isScalar(node) ? parseTimeoutValue(sourceOf(node)) : null;
    return milliseconds ?? reader.wrongType(node, expected.wait);
  },
};
