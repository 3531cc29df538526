import '../theme.css';
import './controls.css';
import { render } from 'preact';
import { readPageData } from '../player/page-data.js';
import { ChallengePage } from './challenge/page.js';
import { PlaygroundPage } from './playground-page.js';
import type { PlaygroundData } from './state/run-set.js';

const data = readPageData() as PlaygroundData;
// `lab` is the stored name of the playground's data.
const { challenge } = data.lab;
const page = challenge ? <ChallengePage data={data} challenge={challenge} /> : <PlaygroundPage {...data} />;
render(page, document.getElementById('app') ?? document.body);
