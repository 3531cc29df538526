export interface DatabaseRoles {
  /** Runs the definition and owns the objects that it creates. */
  readonly owner: string;
  /** The role of the sessions. It may read and write rows, but owns nothing. */
  readonly session: string;
}

/** Creates both roles. Default privileges give the session role access to the objects that the owner creates later. */
export function roleSql({ owner, session }: DatabaseRoles): string {
  const grant = `ALTER DEFAULT PRIVILEGES FOR ROLE ${owner} GRANT`;
  return `CREATE ROLE ${owner} NOLOGIN; CREATE ROLE ${session} NOLOGIN;
    ${grant} USAGE ON SCHEMAS TO ${session};
    ${grant} SELECT, INSERT, UPDATE, DELETE, TRUNCATE ON TABLES TO ${session};
    ${grant} USAGE, SELECT, UPDATE ON SEQUENCES TO ${session};`;
}

/** Creates the deterministic replacement for `gen_random_uuid()` in `schema`. */
export function uuidSql(schema: string): string {
  return `CREATE SEQUENCE ${schema}.uuid;
CREATE FUNCTION ${schema}.gen_random_uuid() RETURNS uuid LANGUAGE sql VOLATILE SECURITY DEFINER
RETURN (overlay(overlay(md5(nextval('${schema}.uuid'::regclass)::text) PLACING '4' FROM 13) PLACING '8' FROM 17))::uuid;`;
}
