// Imports the files that `--module` names.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { LocalText } from '../../common/model/text.ts';
import { escapeControlChars } from '../../common/text/visible.ts';
import type { Programs } from '../program-types.ts';
import { divertLogs } from '../sandbox/log-patches.ts';
import { patchBuiltInModules, patchGlobals } from '../sandbox/turn.ts';

type ToError = (problem: LocalText) => Error;

const typeScriptFile = /\.[cm]?tsx?$/;
const typeScriptErrors = /UNKNOWN_FILE_EXTENSION|TYPESCRIPT|TYPE_STRIPPING/;

export async function importPrograms(paths: readonly string[], toError: ToError): Promise<Programs> {
  process.setSourceMapsEnabled(true);
  const reverts = [patchBuiltInModules(), patchGlobals(), divertLogs()];
  const entries: [string, unknown][] = [];
  try {
    for (const path of paths) {
      const { default: defaultExport, ...namedExports } = await importFile(path, toError);
      // Node does not detect every export of a CommonJS module.
      entries.push(...Object.entries({ ...Object(defaultExport), ...namedExports }));
    }
  } finally {
    for (const revert of reverts.reverse()) revert();
  }
  return Object.fromEntries(entries.filter(([, value]) => typeof value === 'function')) as Programs;
}

async function importFile(path: string, toError: ToError): Promise<Record<string, unknown>> {
  const name = escapeControlChars(path);
  if (!existsSync(path)) throw toError({ en: `there is no file ${name}`, ru: `файла ${name} нет` });
  try {
    return await import(pathToFileURL(resolve(path)).href);
  } catch (error) {
    const { code = '' } = Object(error) as { readonly code?: string };
    if (!typeScriptFile.test(path) || !typeScriptErrors.test(code))
      throw toError({
        en: `cannot import ${name}:\n  ${error}`,
        ru: `не удалось импортировать ${name}:\n  ${error}`,
      });
    const loader = 'NODE_OPTIONS="--import tsx"';
    throw toError({
      en: `Node cannot import the TypeScript in ${name}. It supports only erasable syntax, outside node_modules. Compile it and pass the .js file, or install tsx and set ${loader}.`,
      ru: `Node не может импортировать TypeScript из ${name}. Он поддерживает только код вне node_modules, из которого достаточно стереть типы. Скомпилируйте его и передайте файл .js или установите tsx и задайте ${loader}.`,
    });
  }
}
