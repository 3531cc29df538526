import { safetyWordings } from '../messages/safety-wordings.ts';
import type { OutsideCalls } from '../model/outside-calls.ts';
import type { ReportView } from './view.ts';

const maxShownHosts = 4;

/** For a service that has survived the failed calls. */
export function describeUntestedCalls(calls: OutsideCalls, view: ReportView): { sentence: string; details: string[] } {
  const { notTested } = safetyWordings[view.lang].outsideCalls;
  return { sentence: `${describeTargets(calls, view)} ${notTested}`, details: waysOutLines(view) };
}

/** The last paragraph of a setup error. */
export function blockedCallLines(calls: OutsideCalls, view: ReportView): string[] {
  const { blocked } = safetyWordings[view.lang].outsideCalls;
  return ['', ...view.prose(`${describeTargets(calls, view)} ${blocked}`), ...waysOutLines(view)];
}

function describeTargets({ hosts, hasRemoteAddress, hasLocalPort }: OutsideCalls, view: ReportView): string {
  const words = safetyWordings[view.lang].outsideCalls;
  const targets = view.truncateList(hosts, maxShownHosts);
  if (hasRemoteAddress) targets.push(words.remoteAddress);
  if (hasLocalPort) targets.push(words.localPort);
  return words.tried(targets);
}

function waysOutLines(view: ReportView): string[] {
  return safetyWordings[view.lang].outsideCalls.waysOut.flatMap((text) => view.item(`- ${text}`));
}

/** Empty if the service was isolated, or if the user has turned isolation off. */
export function isolationNotes({ subject, lang }: ReportView): string[] {
  return subject.whyNotIsolated === undefined ? [] : [safetyWordings[lang].isolation.notIsolated];
}
