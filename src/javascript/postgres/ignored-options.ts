// The options of a node-postgres connection that have no effect in the simulation.

import type { LocalText } from '../../common/model/text.ts';
import { ignoredAtStartup } from '../../servers/wire/postgres/session-settings.ts';
import { isSimulatedTimeout } from '../../simulator/engine/clients/session-timeouts.ts';

/** PostgreSQL would apply these in real time, or to a real socket. */
const realTimeSetting = /_timeout$|_interval$|^tcp_/;

/** `name` is that of a startup parameter, in lowercase. */
export function isIgnoredSetting(name: string): boolean {
  if (realTimeSetting.test(name)) return !isSimulatedTimeout(name);
  return ignoredAtStartup.includes(name) || name === 'client_min_messages';
}

export function describeIgnoredOption(program: string, option: string): LocalText {
  return {
    en: `${program} connects to PostgreSQL with the option ${option}, which the simulation ignores.`,
    ru: `${program} подключается к PostgreSQL с опцией ${option}, а симуляция её не учитывает.`,
  };
}
