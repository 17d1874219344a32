//go:build slow

package main

import (
	"context"
	"fmt"
	"iter"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"connectrpc.com/connect/v2"
	"google.golang.org/protobuf/proto"
	"google.golang.org/protobuf/types/known/emptypb"

	"github.com/cajun-go/cajun"
	"github.com/cajun-go/cajun/cajuntest"
	chatv1 "github.com/cajun-go/cajun/examples/gen/chat/v1"
	"github.com/cajun-go/cajun/examples/gen/chat/v1/chatv1cajun"
	"github.com/cajun-go/cajun/internal/test/support/bubble"
)

// office is a chat in fake time. Its users ann and bob are members of the channel general.
type office struct {
	*cajuntest.Cluster
	t        *testing.T
	node     *cajun.Node
	general  chatv1cajun.ChannelPid
	ann, bob context.Context
}

func inOffice(t *testing.T, test func(*testing.T, office)) {
	bubble.Test(t, func(t *testing.T) {
		c := cajuntest.Start(t, 3, hostChat())
		ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
		defer cancel()
		o := office{Cluster: c, t: t, node: c.Client(), ann: cajun.WithPrincipal(ctx, "ann"), bob: cajun.WithPrincipal(ctx, "bob")}
		o.general = chatv1cajun.NewChannelPid(o.node, "general")
		o.join("ann", "general")
		o.join("bob", "general")
		test(t, o)
	})
}

func (o office) ok(_ any, err error) {
	o.t.Helper()
	if err != nil {
		o.t.Fatal(err)
	}
}

func (o office) user(name string) chatv1cajun.UserPid { return chatv1cajun.NewUserPid(o.node, name) }

func (o office) join(user, channel string) {
	o.t.Helper()
	o.ok(o.user(user).Join(o.t.Context(), &chatv1.JoinRequest{Channel: channel}))
}

// post posts the numbers from first to last as ann.
func (o office) post(channel string, first, last int) {
	o.t.Helper()
	for i := first; i <= last; i++ {
		o.ok(chatv1cajun.NewChannelPid(o.node, channel).Post(o.ann, &chatv1.PostRequest{Text: fmt.Sprint(i)}))
	}
}

// results returns a function that waits for the next result of a watch.
func results[R any](t *testing.T, watch iter.Seq2[R, error]) func() (R, error) {
	next, stop := iter.Pull2(watch)
	t.Cleanup(stop)
	return func() (R, error) {
		reply, err, ok := next()
		if !ok {
			t.Fatal("the watch has ended")
		}
		return reply, err
	}
}

// await skips the results of a watch until it has the wanted one.
func await[R proto.Message](t *testing.T, next func() (R, error), want R) {
	t.Helper()
	for last := proto.Message(nil); !proto.Equal(last, want); {
		reply, err := next()
		if err != nil {
			t.Fatalf("%v after {%v}; want {%v}", err, last, want)
		}
		last = reply
	}
}

func TestLogAndHistory(t *testing.T) {
	inOffice(t, func(t *testing.T, o office) {
		const before, all = 2*pageSize + 1, 4*pageSize + 7
		o.post("general", 1, before)
		next := results(t, cajun.Watch(o.bob, o.general.Messages, &chatv1.MessagesRequest{}))
		newest, err := next()
		if err != nil || len(newest.GetMessages()) != pageSize {
			t.Fatalf("the first reply has %d messages, %v; want a page", len(newest.GetMessages()), err)
		}
		o.Kill(o.Owner(o.general))
		o.post("general", before+1, all)
		log := newest.GetMessages()
		for log[len(log)-1].GetNumber() < all {
			reply, err := next()
			o.ok(reply, err)
			log = append(log, reply.GetMessages()...)
		}
		for older := newest.GetOlder(); older != nil; {
			reply, err := o.general.History(o.bob, older)
			o.ok(reply, err)
			log, older = append(reply.GetMessages(), log...), reply.GetOlder()
		}
		for i, m := range log {
			if m.GetText() != fmt.Sprint(i+1) || m.GetAuthor() != "ann" {
				t.Fatalf("message %d is {%v}", i+1, m)
			}
		}
	})
}

func TestUnread(t *testing.T) {
	inOffice(t, func(t *testing.T, o office) {
		bob := o.user("bob")
		next := results(t, cajun.Watch(o.bob, bob.Unread, &emptypb.Empty{}))
		expect := func(channels ...*chatv1.Membership) {
			t.Helper()
			await(t, next, &chatv1.UnreadResponse{Channels: channels})
		}
		o.join("ann", "lunch")
		o.post("lunch", 1, 5) // before bob is a member
		o.join("bob", "lunch")
		o.post("lunch", 6, 7)
		o.join("bob", "lunch") // changes nothing
		o.post("general", 1, 3)
		lunch := &chatv1.Membership{Channel: "lunch", Unread: 2, Members: 2}
		expect(&chatv1.Membership{Channel: "general", Unread: 3, Members: 2}, lunch)

		o.ok(bob.MarkRead(o.bob, &chatv1.MarkReadRequest{Channel: "general", Number: 2}))
		o.ok(bob.MarkRead(o.bob, &chatv1.MarkReadRequest{Channel: "general", Number: 1})) // arrives late
		for range 2 {
			o.ok(o.user("ann").Leave(o.ann, &chatv1.LeaveRequest{Channel: "general"}))
		}
		general := &chatv1.Membership{Channel: "general", Unread: 1, Members: 1}
		expect(general, lunch)

		o.ok(bob.Leave(o.bob, &chatv1.LeaveRequest{Channel: "lunch"}))
		o.ok(bob.MarkRead(o.bob, &chatv1.MarkReadRequest{Channel: "lunch", Number: 7})) // must not join again
		expect(general)
	})
}

