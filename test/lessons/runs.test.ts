// These tests run the same scenarios. Keeping them in one file puts them in one process, so each scenario runs only
// once.
import './lessons.js';
import './cases/cases.js';
import '../simulator/invariants/lessons-with-gaps.js';
import '../output/report/predict.js';
import './listings.js';
