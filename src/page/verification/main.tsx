import '../theme.css';
import { render } from 'preact';
import { unpackJson } from '../../common/html/packed-json.ts';
import type { VerificationData } from '../../verify/report/page/verification-data.ts';
import { Report } from './report.ts';
import { Verification } from './verification.tsx';
import './report.css';
import './map.css';

const data = unpackJson(JSON.parse(document.getElementById('data')?.textContent ?? '')) as VerificationData;
const report = new Report(document.getElementById('report') as HTMLElement);
render(<Verification data={data} report={report} />, document.getElementById('app') as HTMLElement);
