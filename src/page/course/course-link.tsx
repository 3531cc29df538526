import type { Language } from '../../common/model/text.ts';
import type { PageCourse } from '../../simulator/json-trace/page-data.ts';
import { labels } from '../player/labels.ts';

interface Props {
  readonly course: PageCourse;
  readonly lang: Language;
  readonly hidesPosition?: boolean;
}

/** The link to the table of contents, and the page's position in the course. */
export function CourseLink({ course, lang, hidesPosition }: Props) {
  return (
    <span class="header-course">
      <a class="link" href={`${course.index}#lang=${lang}`}>
        {labels[lang].course}
      </a>
      {!hidesPosition && <span data-position>{course.position[lang]}</span>}
    </span>
  );
}
