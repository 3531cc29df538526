/** Whether the page is shown inside another site, outside its course. */
export function isEmbeddedPage(): boolean {
  return new URLSearchParams(location.search).has('embed');
}
