import '../theme.css';
import './lab.css';
import { render } from 'preact';
import { unpackJson } from '../../document/packed-json.js';
import { Laboratory } from './laboratory.js';
import type { LabData } from './state/run-set.js';

const data = unpackJson(JSON.parse(document.getElementById('data')?.textContent ?? '')) as LabData;
render(<Laboratory {...data} />, document.getElementById('app') ?? document.body);
