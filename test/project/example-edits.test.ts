import { expect, test } from 'vitest';
import { EXAMPLES } from '../../src/cli/new/templates/template.ts';
import { type BrokenRule, brokenRules } from '../support/examples/broken-rules.ts';
import { applyEdit, edits } from '../support/examples/edits.ts';
import { readSolution } from '../support/examples/project.ts';
import { readText } from '../support/pages.ts';

test.each(edits)('the edit for $mistake still fits the $language example', (edit) => {
  expect(applyEdit(readText(`examples/${edit.language}/${edit.file}`), edit)).toContain(edit.to);
});

test.each(EXAMPLES)('the edits that break a homework rule still fit the %s example', (language) => {
  for (const rule of Object.keys(brokenRules) as BrokenRule[])
    expect(readSolution(language, rule)).toContain(brokenRules[rule][language][1]);
});
