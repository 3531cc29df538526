import '../theme.css';
import './controls.css';
import { render } from 'preact';
import { unpackJson } from '../../output/json-trace/packed-json.js';
import { ChallengePage } from './challenge/page.js';
import { PlaygroundPage } from './playground-page.js';
import type { PlaygroundData } from './state/run-set.js';

const data = unpackJson(JSON.parse(document.getElementById('data')?.textContent ?? '')) as PlaygroundData;
const { challenge } = data.lab;
const page = challenge ? <ChallengePage data={data} challenge={challenge} /> : <PlaygroundPage {...data} />;
render(page, document.getElementById('app') ?? document.body);
