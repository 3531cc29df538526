import { useMemo, useRef } from 'preact/hooks';
import type { PageCourse } from '../../simulator/json-trace/page-data.ts';
import { openStore } from '../work/open-store.ts';

/** Whether the user is reading the path's first lesson for the first time. Stays false once `needsTools` was true. */
export function useFirstReading(course: PageCourse | undefined, needsTools: boolean): boolean {
  const isUnread = useMemo(
    () => course?.startsPath === true && !openStore(course.id).readProgress().done.includes(course.lesson),
    [course],
  );
  const hasTools = useRef(false);
  hasTools.current ||= needsTools;
  return isUnread && !hasTools.current;
}
