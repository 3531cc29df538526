// A relay's inputs may be rows that the schema inserts into its outbox. A backlog then copies one of those rows.

import { assertDefined } from '../../../common/base/assert.ts';
import { parseJson } from '../../../common/model/json.ts';
import type { Row } from '../../../common/model/sql.ts';
import { identifier, literal } from '../../../servers/postgres/sql/quote.ts';
import { quoteTable } from '../../../servers/postgres/table.ts';
import type { World } from '../../../simulator/engine/world/world.ts';
import type { ScheduledStep } from '../../../simulator/scenario/generate/schedule.ts';
import { varyValue } from '../identity.ts';
import { nameProducer, toSteps, type Workload } from '../inputs.ts';
import type { Gap } from '../subtest.ts';
import type { Copier } from './copies.ts';
import type { Runner } from './runner.ts';
import { createWorld, toAdvance } from './script.ts';
import { listWorkers } from './workers.ts';

/** Gives all copies the same number of digits, so that they also sort in order as text. */
const firstCopyNumber = 1000;

/** Whether PostgreSQL computes each column, and whether it is part of a unique key. */
const columnsSql = `
  SELECT attname,
    attgenerated <> '' OR attidentity <> '' OR coalesce(pg_get_expr(adbin, adrelid) LIKE 'nextval(%', false),
    EXISTS (SELECT FROM pg_index WHERE indrelid = attrelid AND indisunique AND attnum = ANY (indkey))
  FROM pg_attribute LEFT JOIN pg_attrdef ON adrelid = attrelid AND adnum = attnum
  WHERE attrelid = $1::regclass AND attnum > 0 AND NOT attisdropped`;

interface Column {
  readonly name: string;
  readonly isComputed: boolean;
  readonly isUnique: boolean;
}

const exampleRole = 'roles: { source: { table: jobs, event: id, pending: { status: [new] } } }';

const texts = {
  noRole: {
    en: `The scenario has no input to copy. If "schema" inserts the jobs, give their table the role "source" in its database, as in "${exampleRole}". Omit "pending" if finished jobs are deleted. Otherwise add a step with "request" or "produce".`,
    ru: `В сценарии нет входных данных, которые можно скопировать. Если задачи вставляет "schema", задайте их таблице роль "source" в настройках базы, например "${exampleRole}". Если выполненные задачи удаляются, "pending" не нужен. Иначе добавьте шаг с "request" или "produce".`,
  },
  noRow: {
    en: 'No table with the role "source" starts with a pending row to copy. Insert one in "schema", check "pending", or add a step with "request" or "produce".',
    ru: 'В таблицах с ролью "source" изначально нет необработанной строки, которую можно скопировать. Вставьте её в "schema", проверьте "pending" или добавьте шаг с "request" или "produce".',
  },
};

/** Call it if there is nothing to copy. Returns null unless the inputs could be rows, which only a poller reads. */
export function findRowInputGap(workload: Workload): Gap | null {
  const hasPoller = listWorkers(workload.scenario).some(({ consumer }) => !consumer);
  if (workload.inputs.length > 0 || !hasPoller) return null;
  return { kind: 'untested', why: hasOnlyRowInputs(workload) ? texts.noRow : texts.noRole };
}

/** Whether the only inputs can be initial rows. */
export function hasOnlyRowInputs({ scenario, branch, inputs }: Workload): boolean {
  const { databases = scenario.databases } = branch;
  return inputs.length === 0 && databases.some(({ bindings }) => bindings?.some(({ role }) => role === 'source'));
}

/** One for each `source` table that starts with a pending row. */
export async function listRowCopiers({ plan, context }: Runner): Promise<Copier[]> {
  const { workload, base } = plan;
  const { databases = workload.scenario.databases } = workload.branch;
  const world = await createWorld(base, { steps: [toAdvance(1)] }, context.server);
  const actor = nameProducer(workload.scenario);
  const copiers: Copier[] = [];
  for (const { database, table } of world.recorder.monitor.world.tablesOf('source')) {
    const { eventColumn, pendingColumns } = assertDefined(table.info.binding, 'role');
    // A queue whose worker deletes the finished rows needs no column for them.
    const pending = [...table.rows()].filter((row) => !pendingColumns?.length || table.isPending(row));
    const original = pending.at(-1);
    if (!original) continue;
    const { schema } = assertDefined(
      databases.find(({ name }) => name === database),
      'database',
    );
    const tableName = quoteTable(table.info.name, schema.kind === 'custom' ? schema.sql : '');
    const columns = await describeColumns(world, database, tableName);
    const row = new Map(table.info.columns.map((name, index) => [name, original.values[index] ?? null]));
    const toStep = (index: number) =>
      writeInsert(actor, tableName, copyRow(row, columns, eventColumn, firstCopyNumber + index));
    copiers.push({
      newFields: [eventColumn],
      ownCount: pending.length,
      toScript: (length) => ({
        steps: [
          ...toSteps(workload, []),
          ...Array.from({ length: Math.max(0, length - pending.length) }, (_, index) => toStep(index)),
        ],
        setup: { writers: [[database, actor]] },
      }),
    });
  }
  return copiers;
}

async function describeColumns(world: World, database: string, table: string): Promise<Column[]> {
  const session = world.database(database).session('backlog');
  const { answer } = await session.execute(columnsSql, [table]);
  await session.close();
  const rows: readonly Row[] = answer.kind === 'done' ? answer.result.rows : [];
  return rows.map(([name, isComputed, isUnique]) => ({
    name: name ?? '',
    isComputed: isComputed === 't',
    isUnique: isUnique === 't',
  }));
}

/** Changes the event id and the unique columns. Where another column repeats the id, even in JSON, it follows. */
function copyRow(
  row: ReadonlyMap<string, string | null>,
  columns: readonly Column[],
  eventColumn: string,
  number: number,
) {
  const id = row.get(eventColumn) ?? '';
  const newId = varyValue(id, number);
  const copyValue = ({ name, isUnique }: Column): string | null => {
    const value = row.get(name) ?? null;
    if (value === null) return null;
    if (name === eventColumn) return newId;
    if (isUnique) return varyValue(value, number);
    // A small number may equal a numeric id by chance.
    if (Number.isFinite(Number(id))) return value;
    if (value === id) return newId;
    return parseJson(value) ? value.replaceAll(JSON.stringify(id), () => JSON.stringify(newId)) : value;
  };
  return columns.filter(({ isComputed }) => !isComputed).map((column) => [column.name, copyValue(column)] as const);
}

function writeInsert(
  actor: string,
  table: string,
  values: readonly (readonly [string, string | null])[],
): ScheduledStep {
  const names = values.map(([name]) => identifier(name));
  const literals = values.map(([, value]) => (value === null ? 'NULL' : literal(value)));
  const content = values.length > 0 ? `(${names.join(', ')}) VALUES (${literals.join(', ')})` : 'DEFAULT VALUES';
  const statement = JSON.stringify(`INSERT INTO ${table} ${content}`).replaceAll('${', () => '$${');
  return { yaml: `${actor}: ${statement}` };
}
