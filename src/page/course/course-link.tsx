import type { Language } from '../../common/model/text.ts';
import type { PageCourse } from '../../simulator/json-trace/page-data.ts';
import { labels } from '../player/labels.ts';

/** The link to the table of contents, and the page's position in the course. */
export function CourseLink({ course, lang }: { course: PageCourse; lang: Language }) {
  return (
    <span class="header-course">
      <a class="link" href={`${course.index}#lang=${lang}`}>
        {labels[lang].course}
      </a>
      <span data-position>{course.position[lang]}</span>
    </span>
  );
}
