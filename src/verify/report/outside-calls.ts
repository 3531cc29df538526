import { describeTargets, isolationMessages } from '../../common/messages/isolation-messages.ts';
import type { OutsideCalls } from '../../common/model/outside-calls.ts';
import { safetyWordings } from '../messages/safety-wordings.ts';
import type { ReportView } from './view.ts';

const maxShownHosts = 4;

/** For a service that has survived the failed calls. */
export function describeUntestedCalls(calls: OutsideCalls, view: ReportView): { sentence: string; details: string[] } {
  const { notTested } = safetyWordings[view.lang].outsideCalls;
  return { sentence: `${describeAttempts(calls, view)} ${notTested}`, details: waysOutLines(view) };
}

/** The last paragraph of a setup error. */
export function blockedCallLines(calls: OutsideCalls, view: ReportView): string[] {
  const { blocked } = safetyWordings[view.lang].outsideCalls;
  return ['', ...view.prose(`${describeAttempts(calls, view)} ${blocked}`), ...waysOutLines(view)];
}

function describeAttempts(calls: OutsideCalls, view: ReportView): string {
  const shownHosts = view.truncateList(calls.hosts, maxShownHosts);
  return safetyWordings[view.lang].outsideCalls.tried(describeTargets(calls, isolationMessages[view.lang], shownHosts));
}

function waysOutLines(view: ReportView): string[] {
  return safetyWordings[view.lang].outsideCalls.waysOut.flatMap((text) => view.item(`- ${text}`));
}

/** Empty if the service was isolated, or if the user has turned isolation off. */
export function isolationNotes({ subject, lang }: ReportView): string[] {
  return subject.whyNotIsolated === undefined ? [] : [safetyWordings[lang].isolation.notIsolated];
}

export function explainOverlayError({ lang }: ReportView) {
  const { overlayError, overlayLimits, overlayWayOut } = isolationMessages[lang];
  return { summary: overlayError, advice: [{ text: overlayLimits }, { text: overlayWayOut }] };
}
