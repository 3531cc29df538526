import './theme.css';
import { render } from 'preact';
import { readPageData } from './player/page-data.js';
import { Player } from './player/player.js';

const data = readPageData();
render(<Player {...data} />, document.getElementById('app') ?? document.body);
