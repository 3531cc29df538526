import { expect, test } from 'vitest';
import { applyEdit, edits } from '../interop/clients/edits.js';
import { readText } from './docs/pages.js';

test.each(edits)('the edit for $mistake still fits the $language example', (edit) => {
  expect(applyEdit(readText(`examples/${edit.language}/${edit.file}`), edit)).toContain(edit.to);
});
