import '../theme.css';
import './controls.css';
import { render } from 'preact';
import { readPageData } from '../player/page-data.js';
import { ChallengePage } from './challenge/page.js';
import { SchedulePage } from './challenge/schedule-page.js';
import { PlaygroundPage } from './playground-page.js';
import type { PlaygroundData } from './state/run-set.js';

const data = readPageData() as PlaygroundData;
// `lab` is the stored name of the playground's data.
const { challenge } = data.lab;

function Page() {
  if (challenge?.kind === 'schedule') return <SchedulePage data={data} challenge={challenge} />;
  return challenge ? <ChallengePage data={data} challenge={challenge} /> : <PlaygroundPage {...data} />;
}

render(<Page />, document.getElementById('app') ?? document.body);
