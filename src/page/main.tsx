import './theme.css';
import { render } from 'preact';
import { unpackJson } from '../output/json-trace/packed-json.js';
import type { PageData } from '../output/json-trace/page-data.js';
import { Player } from './player/player.js';

const data = unpackJson(JSON.parse(document.getElementById('data')?.textContent ?? '')) as PageData;
render(<Player {...data} />, document.getElementById('app') ?? document.body);
