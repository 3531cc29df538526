import { pluralize } from '../../common/messages/pluralize.en.ts';

/**
 * Messages for `--course`, `list`, `results` and `new --template course`. Callers must escape the names that they pass.
 */
export const en = {
  help: {
    course: 'use this course file instead of the bundled course',
    chapter: 'show only this chapter: its number, its id, "path", "recap", "deeper" or "homework"',
    all: 'show every lesson, even if the list does not fit the screen',
    long: 'also show what each lesson teaches (reveals quiz answers)',
    noProgress: 'do not save this lesson or your answers in your progress',
    noCheckProgress: 'do not save the result in your progress',
    results: 'show or export course progress, yours or for a whole class',
    details:
      'Without a folder, results shows what you have read and answered in the terminal, and --save writes that to a file for your teacher. With folders, it builds one table for the class from such files and from the JSON reports of "run --solution" and "check". It never runs a student\'s code.',
    paths: "the folders with the students' files and your JSON reports, or single files",
    save: 'save your own results to this file',
    name: 'your name, for --save',
    format: 'output format (default: csv or json from the --out extension, otherwise text)',
    summary: 'write a short CSV table for import: the grades and their total',
    roster: 'like --summary, with the students, ids and emails of this CSV file',
    feedback: 'also write a file for each student into this folder, with each verdict and its explanation',
    separator: 'CSV separator (default: comma, or semicolon in Russian)',
  },
  noCourseFile: (path: string) =>
    `there is no course file ${path}; to start a course, run: inbox-sim new --template course`,
  notCourse: (path: string) => `${path} is not a course file; a course has "title" and "chapters"`,
  invalidCourse: (path: string) => `${path} is not a valid course`,
  bundledCourseNote: 'note: this is the bundled course; for the one in this folder, add --course course.yaml',
  nothingToCheck: 'no lesson of this course has a consumer that your handler can replace',
  checked: (count: number, total: number, program: string) =>
    `Your handler replaces the consumer "${program}", which runs in ${count} of the course's ${pluralize(total, 'lesson')}.`,
  unexpectedEnd: (file: string) => `warning: ${file} did not end as expected; "inbox-sim test" shows the difference`,

  list: {
    homework: 'Homework',
    done: (readCount: number, total: number) => `${readCount} of ${total} read`,
    next: 'Next:',
    chapter: 'A chapter:',
    all: 'All lessons:',
    tasks: 'Homework:',
    noChapter: (name: string, count: number, parts: readonly string[]) => {
      const choices: string[] = [];
      if (count > 0) choices.push(`a number from 1 to ${count}`);
      choices.push(...parts);
      return `there is no chapter "${name}"; choose ${choices.join(', or ')}`;
    },
  },

  results: {
    columns: {
      name: 'name',
      lesson: 'lesson',
      read: 'read',
      readBy: 'read by',
      answered: 'answered',
      right: 'right',
      percent: 'right, %',
      outdated: 'outdated answers',
      files: 'files',
      challenge: 'challenge',
      won: 'won',
      optionalWon: 'optional',
      check: 'check',
      checkPassed: 'check: passed',
      checkTotal: 'check: total',
      score: 'score',
      result: 'result',
      file: 'file',
      reports: 'reports',
    },
    gradeResults: { won: 'passed', lost: 'failed', error: 'cannot run', undecided: 'undecided' },
    olderVersion: 'older version',
    selfReported: (column: string) => `${column} [self-reported]`,
    gradedHeading: 'Graded, from reports',
    selfReportedHeading: 'Self-reported, from results files',
    ungradedHeading: 'Without a grade',
    reportsHeading: "Self-reported, from reports in the students' folders",
    allSelfReported: 'All scores in it are self-reported, because they come from results files.',
    checkCases: (id: string, cases: string) => `${id} ran: ${cases}`,
    outOf: (column: string, total: number) => `${column} (of ${total})`,
    size: (students: number, lessons: number, questions: number) =>
      [pluralize(students, 'student'), pluralize(lessons, 'lesson'), pluralize(questions, 'question')].join(', '),
    notCounted: '* Optional: the totals count only the learning path.',
    ownSummary: (readCount: number, lessons: number, answered: number, questions: number, correct: number) =>
      `Lessons read: ${readCount} of ${lessons}. Questions answered: ${answered} of ${questions}. Correct: ${correct}.`,
    ownWins: (wonCount: number, total: number) => `Challenges won: ${wonCount} of ${total}.`,
    ownOptionalWins: (wonCount: number) => `Optional challenges won: ${wonCount}.`,
    ownCheck: (passed: number, total: number) => `Your last check: ${passed} of ${total} passed.`,
    checkSaved: 'This result is saved in your progress. To view or submit it:',
    wrongAnswer: (question: string, answer: string, students: number) =>
      `Most common wrong answer (${pluralize(students, 'student')}): "${answer}", to "${question}"`,
    nothingYet:
      'No progress yet. The terminal records the lessons that you open from the menu or run by their id (not by a path), and your --predict answers. The browser keeps separate results: save them from the course contents page.',
    howToSave: 'To save a file for your teacher:',
    yourName: 'YOUR NAME',
    askName: 'Your name, as your teacher knows it',
    needsName: 'the file needs your name; add --name "YOUR NAME"',
    emptyName: 'Type your name.',
    nameNeedsSave: '--name needs --save FILE',
    saveWithFolder: '--save writes your own results and takes no folder; to write a class table, use --out',
    needsFolder: (flag: string) => `${flag} applies to a class table; specify the folder with the students' files`,
    separatorNeedsCsv: '--separator needs --format csv',
    noSuchFormat: (extension: string, csv: string) =>
      `results cannot write .${extension} files; use --out ${csv}, which Excel and other spreadsheets open`,
    otherFormat: (path: string, format: string) =>
      `the extension of ${path} does not match --format ${format}; change one of them`,
    saved: (path: string) => `Saved to ${path}. Send this file to your teacher.`,
    written: (path: string) => `Wrote ${path}.`,
    separators: {
      comma: 'The file uses commas, as Excel expects in English. For Excel in Russian, add --separator semicolon.',
      semicolon: 'The file uses semicolons, as Excel expects in Russian. For Excel in English, add --separator comma.',
    },
    noFiles: (paths: string) => `found no results for this course in ${paths}`,
    tooManyFiles: (limit: number, folder: string) =>
      `there are more than ${limit} files here, and the last were in ${folder}; specify only the folders with the students' work`,
    skipped: (file: string, reason: string) => `warning: skipped ${file}: ${reason}`,
    problems: {
      'not-results': 'it is not a results file, or it is damaged',
      'answers-file': 'it was written by --answers; ask for a file from "results --save" or from the page',
      newer: 'it was saved by a newer inbox-sim; upgrade to read it',
      'no-name': 'it has no student name',
      'not-text': 'it is not UTF-8 text; save it as UTF-8, or ask for the original file',
      archive: 'it is an archive; unpack it',
      empty: 'it is empty; if it should be a report, grade the work again',
      'damaged-report': 'it is a damaged or incomplete report; grade the work again',
      'not-check': 'it is a report of "test" or "verify", not of "check"',
      'csv-report': 'a CSV report does not name its challenge; grade again with --out FILE.json',
    },
    ungraded: (files: string, report: string) =>
      `warning: not graded: ${files}. Grade them, and add ${report} or its folder to this command:`,
    foreignSolutions: (id: string, files: string) =>
      `warning: not graded: ${files}. This course has no challenge ${id}; check --course, or grade them with that challenge's file.`,
    unknownChallenge: (files: string) =>
      `warning: not graded: ${files}. Add the challenge's id to the name of each, and grade them again.`,
    moreFiles: (count: number) => `and ${count} more`,
    otherName: (file: string, typedName: string, name: string) =>
      `warning: ${file} has the name "${typedName}", but counts for "${name}", whose folder it belongs to`,
    gitWouldAdd: (paths: string) =>
      `warning: "git add" would add students' names or work to your repository. List these in .gitignore: ${paths}`,
    gitTracks: (paths: string) =>
      `warning: Git already tracks students' names or work in ${paths}. Remove those files with "git rm --cached", and list them in .gitignore. Earlier commits still have them.`,
    feedback: {
      noFolder: '--feedback needs the name of a folder',
      written: (count: number, folder: string) => `Wrote feedback for ${pluralize(count, 'student')} to ${folder}.`,
      kept: (file: string) =>
        `warning: kept ${file}, because it was edited, so it may have older grades; --force replaces it`,
      otherLanguage: (file: string, language: string) =>
        `warning: the explanations in ${file} are in another language than the feedback; grade again with --lang ${language}`,
    },
    olderGrades: (id: string, files: string) =>
      `warning: not counted: these solutions were graded only for an older version of ${id}; grade them again: ${files}`,
    notReached: (id: string, files: string) =>
      `warning: the grading of ${id} was interrupted before these solutions; grade them again: ${files}`,
    ownRow: (name: string, files: string) =>
      `warning: "${name}" matches no results file, and has a separate row: ${files}. If this student has another row, use that name for the file or folder.`,
    nameless: (file: string, assignment: string) =>
      `warning: not counted: ${file} (${assignment}) has no student's name in its path. Rename it, and grade it again.`,
    ambiguous: (file: string, assignment: string, names: readonly string[]) =>
      `warning: not counted: ${file} (${assignment}) may belong to ${names.map((name) => `"${name}"`).join(' or ')}. Use one full name in its path, and grade it again.`,
    namesake: (file: string, names: readonly string[]) =>
      `warning: not counted: ${file} may belong to ${names.map((name) => `"${name}"`).join(' or ')}. Move it into that student's folder from the other assignment, and grade again.`,
    summary: {
      total: 'total',
      status: 'status',
      statuses: { graded: 'graded', review: 'needs review', 'not-graded': 'not graded', nothing: 'nothing submitted' },
      needsCsv: '--summary and --roster write only CSV; remove --format',
      needsReports:
        'there are no grades; add your JSON reports of "run --solution" or "check". For quiz scores, leave out --summary, --roster and --feedback',
      separators: {
        comma: 'When you import it, choose UTF-8, and the comma as the separator.',
        semicolon: 'When you import it, choose UTF-8, and the semicolon as the separator.',
      },
    },
    roster: {
      invalid: (path: string, reason: string) => `cannot read the roster ${path}: ${reason}`,
      notCsv: 'it is not a CSV file; save the sheet as CSV in UTF-8',
      notUtf8: 'it is not in UTF-8; in Excel, choose "Save As" and the file type "CSV UTF-8"',
      'no-headings': 'it needs the heading "Full name", or "First name" and "Last name"',
      'no-students': 'it has no students',
      'broken-row': (row: number) => `row ${row} has an unpaired quote, or more cells than there are headings`,
      'no-name': (row: number) => `row ${row} has no name`,
      noIds: 'warning: the roster has no ID or email column, which Moodle needs for an import',
      formulaIds: (heading: string) =>
        `warning: the roster's column "${heading}" has values that a spreadsheet would read as formulas, so they got an apostrophe. Do not identify students by it in the import.`,
      unusableIds: (heading: string) =>
        `warning: the roster's column "${heading}" has empty or repeated values. Do not identify students by it in the import.`,
      unlisted: (file: string, assignment: string) =>
        `warning: not counted: ${file} (${assignment}) matches nobody in the roster. Name its folder after the student's email or id, and grade it again.`,
      uncertain: (file: string, assignment: string, names: readonly string[]) =>
        `warning: not counted: ${file} (${assignment}) may belong to ${names.map((name) => `"${name}"`).join(' or ')}${names.length > 1 ? '' : ' or to another student'}. Name its folder after the student's email or id, and grade it again.`,
      unlistedFolder: (folder: string) =>
        `warning: ${folder} matches nobody in the roster. Name it after the student's email or id.`,
      nothingFrom: (names: string) => `Nothing submitted: ${names}`,
    },
    severalFiles: (name: string, assignment: string, best: string, others: string) =>
      `warning: ${name} has several grades for ${assignment}. Counted: ${best}. Not counted: ${others}`,
    submittedReport: (file: string) =>
      `warning: ${file} is among students' files, so it is self-reported, and does not count. If you wrote it, move it to a separate folder named reports.`,
    otherCourse: (found: string, expected: string) =>
      `it belongs to the course "${found}", not to "${expected}"; pass that course's file with --course`,
    conflicts: (name: string, count: number, files: string) =>
      `warning: the files of ${name} differ in ${pluralize(count, 'answer')}, counted as wrong: ${files}. If these are two students, change "name" in one file.`,
    similarNames: (rows: readonly string[]) =>
      `warning: ${rows.join(' and ')} have separate rows. If this is one student, put the files into one folder with that name.`,
    outdated: (count: number, students: number, lessons: string) =>
      `warning: not counted: ${pluralize(count, 'answer')} from ${pluralize(students, 'student')} to questions that were later changed or removed, in: ${lessons}`,
  },

  template: {
    choice: 'course: your own course, with a workflow that publishes its site',
    next: 'Test the course and preview it:',
    start: (file: string) => `The chapters are in ${file}. The manual explains the rest:`,
    manual: 'docs/guide/05-courses.md',
  },
};

export type CourseWording = typeof en;
