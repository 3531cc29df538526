// A sentence in a challenge's `losses` is dropped if one of its placeholders has no value.

import type { Diagnostic } from '../../common/model/diagnostic.ts';
import { getJsonField, parseJson } from '../../common/model/json.ts';
import { findSourceRange } from '../../common/yaml/rewrite.ts';
import { requestTexts } from '../programs/request.ts';
import { lossPlaceholder } from '../scenario/challenge.ts';
import type { Scenario } from '../scenario/scenario.ts';
import { withPlaceholders } from '../scenario/warnings/written-ids.ts';

/** Warns of each placeholder that no record and no request can fill in. `text` is the scenario's source. */
export function diagnoseLosses(text: string, scenario: Scenario): Diagnostic[] {
  const { challenge } = scenario;
  if (challenge?.kind !== 'fix') return [];
  const inputs = listInputs(scenario);
  // A poller makes its records from rows, so a field may be any column that its code or its tables name.
  const sendsRows = scenario.processes.some(({ program }) => program === 'poller');
  const sql = sendsRows ? challenge.parts.map(({ start, solution }) => `${start} ${solution ?? ''}`).join(' ') : '';
  const words = sql.toLowerCase().split(/\W+/);
  const isField = (name: string) =>
    (name !== '' && words.includes(name)) || inputs.some((input) => getJsonField(input, name) !== undefined);
  const fields = [...new Set(inputs.flatMap((input) => Object.keys(Object(input))))].join(', ');
  return challenge.losses.flatMap(({ invariant, kind, text: sentence }) => {
    const names = `${sentence.en} ${sentence.ru}`.split(lossPlaceholder).filter((_, index) => index % 2 === 1);
    const unknown = [...new Set(names)].filter(
      (name) => !isField(name) && !(name === 'times' && kind === 'duplicated'),
    );
    return unknown.map((name): Diagnostic => {
      const span = locatePlaceholder(text, ['challenge', 'losses', invariant, kind], name);
      return { code: 'unknown-placeholder', span, args: { name, fields } };
    });
  });
}

function listInputs({ branches, events, topics, challenge }: Scenario): unknown[] {
  const steps = branches.flatMap((branch) => branch.steps);
  const records = [
    ...events,
    ...topics.flatMap((topic) => topic.records ?? []),
    ...steps.flatMap((step) => ('record' in step ? withPlaceholders(step.record, '') : [])),
  ];
  const requests = steps.flatMap((step) => (step.action === 'run' && step.request ? [requestTexts(step.request)] : []));
  const kinds = (challenge?.kind === 'fix' && challenge.inputs?.kinds) || [];
  const declaredNames = kinds.flatMap(({ ids, fields }) => [...ids, ...fields.map(({ name }) => name)]);
  return [
    ...records.map(({ value }) => parseJson(value)),
    ...requests,
    ...declaredNames.map((name) => ({ [name]: '' })),
  ];
}

function locatePlaceholder(text: string, path: readonly string[], name: string): Diagnostic['span'] {
  const [start, end] = findSourceRange(text, path);
  const span = { start, end };
  const matches = text.slice(span.start, span.end).matchAll(new RegExp(lossPlaceholder, 'g'));
  const match = [...matches].find(([, found]) => found === name);
  return match ? { start: span.start + match.index, end: span.start + match.index + match[0].length } : span;
}