func TestTypingExpires(t *testing.T) {
	inOffice(t, func(t *testing.T, o office) {
		typing := chatv1cajun.NewTypingPid(o.node, "general")
		next := results(t, cajun.Watch(o.bob, typing.Who, &emptypb.Empty{}))
		o.ok(typing.Start(o.ann, &emptypb.Empty{}))
		o.ok(typing.Start(o.bob, &emptypb.Empty{}))
		await(t, next, &chatv1.WhoResponse{Users: []string{"ann", "bob"}})
		o.Advance(typingFor / 2)
		o.ok(typing.Start(o.bob, &emptypb.Empty{}))
		await(t, next, &chatv1.WhoResponse{Users: []string{"bob"}})
		await(t, next, &chatv1.WhoResponse{})
	})
}

func TestLeavingRevokes(t *testing.T) {
	inOffice(t, func(t *testing.T, o office) {
		typing := chatv1cajun.NewTypingPid(o.node, "general")
		messages := results(t, cajun.Watch(o.bob, o.general.Messages, &chatv1.MessagesRequest{}))
		who := results(t, cajun.Watch(o.bob, typing.Who, &emptypb.Empty{}))
		o.ok(messages())
		o.ok(who())
		o.ok(o.user("bob").Leave(o.bob, &chatv1.LeaveRequest{Channel: "general"}))
		o.post("general", 1, 1)
		o.ok(typing.Start(o.ann, &emptypb.Empty{}))
		for name, err := range map[string]error{
			"the watch of Messages": errorOf(messages()),
			"the watch of Who":      errorOf(who()),
			"History":               errorOf(o.general.History(o.bob, &chatv1.HistoryRequest{Before: 2})),
			"Post":                  errorOf(o.general.Post(o.bob, &chatv1.PostRequest{Text: "hi"})),
			"Start":                 errorOf(typing.Start(o.bob, &emptypb.Empty{})),
		} {
			if connect.CodeOf(err) != connect.CodePermissionDenied {
				t.Errorf("%s: %v; want a refusal", name, err)
			}
		}
	})
}

func errorOf(_ any, err error) error { return err }

func TestChannelsHaveALimit(t *testing.T) {
	d := &directory{&chatv1.DirectoryState{}}
	for i := range maxChannels + 1 {
		if _, err := d.Add(t.Context(), &chatv1.JoinRequest{Channel: fmt.Sprint(i)}); (err != nil) != (i == maxChannels) {
			t.Fatalf("channel %d: %v", i+1, err)
		}
	}
}

// TestSite checks what the site refuses.
func TestSite(t *testing.T) {
	inOffice(t, func(t *testing.T, o office) {
		site := newSite(o.Node(0))
		const join, post = "ann/chat.v1.User/Join", "general/chat.v1.Channel/Post"
		for _, c := range []struct {
			user, path, body string
			want             int
		}{
			{"ann", post, `{"text": "` + strings.Repeat("ä", maxText) + `"}`, http.StatusOK},
			{"ann", post, `{"text": "` + strings.Repeat("a", maxText+1) + `"}`, http.StatusBadRequest},
			{"ann", post, `{"text": " \n"}`, http.StatusBadRequest},
			{"", post, `{"text": "hi"}`, http.StatusUnauthorized},
			{"a<b>c", post, `{"text": "hi"}`, http.StatusUnauthorized},
			{"eve", post, `{"text": "hi"}`, http.StatusForbidden},
			{"eve", "ann/chat.v1.User/Unread", `{}`, http.StatusForbidden},
			{"eve", "other/chat.v1.Directory/List", `{}`, http.StatusForbidden},
			{"eve", "general/chat.v1.Channel/Add", `{"user": "eve"}`, http.StatusNotFound},
			{"eve", "general/chat.v1.Channel/Remove", `{"user": "ann"}`, http.StatusNotFound},
			{"eve", "general/chat.v1.Channel/Summarize", `{}`, http.StatusNotFound},
			{"ann", join, `{"channel": "a/b"}`, http.StatusBadRequest},
			{"ann", join, `{"channel": "a", "topic": "` + strings.Repeat("a", maxTopic+1) + `"}`, http.StatusBadRequest},
		} {
			r := httptest.NewRequest(http.MethodPost, "http://127.0.0.1/keys/"+c.path, strings.NewReader(c.body))
			r.Header.Set("Content-Type", "application/json")
			r.Header.Set("Authorization", "Name "+c.user)
			w := httptest.NewRecorder()
			site.ServeHTTP(w, r)
			if w.Code != c.want {
				t.Errorf("%q calls %s with %.40s: status %d, %s; want %d", c.user, c.path, c.body, w.Code, w.Body, c.want)
			}
		}
		list, err := chatv1cajun.NewDirectoryPid(o.node, directoryKey).List(o.ann, &emptypb.Empty{})
		if names := slices.Collect(maps.Keys(list.GetTopics())); err != nil || !slices.Equal(names, []string{"general"}) {
			t.Errorf("the channels are %q, %v; want only general", names, err)
		}
	})
}
