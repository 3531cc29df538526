// They play the same scenarios, and only the tests of one file surely share a process and what has been played in it.
import './lessons.js';
import './cases/cases.js';
import '../releases/releases.js';
import '../report/predict.js';
