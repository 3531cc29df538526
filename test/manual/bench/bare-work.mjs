/** Repeats recorded requests on the PGlite `db`, with the least SQL that has the same effect. */
export async function bareWork(db, asked) {
  let schemas = [];
  for (const { kind, name, definition, tables, text, parameters } of asked) {
    if (kind === 'reset') {
      for (const schema of schemas) await db.exec(`DROP SCHEMA ${schema.name} CASCADE`);
      await db.exec('DISCARD ALL');
      schemas = [];
    } else if (kind === 'schema') {
      await db.exec(`CREATE SCHEMA ${name}; SET search_path = ${name}; ${definition}`);
      schemas.push({ name, tables });
    } else if (kind === 'statement') {
      // Some lessons expect an error.
      await (parameters.length > 0 ? db.query(text, parameters) : db.exec(text)).catch(() => {});
    } else {
      for (const schema of schemas) {
        // The query fails in an aborted transaction.
        for (const table of schema.tables) await db.query(`SELECT * FROM ${schema.name}.${table}`).catch(() => {});
      }
    }
  }
}
