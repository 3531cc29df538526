// These tests play the same scenarios. As one file they run in one process, so each scenario is played only once.
import './lessons.js';
import './cases/cases.js';
import '../simulator/invariants/lessons-with-gaps.js';
import '../output/report/predict.js';
