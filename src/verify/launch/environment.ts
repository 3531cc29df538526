import type { Lookup } from '../service-file/template.ts';

/**
 * The environment variables that a process inherits from the user. None contains a secret or the address of a server
 * that the service uses.
 */
const inheritedNames = new RegExp(
  `^(?:${[
    'PATH|HOME|USER|LOGNAME|SHELL|LANG|LANGUAGE|LC_[A-Z]+|TZ|TZDIR|LOCALE_ARCHIVE|XDG_(?:CACHE|CONFIG|DATA)_HOME',
    'LD_LIBRARY_PATH|DYLD_(?:FALLBACK_)?LIBRARY_PATH|SSL_CERT_(?:FILE|DIR)|CC|CXX|PKG_CONFIG_PATH|SDKROOT|DEVELOPER_DIR',
    'ASDF_(?:DIR|DATA_DIR|[A-Z]+_VERSION)|MISE_(?:DATA|CONFIG|CACHE)_DIR',
    'GO(?:ROOT|PATH|BIN|CACHE|MODCACHE|ENV|FLAGS|WORK|TOOLCHAIN|EXPERIMENT|PROXY|NOPROXY|PRIVATE|SUMDB|NOSUMDB)',
    'CGO_(?:ENABLED|CFLAGS|LDFLAGS)',
    'JAVA_HOME|JDK_HOME|CLASSPATH|M2_HOME|MAVEN_HOME|MAVEN_USER_HOME|GRADLE_HOME|GRADLE_USER_HOME|SDKMAN_DIR',
    'NODE_PATH|NODE_EXTRA_CA_CERTS|NVM_DIR|VOLTA_HOME|PNPM_HOME|COREPACK_HOME|BUN_INSTALL|DENO_DIR',
    'PYTHON(?:PATH|HOME|USERBASE|UTF8)|VIRTUAL_ENV|CONDA_PREFIX|PYENV_(?:ROOT|VERSION)|POETRY_HOME',
    'UV_(?:CACHE_DIR|PYTHON|PYTHON_INSTALL_DIR|PROJECT_ENVIRONMENT)',
    'CARGO_HOME|CARGO_TARGET_DIR|RUSTUP_HOME|RUSTUP_TOOLCHAIN|RUSTFLAGS',
    'DOTNET_(?:ROOT(?:_[A-Z0-9]+)?|CLI_HOME|CLI_TELEMETRY_OPTOUT|NOLOGO|SYSTEM_GLOBALIZATION_INVARIANT)|NUGET_PACKAGES',
    'GEM_HOME|GEM_PATH|RBENV_(?:ROOT|VERSION)',
  ].join('|')})$`,
);

/** Matches a URL with credentials, for example in GOPROXY. */
const urlWithCredentials = /:\/\/[^/\s]*@/;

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

/**
 * Builds a command's complete environment. `overrides` come from the service file, and we delete
 * `temporaryFolder` afterwards.
 */
export function buildEnvironment(
  userEnv: NodeJS.ProcessEnv,
  overrides: Readonly<Record<string, string>>,
  lookup: Lookup,
  temporaryFolder: string,
): Record<string, string> {
  const env: Record<string, string> = {};
  for (const [name, value] of Object.entries(userEnv)) {
    if (value !== undefined && inheritedNames.test(name) && !urlWithCredentials.test(value)) env[name] = value;
  }
  for (const [name, template] of Object.entries(addressVariables)) {
    const value = lookup(template);
    if (value !== undefined) env[name] = value;
  }
  // As in `run`, where the shell does this, `MY_DSN: $DATABASE_URL` passes an address under another name.
  const resolveAlias = (value: string) => {
    const name = Object.keys(addressVariables).find((variable) => value === `$${variable}`);
    return (name && env[name]) ?? value;
  };
  const prependOptions = (name: string, options: string) => ({
    [name]: `${options} ${overrides[name] ?? ''}`.trimEnd(),
  });
  const quote = temporaryFolder.includes('"') ? "'" : '"';
  return {
    ...env,
    ...('PGHOST' in env && { PGSSLMODE: 'disable' }),
    TMPDIR: temporaryFolder,
    // With buffering, a killed process would lose the last lines of its log.
    PYTHONUNBUFFERED: '1',
    // A build daemon would be shared by the service instances, and killed along with one of them.
    MSBUILDDISABLENODEREUSE: '1',
    ...Object.fromEntries(Object.entries(overrides).map(([name, value]) => [name, resolveAlias(value)])),
    ...prependOptions('GRADLE_OPTS', '-Dorg.gradle.daemon=false'),
    // The JVM ignores TMPDIR, and leaves its performance counter files in /tmp when killed.
    ...prependOptions(
      'JAVA_TOOL_OPTIONS',
      `-Djava.io.tmpdir=${quote}${temporaryFolder}${quote} -XX:+PerfDisableSharedMem`,
    ),
  };
}
