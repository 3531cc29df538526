import './theme.css';
import { render } from 'preact';
import { readPageData } from './player/page-data.ts';
import { Player } from './player/player.tsx';
import { ReadOnlyChallenge } from './site/without-playground.tsx';

const data = readPageData();
const challenge = data.lab?.challenge;
const page = challenge ? <ReadOnlyChallenge data={data} challenge={challenge} /> : <Player {...data} />;
render(page, document.getElementById('app') ?? document.body);
