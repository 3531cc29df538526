import type { PictureQuestion } from '../../output/picture/picture.js';
import { Prose } from '../popup/terms.js';
import { questionKey } from './screens.js';
import type { Playback } from './use-playback.js';
import './quiz.css';

interface Props {
  readonly playback: Playback;
  readonly question: PictureQuestion;
}

export function Question({ playback: { lang, words, answer }, question: { text, quiz } }: Props) {
  return (
    <>
      <div class="quiz-question">
        <p class="narration-caption">{words.question}</p>
        <h2 id="question">
          <Prose text={text} />
        </h2>
        {!quiz && <p class="narration-note">{words.thinkPrompt}</p>}
      </div>
      {quiz && (
        <fieldset class="quiz-choices" aria-labelledby="question">
          {quiz.answers.map((choice, index) => (
            <button type="button" data-answer={index} onClick={() => answer(index)}>
              <kbd>{index + 1}</kbd> {choice[lang]}
            </button>
          ))}
        </fieldset>
      )}
    </>
  );
}

export function Answer({ playback: { lang, words, answers }, question, at }: Props & { at: number }) {
  const { quiz } = question;
  if (!quiz) return <p class="quiz-answer">{question.text[lang]}</p>;
  const { choice: chosen, isLate } = answers[questionKey(question, at)] ?? {};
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
      {isLate && <p class="narration-note">{words.lateAnswer}</p>}
    </div>
  );
}
