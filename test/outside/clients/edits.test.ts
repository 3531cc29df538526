import { expect, test } from 'vitest';
import { readText } from '../../project/docs/pages.js';
import { applyEdit, edits } from './edits.js';

test.each(edits)('the edit for $mistake still fits the $language example', (edit) => {
  expect(applyEdit(readText(`examples/${edit.language}/${edit.file}`), edit)).toContain(edit.to);
});
