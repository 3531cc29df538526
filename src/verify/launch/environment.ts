import type { Lookup } from '../service-file/template.ts';

/** Maps each variable to the template that supplies its value. */
const addressVariables = {
  DATABASE_URL: 'postgres.url',
  PGHOST: 'postgres.host',
  PGPORT: 'postgres.port',
  PGUSER: 'postgres.user',
  PGPASSWORD: 'postgres.password',
  PGDATABASE: 'postgres.database',
  KAFKA_BROKERS: 'kafka.brokers',
  SCHEMA_REGISTRY_URL: 'registry.url',
  PORT: 'port',
};

/** Returns the test servers' addresses, and the `overrides` from the service file. */
export function buildVariables(overrides: Readonly<Record<string, string>>, lookup: Lookup): Record<string, string> {
  const addresses: Record<string, string> = {};
  for (const [name, template] of Object.entries(addressVariables)) {
    const value = lookup(template);
    if (value !== undefined) addresses[name] = value;
  }
  // As in `run`, where the shell does this, `MY_DSN: $DATABASE_URL` passes an address under another name.
  const resolveAlias = (value: string) => {
    const name = Object.keys(addressVariables).find((variable) => value === `$${variable}`);
    return (name && addresses[name]) ?? value;
  };
  return {
    ...addresses,
    ...('PGHOST' in addresses && { PGSSLMODE: 'disable' }),
    ...Object.fromEntries(Object.entries(overrides).map(([name, value]) => [name, resolveAlias(value)])),
  };
}
