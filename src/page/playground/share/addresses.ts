import { toEntities } from '../../../common/text/xml.ts';

const loopbackHost = /(^|\.)localhost$|^(127(\.\d+){3}|0\.0\.0\.0|\[::1?])$/;
const privateIpAddress = /^(10\.\d+|192\.168|172\.(1[6-9]|2\d|3[01]))\.\d+\.\d+$|^\[f[cd]\w\w:/;
const intranetName = /^[\w-]+$|\.(local|lan|internal)$/;

/** Returns whether a URL is reachable only from this computer or only from the local network; null if it is public. */
export function classifyHost({ hostname }: URL): 'computer' | 'network' | null {
  if (loopbackHost.test(hostname)) return 'computer';
  return privateIpAddress.test(hostname) || intranetName.test(hostname) ? 'network' : null;
}

/**
 * Builds the iframe embed code. The title may come from an untrusted scenario, and the user pastes this code into their
 * site.
 */
export function frameCode(link: URL, title: string): string {
  const url = new URL(link);
  url.search += url.search ? '&embed' : 'embed';
  const quote = (text: string) => toEntities(text, /[&<>"{}]/g);
  return `<iframe src="${quote(url.href)}" title="${quote(title)}" width="100%" height="720" loading="lazy"></iframe>`;
}
