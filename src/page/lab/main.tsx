import '../theme.css';
import './lab.css';
import { render } from 'preact';
import { unpackJson } from '../../output/json-trace/packed-json.js';
import { ChallengePage } from './challenge/page.js';
import { Laboratory } from './laboratory.js';
import type { LabData } from './state/run-set.js';

const data = unpackJson(JSON.parse(document.getElementById('data')?.textContent ?? '')) as LabData;
const { challenge } = data.lab;
const page = challenge ? <ChallengePage data={data} challenge={challenge} /> : <Laboratory {...data} />;
render(page, document.getElementById('app') ?? document.body);
