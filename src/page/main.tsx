import './theme.css';
import { render } from 'preact';
import { readPageData } from './player/page-data.js';
import { Player } from './player/player.js';
import { ReadOnlyChallenge } from './site/without-playground.js';

const data = readPageData();
const challenge = data.lab?.challenge;
const page = challenge ? <ReadOnlyChallenge data={data} challenge={challenge} /> : <Player {...data} />;
render(page, document.getElementById('app') ?? document.body);
