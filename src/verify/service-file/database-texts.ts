import { expectedText } from '../../common/model/expected.ts';
import type { LocalText } from '../../common/model/text.ts';
import { serviceLimits } from './limits.ts';

/** Error message fragments that follow the word "expected". */
export const databaseProblems = {
  name: expectedText({
    en: 'a database name: up to 63 Latin letters, digits, "_" and "-"',
    ru: 'имя базы: до 63 латинских букв, цифр, "_" и "-"',
  }),
  count: expectedText({
    en: `1 to ${serviceLimits.databases} databases by name, such as {shop: {setup: [./migrations]}}`,
    ru: `от 1 до ${serviceLimits.databases} баз с именами, например {shop: {setup: [./migrations]}}`,
  }),
  reserved: expectedText({
    en: 'another name: "database: none" means that a process has no database',
    ru: 'другое имя: "database: none" означает, что у процесса нет базы',
  }),
  ownSetup: (name: string) =>
    expectedText({
      en: `"setup" inside each database instead of next to "databases", as in {${name}: {setup: [...]}}`,
      ru: `"setup" внутри базы, а не рядом с "databases", например {${name}: {setup: [...]}}`,
    }),
  noPostgres: expectedText({
    en: 'either "databases" or "postgres: none"; remove one of the two',
    ru: 'либо "databases", либо "postgres: none"; уберите одно из двух',
  }),
  undeclared: (name: string) =>
    expectedText({
      en: `a name from "databases", but the file has no such key; add "databases: {${name}: {}}", or remove "database"`,
      ru: `база из ключа "databases", а его в файле нет; добавьте "databases: {${name}: {}}" или уберите "database"`,
    }),
  unspecifiedDatabase: (names: readonly string[]) =>
    expectedText({
      en: `the key "database" in this process, because there are several databases: ${names.join(', ')}; write "database: none" if it uses none`,
      ru: `ключ "database" у этого процесса, потому что баз несколько: ${names.join(', ')}; если база ему не нужна, напишите "database: none"`,
    }),
};

/** Why a template cannot be filled in. */
export const databaseTemplateProblems = {
  noDatabases: (part: string): LocalText => ({
    en: `the file has no "databases"; for its only database, write \${postgres.${part}}`,
    ru: `в файле нет "databases"; для единственной базы напишите \${postgres.${part}}`,
  }),
  unspecifiedDatabase: (name: string, part: string): LocalText => ({
    en: `no database is selected here; specify one, as in \${databases.${name}.${part}}`,
    ru: `здесь база не выбрана; укажите её, например \${databases.${name}.${part}}`,
  }),
};
