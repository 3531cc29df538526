import type { ExampleName } from '../../../src/cli/new/templates/template.ts';

type Replacement = readonly [from: string, to: string];

/** For each rule of the homework, an edit of each example's handler that breaks it. */
export const brokenRules = {
  'rolls back after a commit': {
    go: ['committed = true', 'committed = false'],
    typescript: ['committed = true', 'committed = false'],
    python: ['committed = True', 'committed = False'],
    java: ['committed = true', 'committed = false'],
  },
  'wraps an error': {
    go: [
      'event); err != nil {\n\t\treturn OutcomeUnknown, err',
      'event); err != nil {\n\t\treturn OutcomeUnknown, struct{ error }{err}',
    ],
    typescript: ['} finally {', "} catch (cause) { throw new Error('failed', { cause }); } finally {"],
    python: ['    finally:', '    except Exception as error:\n        raise RuntimeError() from error\n    finally:'],
    java: ['} finally {', '} catch (SQLException error) { throw new SQLException(error); } finally {'],
  },
  'deduplicates by ticket': {
    go: ['ctx, event.EventID', 'ctx, event.TicketID'],
    typescript: ['(event.event_id)', '(event.ticket_id)'],
    python: ['event["event_id"]', 'event["ticket_id"]'],
    java: ['event.eventId()', 'event.ticketId()'],
  },
  'changes the event': {
    go: ['if err := repo.SaveHistory', 'event.ChangedAt = time.Now()\n\tif err := repo.SaveHistory'],
    typescript: ['await repo.saveHistory', "event.changed_at = 'now'; await repo.saveHistory"],
    python: ['repo.save_history(event)', 'event["changed_at"] = "now"; repo.save_history(event)'],
    java: ['saveHistory(event)', 'saveHistory(new Event(event.eventId(), "", "", "", null))'],
  },
  'ignores a failed commit': {
    go: ['err := repo.Commit(); err != nil', 'err := repo.Commit(); false'],
    typescript: ['await repo.commit()', 'await repo.commit().catch(() => {})'],
    python: ['repo.commit()', 'try: repo.commit()\n        except Exception: pass'],
    java: ['repo.commit();', 'try { repo.commit(); } catch (SQLException error) {}'],
  },
  'commits a duplicate': {
    go: ['return OutcomeAlreadyApplied', 'committed = repo.Commit() == nil\n\treturn OutcomeAlreadyApplied'],
    typescript: ["return 'already-applied';", "{ await repo.commit(); committed = true; return 'already-applied'; }"],
    python: ['return "already-applied"', 'repo.commit(); committed = True; return "already-applied"'],
    java: ['return "already-applied";', '{ repo.commit(); committed = true; return "already-applied"; }'],
  },
  'answers applied for a duplicate': {
    go: ['return OutcomeAlreadyApplied', 'return OutcomeApplied'],
    typescript: ["return 'already-applied'", "return 'applied'"],
    python: ['return "already-applied"', 'return "applied"'],
    java: ['return "already-applied"', 'return "applied"'],
  },
  'retries a commit': {
    go: ['repo.Commit(); err != nil', 'repo.Commit(); err != nil && repo.Commit() != nil'],
    typescript: ['await repo.commit()', 'await repo.commit().catch(() => repo.commit())'],
    python: ['repo.commit()', 'try: repo.commit()\n        except Exception: repo.commit()'],
    java: ['repo.commit();', 'try { repo.commit(); } catch (SQLException error) { repo.commit(); }'],
  },
  'does not roll back after a failed commit': {
    go: ['if err := repo.Commit()', 'committed = true\n\tif err := repo.Commit()'],
    typescript: ['await repo.commit()', 'committed = true; await repo.commit()'],
    python: ['repo.commit()', 'committed = True; repo.commit()'],
    java: ['repo.commit();', 'committed = true; repo.commit();'],
  },
  'rolls back twice': {
    go: ['if !inserted {', 'if !inserted {\n\trepo.Rollback()'],
    typescript: ["return 'already-applied';", "{ await repo.rollback().catch(() => {}); return 'already-applied'; }"],
    python: ['return "already-applied"', 'repo.rollback(); return "already-applied"'],
    java: ['return "already-applied";', '{ repo.rollback(); return "already-applied"; }'],
  },
  'rolls back after a failed begin': {
    go: ['repo.Begin(ctx); err != nil {', 'repo.Begin(ctx); err != nil {\n\trepo.Rollback()'],
    typescript: [
      'await repo.begin();',
      'await repo.begin().catch(async (error) => { await repo.rollback(); throw error; });',
    ],
    python: ['repo.begin()', 'try: repo.begin()\n    except Exception: repo.rollback(); raise'],
    java: ['repo.begin();', 'try { repo.begin(); } catch (SQLException error) { repo.rollback(); throw error; }'],
  },
  'reports a failed rollback': {
    go: ['return OutcomeAlreadyApplied, nil', 'committed = true\n\treturn OutcomeAlreadyApplied, repo.Rollback()'],
    typescript: ['repo.rollback().catch(() => {})', 'repo.rollback()'],
    python: ['pass  #', 'raise  #'],
    java: ['(SQLException _) {', '(SQLException error) { throw error;'],
  },
} as const satisfies Record<string, Record<ExampleName, Replacement>>;

export type BrokenRule = keyof typeof brokenRules;

/** A failed comparison in each language's test, as opposed to a compiler error. */
export const failedComparison = /want: [bB]egin|expected: 'begin/;
