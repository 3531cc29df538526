import { isInherited } from '../../../common/launch/environment.ts';
import { type SecretMask, Secrets } from '../../../common/launch/secrets.ts';

/** A setting such as `serializable` or `5000`, which the trace may hold for other reasons. */
const plainValue = /^(?:[a-z_ -]{1,15}|\d{1,7})$/i;

/** The variables that we or the shell set for every handler. */
const providedNames =
  /^(?:PG[A-Z]+|DATABASE_URL|TMPDIR|TEMP|TMP|(?:OLD)?PWD|SHLVL|PYTHONUNBUFFERED|JAVA_TOOL_OPTIONS|GRADLE_OPTS)$/;
const variableName = /\b[A-Z][A-Z\d_]{2,}\b/g;

/** The variables that `--env` passes to a handler. Reports show `$NAME` in place of a value. */
export class PassedVariables {
  readonly values: Readonly<Record<string, string>>;
  readonly #secrets: Secrets;

  constructor(names: readonly string[]) {
    this.values = Object.fromEntries(names.map((name) => [name, process.env[name] ?? '']));
    this.#secrets = this.#selectSecrets(() => true);
  }

  /** Masks a text that the handler printed. */
  maskOutput(text: string): string {
    return this.#secrets.maskText(text);
  }

  /** Returns a variable of the user that the handler's log names, and that the handler did not get. */
  findMissing(log: readonly string[]): string | undefined {
    const isPassed = (name: string) => name in this.values || isInherited(name) || providedNames.test(name);
    return log
      .join('\n')
      .match(variableName)
      ?.find((name) => name in process.env && !isPassed(name));
  }

  /** Reports look things up by the names in a trace, so a value that `publicText` contains stays. */
  createRunMask(publicText: string): SecretMask {
    const secrets = this.#selectSecrets((value) => !plainValue.test(value) && !publicText.includes(value));
    return (data) => secrets.mask(data);
  }

  #selectSecrets(isSecret: (value: string) => boolean): Secrets {
    const secrets = new Secrets();
    for (const [name, value] of Object.entries(this.values)) if (isSecret(value)) secrets.add(value, `$${name}`);
    return secrets;
  }
}
