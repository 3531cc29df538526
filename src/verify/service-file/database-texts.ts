import type { Expected } from '../../common/model/expected.js';
import type { LocalText } from '../../common/model/text.js';
import { serviceLimits } from './limits.js';

const expect = (en: string, ru: string): Expected => ({ is: 'described', text: { en, ru } });

/** Error message fragments that follow the word "expected". */
export const databaseProblems = {
  name: expect(
    'a database name: up to 63 Latin letters, digits, "_" and "-"',
    'имя базы: до 63 латинских букв, цифр, "_" и "-"',
  ),
  count: expect(
    `1 to ${serviceLimits.databases} databases by name, such as {shop: {setup: [./migrations]}}`,
    `от 1 до ${serviceLimits.databases} баз с именами, например {shop: {setup: [./migrations]}}`,
  ),
  reserved: expect(
    'another name: "database: none" means that a process has no database',
    'другое имя: "database: none" означает, что у процесса нет базы',
  ),
  ownSetup: (name: string) =>
    expect(
      `"setup" inside each database instead of next to "databases", as in {${name}: {setup: [...]}}`,
      `"setup" внутри базы, а не рядом с "databases", например {${name}: {setup: [...]}}`,
    ),
  noPostgres: expect(
    'either "databases" or "postgres: none"; remove one of the two',
    'либо "databases", либо "postgres: none"; уберите одно из двух',
  ),
  undeclared: (name: string) =>
    expect(
      `a name from "databases", but the file has no such key; add "databases: {${name}: {}}", or remove "database"`,
      `база из ключа "databases", а его в файле нет; добавьте "databases: {${name}: {}}" или уберите "database"`,
    ),
  whose: (names: readonly string[]) =>
    expect(
      `the key "database" in this process, because there are several databases: ${names.join(', ')}; write "database: none" if it uses none`,
      `ключ "database" у этого процесса, потому что баз несколько: ${names.join(', ')}; если база ему не нужна, напишите "database: none"`,
    ),
};

/** Why a template cannot be filled in. */
export const databaseTemplateProblems = {
  noDatabases: (part: string): LocalText => ({
    en: `the file has no "databases"; for its only database, write \${postgres.${part}}`,
    ru: `в файле нет "databases"; для единственной базы напишите \${postgres.${part}}`,
  }),
  whose: (name: string, part: string): LocalText => ({
    en: `no database is selected here; specify one, as in \${databases.${name}.${part}}`,
    ru: `здесь база не выбрана; укажите её, например \${databases.${name}.${part}}`,
  }),
};
