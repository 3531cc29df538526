import { expect, test } from 'vitest';
import { clientCommitRules } from '../../../support/kafka/rules/client-commit.ts';
import { commitRules } from '../../../support/kafka/rules/commit.ts';
import { commitAnswerRules } from '../../../support/kafka/rules/commit-answers.ts';
import { cooperativeRules } from '../../../support/kafka/rules/cooperative.ts';
import { groupRules } from '../../../support/kafka/rules/group.ts';
import { logRules } from '../../../support/kafka/rules/log.ts';
import { offsetCommitRules } from '../../../support/kafka/rules/offset-commit.ts';
import { positionRules } from '../../../support/kafka/rules/position.ts';
import { producerRules } from '../../../support/kafka/rules/producer.ts';
import { retentionRules } from '../../../support/kafka/rules/retention.ts';
import { sendingRules } from '../../../support/kafka/rules/sending.ts';
import { staticMemberRules } from '../../../support/kafka/rules/static-member.ts';
import { transactionalProducerRules } from '../../../support/kafka/rules/transactional-producer.ts';

const rules = [
  ...logRules,
  ...positionRules,
  ...commitRules,
  ...producerRules,
  ...clientCommitRules,
  ...commitAnswerRules,
  ...retentionRules,
  ...sendingRules,
  ...groupRules,
  ...staticMemberRules,
  ...offsetCommitRules,
  ...cooperativeRules,
  ...transactionalProducerRules,
];

test.each(rules.map((rule) => [`${rule.rule}: ${rule.says}`, rule] as const))('%s', (_, { seen, expected }) => {
  expect(seen()).toEqual(expected);
});

// Otherwise, removing a rule's last test case would go unnoticed.
test('every simulated rule has a test case', () => {
  expect([...new Set(rules.map(({ rule }) => rule))].sort()).toEqual(
    [
      'L1',
      'L2',
      'L3',
      'L4',
      'L6',
      'L8',
      'L9',
      'L10',
      'L11',
      'C1',
      'C2',
      'C3',
      'C4',
      'C5',
      'C6',
      'C7',
      'C8',
      'C9',
      'C10',
      'C11',
      'C12',
      'C13',
      'C14',
      '1.3',
      'G1',
      'G2',
      'G3',
      'G4',
      'G5',
      'G6',
      'G7',
      'G10',
      'G11',
      'R1',
      'R2',
      'R3',
      'R4',
      'R5',
      'R6',
      'P1',
      'P2',
      'P3',
      'P4',
      'P5',
      'P7',
      'L5',
      'L7',
      'G13',
      'G15',
      'G17',
      'G18',
      'X1',
      'X2',
      'X7',
      'X8',
      'X9',
    ].sort(),
  );
});
