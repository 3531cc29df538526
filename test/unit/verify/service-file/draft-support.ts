import { join, relative } from 'node:path';
import { expect } from 'vitest';
import { parse, stringify } from 'yaml';
import type { Language } from '../../../../src/common/model/text.ts';
import { createFileReader } from '../../../../src/simulator/load/scenario-files.ts';
import { draftService } from '../../../../src/verify/service-file/draft/draft.ts';
import { loadService } from '../../../../src/verify/service-file/load.ts';
import { fillTemplate } from '../../../../src/verify/service-file/template.ts';
import { inFolder } from '../../../support/cli.ts';
import { toForwardSlashes } from '../../../support/paths.ts';
import { writeFiles } from '../../../support/write-files.ts';

type Texts = Record<string, string>;

export function draftIn(root: string, files: Texts, shell: Texts, lang: Language = 'en') {
  writeFiles(root, { Dockerfile: 'FROM node\nCMD ["node", "main.js"]\n', ...files });
  const relativePath = (path: string) => (path === root ? '.' : `./${toForwardSlashes(relative(root, path))}`);
  return draftService(
    join(root, 'compose.yaml'),
    { readFile: createFileReader((name) => name), shell, relativePath },
    lang,
  );
}

export function loadIn(root: string, text: string, shell: Texts) {
  return loadService('service.yaml', text, {
    readFile: createFileReader((name) => join(root, name)),
    readBytes: () => ({ problem: 'missing' }),
    absolutePath: (name) => join(root, name),
    hasVariable: (name) => name in shell,
    getVariable: (name) => shell[name],
  });
}

/** Drafts from `compose.yaml` among `files`, and checks that only the marks keep the draft from loading. */
export function draft(compose: string, files: Texts = {}, shell: Texts = {}) {
  return inFolder(async (root) => {
    const { text, marks } = draftIn(root, { 'compose.yaml': compose, ...files }, shell);
    const loaded = loadIn(root, text, shell);
    const diagnostics = loaded.kind === 'diagnostics' ? loaded.diagnostics : [];
    expect(
      diagnostics.map(({ args }) => args),
      text,
    ).toEqual(marks.map((mark) => ({ text: mark })));
    return parse(text);
  });
}

/** Returns the variables that the first process of the finished draft gets. */
export function draftAndResolve(compose: string, files: Texts = {}, shell: Texts = {}) {
  return inFolder(async (root) => {
    const { text } = draftIn(root, { 'compose.yaml': compose, ...files }, shell);
    const loaded = loadIn(root, stringify({ ...parse(text), todo: [], input: [{ run: 'exit' }] }), shell);
    if (loaded.kind !== 'service') throw new Error(JSON.stringify(loaded));
    const { processes, envFileValues } = loaded.service;
    const lookup = (name: string) => envFileValues?.get(name) ?? shell[name.replace('env.', '')];
    return Object.fromEntries(
      Object.entries(processes[0]!.env).map(([name, value]) => [name, fillTemplate(value, lookup)]),
    );
  });
}
