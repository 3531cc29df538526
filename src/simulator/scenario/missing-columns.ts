// `validate` runs no SQL, so it reads the columns from a schema's text. A run asks PostgreSQL instead.

import type { Diagnostic } from '../../common/model/diagnostic.ts';
import { findSimilarNames } from '../../common/yaml/nearest.ts';
import { truncateNames } from '../../common/yaml/reader.ts';
import { adaptDefinition } from '../../servers/postgres/sql/adapted-sql.ts';
import { findDefinedTables } from '../../servers/postgres/sql/defined-tables.ts';
import { requiredColumns } from '../invariants/data/spec.ts';
import type { Scenario } from './scenario.ts';
import type { DatabaseSpec } from './setup.ts';

/** Reports the columns that a role or a data invariant needs, if the table certainly lacks them. */
export function findMissingColumns(scenario: Scenario, source: string): Diagnostic[] {
  const diagnostics = scenario.branches.flatMap(({ databases = scenario.databases, dataInvariants }) =>
    databases.flatMap((spec) => {
      const ofRoles = (spec.bindings ?? []).map(({ table, eventColumn, pendingColumns = [] }) => ({
        table,
        columns: [eventColumn, ...pendingColumns],
        line: spec.line,
        user: 'roles',
      }));
      const ofInvariants = dataInvariants.flatMap((invariant) =>
        requiredColumns(invariant)
          .filter(({ database }) => database === spec.name)
          .map((required) => ({ ...required, line: invariant.line, user: invariant.name })),
      );
      return [...ofRoles, ...ofInvariants].flatMap(({ table, columns, line, user }) =>
        listAbsent(spec, table, columns).map(
          (names): Diagnostic => ({
            code: 'unknown-name',
            args: { what: 'column', of: `${table} (${user})`, ...names },
            span: findLineSpan(source, line),
          }),
        ),
      );
    }),
  );
  return [...new Map(diagnostics.map((diagnostic) => [JSON.stringify(diagnostic), diagnostic])).values()];
}

function listAbsent({ schema }: DatabaseSpec, table: string, columns: readonly string[]) {
  if (schema.kind !== 'custom') return [];
  const { tables, complete } = findDefinedTables(adaptDefinition(schema.sql));
  const known = tables.find(({ name }) => name === table)?.columns?.map(({ name }) => name);
  if (!complete || !known) return [];
  return columns
    .filter((name) => !known.includes(name))
    .map((name) => ({ name, nearest: findSimilarNames(name, known), known: truncateNames(known) }));
}

function findLineSpan(source: string, line: number): Diagnostic['span'] {
  const lines = source.split('\n').slice(0, line);
  const end = lines.join('\n').length;
  return { start: end - (lines.at(-1) ?? '').trimStart().length, end };
}
