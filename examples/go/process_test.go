// Tests the calls and the result of the handler, which SQL does not show. It needs no database.
package main

import (
	"context"
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"
)

var (
	resolvedEvent = Event{"event-ticket-900", "ticket-42", "open", "resolved", time.Date(2026, 10, 3, 8, 0, 0, 0, time.UTC)}
	closedEvent   = Event{"event-ticket-901", "ticket-42", "resolved", "closed", time.Date(2026, 10, 3, 8, 1, 0, 0, time.UTC)}
)

func TestNewEvent(t *testing.T) {
	repo := newFakeRepository(t)
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Commit -> applied")
}

func TestDuplicate(t *testing.T) {
	repo := newFakeRepository(t)
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Commit -> applied")
	repo.deliver(resolvedEvent, "Begin, TryInbox, Rollback -> already-applied")
}

func TestAnotherEventOfTheTicket(t *testing.T) {
	repo := newFakeRepository(t)
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Commit -> applied")
	repo.deliver(closedEvent, "Begin, TryInbox, SaveHistory, Commit -> applied")
}

func TestBeginFails(t *testing.T) {
	repo := newFakeRepository(t)
	repo.deliver(resolvedEvent, "Begin -> unknown, the same error", "Begin")
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Commit -> applied")
}

func TestTryInboxFails(t *testing.T) {
	repo := newFakeRepository(t)
	repo.deliver(resolvedEvent, "Begin, TryInbox, Rollback -> unknown, the same error", "TryInbox")
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Commit -> applied")
}

func TestSaveHistoryFails(t *testing.T) {
	repo := newFakeRepository(t)
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Rollback -> unknown, the same error", "SaveHistory")
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Commit -> applied")
}

func TestCommitFails(t *testing.T) {
	repo := newFakeRepository(t)
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Commit, Rollback -> unknown, the same error", "Commit")
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Commit -> applied")
}

func TestCommitReplyIsLost(t *testing.T) {
	repo := newFakeRepository(t)
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Commit, Rollback -> unknown, the same error", "reply")
	repo.deliver(resolvedEvent, "Begin, TryInbox, Rollback -> already-applied")
}

func TestRollbackFailsForADuplicate(t *testing.T) {
	repo := newFakeRepository(t)
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Commit -> applied")
	repo.deliver(resolvedEvent, "Begin, TryInbox, Rollback -> already-applied", "Rollback")
}

func TestRollbackFailsAfterAnError(t *testing.T) {
	repo := newFakeRepository(t)
	repo.deliver(resolvedEvent, "Begin, TryInbox, Rollback -> unknown, the same error", "TryInbox", "Rollback")
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Rollback -> unknown, the same error", "SaveHistory", "Rollback")
	repo.deliver(resolvedEvent, "Begin, TryInbox, SaveHistory, Commit, Rollback -> unknown, the same error", "Commit", "Rollback")
}

// A repository in memory that records its calls. Each failure happens once.
type fakeRepository struct {
	t        *testing.T
	stored   map[string]bool
	event    Event
	calls    []string
	failures map[string]bool
	firstErr error
}

type callerKey struct{}

func newFakeRepository(t *testing.T) *fakeRepository {
	return &fakeRepository{t: t, stored: map[string]bool{}}
}

// Delivers an event while the listed calls fail, and compares the calls and the result.
func (r *fakeRepository) deliver(event Event, want string, failures ...string) {
	r.t.Helper()
	r.event, r.calls, r.failures, r.firstErr = event, nil, map[string]bool{}, nil
	for _, name := range failures {
		r.failures[name] = true
	}
	outcome, err := ProcessHistoryOnce(context.WithValue(context.Background(), callerKey{}, true), r, event)
	got := fmt.Sprintf("%s -> %s", strings.Join(r.calls, ", "), outcome)
	if err != nil && err == r.firstErr {
		got += ", the same error"
	} else if err != nil {
		got += fmt.Sprintf(", another error: %v", err)
	}
	if got != want {
		r.t.Fatalf("%s, failures %v\n got: %s\nwant: %s", event.EventID, failures, got, want)
	}
}

func (r *fakeRepository) call(name string, hasRightArguments bool) error {
	if hasRightArguments {
		r.calls = append(r.calls, name)
	} else {
		r.calls = append(r.calls, name+"(wrong arguments)")
	}
	return r.fail(name)
}

func (r *fakeRepository) fail(name string) error {
	if !r.failures[name] {
		return nil
	}
	delete(r.failures, name)
	err := errors.New(name + " failed")
	if r.firstErr == nil {
		r.firstErr = err
	}
	return err
}

func isFromCaller(ctx context.Context) bool { return ctx.Value(callerKey{}) != nil }

func (r *fakeRepository) Begin(ctx context.Context) error { return r.call("Begin", isFromCaller(ctx)) }

func (r *fakeRepository) TryInbox(ctx context.Context, eventID string) (bool, error) {
	err := r.call("TryInbox", isFromCaller(ctx) && eventID == r.event.EventID)
	return err == nil && !r.stored[eventID], err
}

func (r *fakeRepository) SaveHistory(ctx context.Context, event Event) error {
	return r.call("SaveHistory", isFromCaller(ctx) && event == r.event)
}

func (r *fakeRepository) Commit() error {
	if err := r.call("Commit", true); err != nil {
		return err
	}
	r.stored[r.event.EventID] = true
	// The failure "reply" means that the server committed, but its reply was lost.
	return r.fail("reply")
}

func (r *fakeRepository) Rollback() error { return r.call("Rollback", true) }
