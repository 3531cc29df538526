import { relative } from 'node:path';
import { currentLanguage } from '../../common/messages/language.ts';
import { UsageError } from '../../common/model/errors.ts';
import type { FailedSchedule, ReplayableError } from '../../common/model/program-module.ts';
import type { LocalText } from '../../common/model/text.ts';
import { escapeMultiline } from '../../common/text/visible.ts';

/** A file of the service cannot be found or compiled. `loadEntry` throws it, and so may a later run. */
export class EntryLoadError extends UsageError implements ReplayableError {
  readonly text: LocalText;
  schedule: FailedSchedule | null = null;

  constructor(text: LocalText) {
    super(escapeMultiline(text[currentLanguage()]));
    this.text = text;
  }
}

/** A service may catch this error, as it does for an optional dependency, so it has Node's message and code. */
export class MissingModule extends Error {
  readonly specifier: string;
  readonly parent: string;
  readonly code: string;

  constructor(specifier: string, parent: string, code: string) {
    super(`Cannot find module '${specifier}'`);
    this.specifier = specifier;
    this.parent = parent;
    this.code = code;
  }
}

function describe(place: string, { en, ru }: LocalText): LocalText {
  const name = relative('.', place).replaceAll('\\', '/') || '.';
  return { en: `${name}: ${en}`, ru: `${name}: ${ru}` };
}

const createError = (place: string, text: LocalText) => new EntryLoadError(describe(place, text));

const upgradeAdvice: LocalText = {
  en: 'Upgrade it:\n  npm install --save-dev esbuild@latest',
  ru: 'Обновите его:\n  npm install --save-dev esbuild@latest',
};

export const loadErrors = {
  missing: ({ specifier, parent }: MissingModule) =>
    createError(parent, {
      en: `cannot find "${specifier}". Install the service's dependencies, and build any generated files.`,
      ru: `не удалось найти "${specifier}". Установите зависимости сервиса и соберите генерируемые файлы.`,
    }),
  unreadable: (file: string, details: string) =>
    createError(file, { en: `cannot read the file:\n  ${details}`, ru: `не удалось прочитать файл:\n  ${details}` }),
  syntax: (file: string, line: number | string | undefined, details: string) =>
    createError(line ? `${file}:${line}` : file, {
      en: `syntax error:\n  ${details}`,
      ru: `синтаксическая ошибка:\n  ${details}`,
    }),
  syntaxInOldCompiler: (file: string, line: number | undefined, details: string, version: string) =>
    createError(line ? `${file}:${line}` : file, {
      en: `syntax error:\n  ${details}\nIf the code is valid, esbuild ${version} is too old for it. ${upgradeAdvice.en}`,
      ru: `синтаксическая ошибка:\n  ${details}\nЕсли код верный, esbuild ${version} для него слишком старый. ${upgradeAdvice.ru}`,
    }),
  noCompiler: (file: string) =>
    createError(file, {
      en: 'TypeScript and ES modules need esbuild. Install it in your project:\n  npm install --save-dev esbuild',
      ru: 'для TypeScript и ES-модулей нужен esbuild. Установите его в свой проект:\n  npm install --save-dev esbuild',
    }),
  oldCompiler: (file: string, version: string, minVersion: string) =>
    createError(file, {
      en: `needs esbuild ${minVersion} or later, but ${version} is installed. ${upgradeAdvice.en}`,
      ru: `нужен esbuild ${minVersion} или новее, а установлен ${version}. ${upgradeAdvice.ru}`,
    }),
  brokenCompiler: (file: string, details: string) =>
    createError(file, {
      en: `needs esbuild, which is installed but does not start:\n  ${details}\nUsually its binary for this platform is missing, because node_modules or the lockfile comes from another system. Install it again on this machine:\n  npm uninstall esbuild\n  npm install --save-dev --include=optional esbuild`,
      ru: `нужен esbuild; он установлен, но не запускается:\n  ${details}\nОбычно не хватает бинарника для этой платформы: node_modules или lock-файл созданы на другой системе. Переустановите его на этой машине:\n  npm uninstall esbuild\n  npm install --save-dev --include=optional esbuild`,
    }),
  decoratorMetadata: (file: string) =>
    createError(file, {
      en: 'its decorators need "emitDecoratorMetadata", which esbuild does not support. Build the service, and use the compiled main file, such as dist/main.js. With "sourceMap" on, reports still point at the TypeScript.',
      ru: 'его декораторам нужен "emitDecoratorMetadata", а esbuild этого не умеет. Соберите сервис и укажите скомпилированный главный файл, например dist/main.js. Если включён "sourceMap", отчёты будут ссылаться на TypeScript.',
    }),
};
