import '../theme.css';
import './controls.css';
import { render } from 'preact';
import { readPageData } from '../player/page-data.ts';
import { ChallengePage } from './challenge/page.tsx';
import { SchedulePage } from './challenge/schedule-page.tsx';
import { PlaygroundPage } from './playground-page.tsx';
import type { PlaygroundData } from './state/run-set.ts';

const data = readPageData() as PlaygroundData;
// `lab` is the stored name of the playground's data.
const { challenge } = data.lab;

function Page() {
  if (challenge?.kind === 'schedule') return <SchedulePage data={data} challenge={challenge} />;
  return challenge ? <ChallengePage data={data} challenge={challenge} /> : <PlaygroundPage {...data} />;
}

render(<Page />, document.getElementById('app') ?? document.body);
