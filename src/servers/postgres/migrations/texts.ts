import type { LocalText } from '../../../common/model/text.ts';

export const migrationProblems = {
  unsupported: (tool: string, directive: string): LocalText => ({
    en: `inbox-sim does not support "${directive}" of ${tool}; run the migrations with ${tool}, and use the output of "pg_dump --schema-only"`,
    ru: `inbox-sim не поддерживает «${directive}» из ${tool}; накатите миграции через ${tool} и возьмите вывод "pg_dump --schema-only"`,
  }),
  notSql: (tool: string | undefined): LocalText => ({
    en: `this is a migration${tool ? ` of ${tool}` : ''} that inbox-sim cannot run, so the schema would be incomplete; run the migrations, and use the output of "pg_dump --schema-only", or list the SQL files one by one. In a service file, run ${tool ?? 'the migration tool'} as a command in "setup"`,
    ru: `эту миграцию${tool ? ` ${tool}` : ''} inbox-sim выполнить не может, и схема вышла бы неполной; накатите миграции и возьмите вывод "pg_dump --schema-only" или перечислите файлы SQL по одному. В файле сервиса запустите ${tool ?? 'инструмент миграций'} командой в "setup"`,
  }),
  notInFolder: (tool: string, file: string): LocalText => ({
    en: `the journal of ${tool} lists ${file}, which is not in the folder`,
    ru: `в журнале ${tool} есть ${file}, а в папке этого файла нет`,
  }),
  unreadableJournal: (tool: string): LocalText => ({
    en: `this journal of ${tool} is not JSON with a list "entries"; look for an unresolved merge conflict`,
    ru: `этот журнал ${tool} — не JSON со списком "entries"; проверьте, не остался ли в нём конфликт слияния`,
  }),
  flywayPlaceholder: (placeholder: string, settingsFile: string): LocalText => ({
    en: `inbox-sim has no value for the Flyway placeholder "${placeholder}"; run the migrations with Flyway, and use the output of "pg_dump --schema-only". If this is plain text, add the line "placeholderReplacement=false" to ${settingsFile}`,
    ru: `у inbox-sim нет значения для плейсхолдера Flyway «${placeholder}»; накатите миграции через Flyway и возьмите вывод "pg_dump --schema-only". Если это обычный текст, добавьте строку «placeholderReplacement=false» в ${settingsFile}`,
  }),
  sameVersion: (tool: string, other: string): LocalText => ({
    en: `${other} has the same version, which ${tool} does not allow`,
    ru: `у ${other} та же версия, а ${tool} этого не допускает`,
  }),
  missing: (tool: string, directive: string): LocalText => ({
    en: `${tool} needs the line "${directive}" here`,
    ru: `${tool} требует здесь строку «${directive}»`,
  }),
  misplaced: (tool: string, directive: string): LocalText => ({
    en: `${tool} does not allow "${directive}" here`,
    ru: `${tool} не допускает здесь «${directive}»`,
  }),
  noSemicolon: (tool: string): LocalText => ({
    en: `${tool} needs a semicolon at the end of this statement`,
    ru: `${tool} требует точку с запятой в конце этого запроса`,
  }),
  splitInQuotes: (tool: string, prefix: string): LocalText => ({
    en: `${tool} ends the statement at this semicolon, inside a quote or a comment; put the statement between "${prefix} StatementBegin" and "${prefix} StatementEnd"`,
    ru: `${tool} заканчивает запрос на этой точке с запятой, внутри кавычек или комментария; поместите запрос между «${prefix} StatementBegin» и «${prefix} StatementEnd»`,
  }),
  foreignDownSection: (tool: string, marker: string): LocalText => ({
    en: `"${marker}" starts a down section, but these are migrations of ${tool}, which would run it; remove the section`,
    ru: `с «${marker}» начинается откат, но это миграции ${tool}, и он бы выполнился; уберите эту секцию`,
  }),
  circularDependency: {
    en: 'its "depends" comments form a cycle',
    ru: 'его комментарии "depends" образуют цикл',
  },
};
