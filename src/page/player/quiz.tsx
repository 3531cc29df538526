import type { PictureQuestion } from '../../simulator/picture/picture.ts';
import { Prose } from '../popup/terms.tsx';
import type { Playback } from './use-playback.ts';
import './quiz.css';

interface Props {
  readonly playback: Playback;
  readonly question: PictureQuestion;
  /** The moment that answers the question. */
  readonly at: number;
}

export function Question({ playback, question, at }: Props) {
  const { lang, words, answer } = playback;
  const { text, quiz } = question;
  const { status } = playback.quiz.stateOf(question, at);
  return (
    <>
      <div class="quiz-question">
        <p class="narration-caption">{words.question}</p>
        <h2 id="question">
          <Prose text={text} />
        </h2>
        {!quiz && <p class="narration-note">{words.thinkPrompt}</p>}
        {(status === 'answered' || status === 'revealed') && <p class="narration-note">{words.noAttempt[status]}</p>}
      </div>
      {quiz && (
        <fieldset class="quiz-choices" aria-labelledby="question">
          {quiz.answers.map((choice, index) => (
            // The second click of a double click was aimed at the previous screen.
            <button
              type="button"
              data-answer={index}
              onClick={({ detail: clickCount }) => clickCount < 2 && answer(index)}
            >
              <kbd>{index + 1}</kbd> {choice[lang]}
            </button>
          ))}
        </fieldset>
      )}
    </>
  );
}

export function Answer({ playback, question, at }: Props) {
  const { lang, words } = playback;
  const { quiz } = question;
  if (!quiz) return <p class="quiz-answer">{question.text[lang]}</p>;
  const { choice: chosen, countedChoice, status } = playback.quiz.stateOf(question, at);
  const answerResult = chosen === quiz.right ? 'right' : 'wrong';
  const result = chosen === undefined ? 'skipped' : answerResult;
  return (
    <div class="quiz-answer" data-result={result}>
      {result === 'skipped' && <p>{question.text[lang]}</p>}
      {result === 'wrong' && (
        <p>
          <b class="quiz-wrong">✗ {words.wrong}</b> {quiz.answers[chosen ?? 0]?.[lang]}
        </p>
      )}
      <p>
        <b>✓ {result === 'right' ? words.right : words.answer}</b> <Prose text={quiz.answers[quiz.right] ?? ''} />
      </p>
      {quiz.because && (
        <p>
          <Prose text={quiz.because} />
        </p>
      )}
      {status === 'revealed' && chosen !== undefined && <p class="narration-note">{words.lateAnswer}</p>}
      {countedChoice !== undefined && countedChoice !== chosen && (
        <p class="narration-note">
          {words.firstCounts(quiz.answers[countedChoice]?.[lang] ?? '', countedChoice === quiz.right)}
        </p>
      )}
    </div>
  );
}
