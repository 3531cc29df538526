// A vitest project whose handler has a bug: it writes the inbox row outside its transaction.

import type { Language } from '../../../common/model/text.ts';
import { inLanguage } from './template.ts';

export const handlerFile = 'billing.ts';

/** Returns the content of each text file, by its name. `tarball` is the file that inbox-sim is installed from. */
export function moduleTemplate(id: string, tarball: string, language: Language): Record<string, string> {
  return {
    'README.md': language === 'ru' ? russianReadme : englishReadme,
    [handlerFile]: handlerTemplate(language),
    'billing.test.ts': testTemplate,
    'billing.yaml': scenarioTemplate(language),
    'package.json': packageTemplate(id, tarball),
    'tsconfig.json': typeScriptConfig,
    'vitest.config.ts': vitestConfig,
    '.gitignore': 'node_modules/\n',
  };
}

/** A text search for the imports of this file must not find those of the project that it generates. */
function importLine(names: string, source: string): string {
  return `import ${names} from '${source}';`;
}

function handlerTemplate(language: Language): string {
  const t = inLanguage(language);
  return `\
${importLine('type { Handler }', 'inbox-sim')}
${importLine('type { Pool }', 'pg')}

interface Order {
  event_id: string;
  customer: string;
  amount: number;
}

// ${t({ en: 'Called at each start of the process. Returns the function that handles each record.', ru: 'Вызывается при каждом старте процесса. Возвращает функцию, которая обрабатывает каждую запись.' })}
export const billing: Handler<Order> = ({ pool }) => {
  return async (record) => {
    await charge(pool, record.value);
    await record.commitOffset();
  };
};

// ${t({ en: 'Must charge for each order exactly once, even if Kafka redelivers it.', ru: 'Должна учесть каждый заказ ровно один раз, даже если Kafka доставит его повторно.' })}
async function charge(pool: Pool, order: Order): Promise<void> {
  const client = await pool.connect();
  try {
    await client.query('BEGIN');
    const inbox = await pool.query('INSERT INTO inbox VALUES ($1) ON CONFLICT DO NOTHING', [order.event_id]);
    if (inbox.rowCount === 1) {
      await client.query('UPDATE bills SET total = total + $1 WHERE customer = $2', [order.amount, order.customer]);
    }
    await client.query('COMMIT');
  } catch (error) {
    await client.query('ROLLBACK');
    throw error;
  } finally {
    client.release();
  }
}
`;
}

const testTemplate = `\
${importLine('{ exploreScenario }', 'inbox-sim')}
${importLine('{ expect, test }', 'vitest')}
${importLine('{ billing }', './billing.js')}

test('each order is charged exactly once', async ({ signal }) => {
  const result = await exploreScenario('./billing.yaml', { programs: { billing }, signal });
  expect(result.verdict, result.text).toBe('held');
});
`;

function scenarioTemplate(language: Language): string {
  const t = inLanguage(language);
  return `\
# yaml-language-server: $schema=./node_modules/inbox-sim/dist/scenario.schema.json
id: billing
databases:
  shop:
    schema: |
      CREATE TABLE inbox (event_id text PRIMARY KEY);
      CREATE TABLE bills (customer text PRIMARY KEY, total int NOT NULL);
      INSERT INTO bills VALUES ('anna', 0);
topics:
  orders:
    partitions: 1
    records:
      - { value: { event_id: e1, customer: anna, amount: 5 } }
      - { value: { event_id: e2, customer: anna, amount: 7 } }
groups:
  billing: { topic: orders, reset: earliest }
processes:
  # ${t({ en: 'This process has no "code": the test supplies the function with the same name.', ru: 'У этого процесса нет ключа "code": тест передаёт функцию с таким же именем.' })}
  billing: { program: handler, database: shop, group: billing }
invariants:
  # ${t({ en: "A customer's total must equal the sum of that customer's orders.", ru: 'Счёт клиента должен быть равен сумме его заказов.' })}
  - counter-matches-events: { counter: shop.bills.total, topic: orders, add: amount, key: customer }
# ${t({ en: 'Besides faults, explore tests duplicates, races, pauses, outages, replay and a backlog.', ru: 'Кроме сбоев, explore проверит дубликаты, гонки, паузы, долгие отказы, повторное чтение и очередь.' })}
survives: all
steps:
  - run: { until: idle }
`;
}

function packageTemplate(id: string, tarball: string): string {
  const manifest = {
    name: id,
    private: true,
    type: 'module',
    scripts: { test: 'vitest run' },
    dependencies: { pg: '^8.23.1' },
    devDependencies: { '@types/pg': '^8.23.1', 'inbox-sim': `file:${tarball}`, vitest: '^5.1.2' },
  };
  return `${JSON.stringify(manifest, null, 2)}\n`;
}

const typeScriptConfig = `\
{
  "compilerOptions": {
    "target": "es2025",
    "module": "nodenext",
    "strict": true,
    "skipLibCheck": true,
    "noEmit": true
  }
}
`;

const vitestConfig = `\
${importLine('{ defineConfig }', 'vitest/config')}

export default defineConfig({
  test: { testTimeout: 120_000 },
});
`;

const englishReadme = `\
# Find the bug

\`billing.ts\` is a Kafka consumer that must charge for each order exactly once. It works until something fails.

1. Run \`npm install\`, and then \`npm test\`. The test injects faults into every operation of the handler, and fails.
2. Read the report. It shows the shortest failure, with the line of \`billing.ts\` that issued each operation.
3. Fix \`billing.ts\`, and run \`npm test\` again. One word is enough.

Hint: which database session runs each statement?

To test your own handler, replace \`billing.ts\`, and put your tables, records and invariants into \`billing.yaml\`.
The guide, with the answer, is in \`node_modules/inbox-sim/docs/guide/09-modules.md\`.
`;

const russianReadme = `\
# Найдите баг

\`billing.ts\` — консьюмер Kafka, который должен учесть каждый заказ ровно один раз. Он работает, пока нет сбоев.

1. Выполните \`npm install\`, затем \`npm test\`. Тест вносит сбои в каждую операцию обработчика и падает.
2. Прочитайте отчёт. В нём кратчайший контрпример, и у каждой операции указана строка в \`billing.ts\`.
3. Исправьте \`billing.ts\` и снова запустите \`npm test\`. Достаточно поменять одно слово.

Подсказка: в какой сессии БД выполняется каждый запрос?

Чтобы проверить свой обработчик, замените \`billing.ts\`, а свои таблицы, записи и инварианты опишите в \`billing.yaml\`.
Руководство с ответом лежит в \`node_modules/inbox-sim/docs/ru/guide/09-modules.md\`.
`;
