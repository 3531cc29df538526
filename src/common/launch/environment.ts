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

/** Without these, Windows programs cannot open a socket, find a program or locate their caches. */
const windowsNames = new RegExp(
  `^(?:${[
    'SYSTEMROOT|SYSTEMDRIVE|WINDIR|COMSPEC|PATHEXT|PSMODULEPATH|OS|COMPUTERNAME|NUMBER_OF_PROCESSORS|PROCESSOR_[A-Z0-9]+',
    'USERPROFILE|USERNAME|USERDOMAIN|HOMEDRIVE|HOMEPATH|APPDATA|LOCALAPPDATA|PROGRAMDATA|ALLUSERSPROFILE|PUBLIC',
    String.raw`(?:COMMON)?PROGRAM(?:FILES|FILES\(X86\)|FILES\(ARM\)|W6432)`,
  ].join('|')})$`,
);

/** Matches a URL with credentials, for example in GOPROXY. */
const urlWithCredentials = /:\/\/[^/\s]*@/;

/** Whether the JVM printed this line only because we set its options. */
export function isJavaNotice(line: string): boolean {
  return line.startsWith('Picked up JAVA_TOOL_OPTIONS:');
}

/** Builds a command's complete environment. `variables` override the defaults, and we delete `temporaryFolder` afterwards. */
export function buildEnvironment(
  userEnv: NodeJS.ProcessEnv,
  variables: Readonly<Record<string, string>>,
  temporaryFolder: string,
): Record<string, string> {
  const inherited: Record<string, string> = {};
  for (const [name, value] of Object.entries(userEnv)) {
    if (value !== undefined && isInherited(name) && !urlWithCredentials.test(value)) inherited[name] = value;
  }
  const prependOptions = (name: string, options: string) => ({
    [name]: `${options} ${variables[name] ?? ''}`.trimEnd(),
  });
  const quote = temporaryFolder.includes('"') ? "'" : '"';
  return {
    ...inherited,
    TMPDIR: temporaryFolder,
    ...(process.platform === 'win32' && { TEMP: temporaryFolder, TMP: temporaryFolder }),
    // With buffering, a killed process would lose the last lines of its log.
    PYTHONUNBUFFERED: '1',
    // A build daemon would be shared by several commands, and killed along with one of them.
    MSBUILDDISABLENODEREUSE: '1',
    // Otherwise, each `npm start` changes files in HOME, and may call the registry.
    npm_config_logs_dir: temporaryFolder,
    npm_config_update_notifier: 'false',
    ...variables,
    ...prependOptions('GRADLE_OPTS', '-Dorg.gradle.daemon=false'),
    // The JVM ignores TMPDIR, and leaves its performance counter files in /tmp when killed.
    ...prependOptions(
      'JAVA_TOOL_OPTIONS',
      `-Djava.io.tmpdir=${quote}${temporaryFolder}${quote} -XX:+PerfDisableSharedMem`,
    ),
  };
}

export function isInherited(name: string): boolean {
  if (process.platform !== 'win32') return inheritedNames.test(name);
  return [inheritedNames, windowsNames].some((names) => names.test(name.toUpperCase()));
}
