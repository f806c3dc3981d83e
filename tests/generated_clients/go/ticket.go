// Takes a ticket through its states, with a generated client.
package main

import (
	"context"
	"errors"
	"log"
	"os"
	"slices"

	"example.com/shop/jindou"
)

const id = "t-1001"

var team = []string{"mara", "omar"}

func must[T any](value T, _ any, err error) T {
	if err != nil {
		log.Panic(err)
	}
	return value
}

func check(holds bool, what string) {
	if !holds {
		log.Panic("wrong: ", what)
	}
}

func waiting() jindou.GroupRequest {
	one := jindou.PtrInt32(1)
	return jindou.GroupRequest{ChannelId: id, Members: []string{"rita"}, Observers: team, Notes: team,
		Labels: []string{"waiting"}, AlertObservers: one, AlertAgain: one, Frozen: jindou.PtrInt32(0)}
}

func takenBy(agent string, version *int64) jindou.GroupRequest {
	request := waiting()
	request.Members, request.Labels = []string{"rita", agent}, []string{"open"}
	request.SetUnread(1)
	request.SetAlertObservers(0)
	request.ExpectedVersion = version
	return request
}

func text(group, sender, content string) jindou.SendMessageRequest {
	return jindou.SendMessageRequest{ChannelId: &group, ChannelType: jindou.PtrInt32(2), FromUid: &sender,
		Header:  &jindou.SendHeader{RedDot: jindou.PtrInt32(1)},
		Payload: map[string]any{"type": 1, "content": content}}
}

func main() {
	config := jindou.NewConfiguration()
	config.Servers = jindou.ServerConfigurations{{URL: os.Getenv("JINDOU_URL")}}
	config.AddDefaultHeader("token", os.Getenv("JINDOU_TOKEN"))
	api, ctx := jindou.NewAPIClient(config), context.Background()
	set, send := api.SocialAPI.SetGroup(ctx).GroupRequest, api.MessagesAPI.SendMessage(ctx).SendMessageRequest

	ticket := must(set(waiting()).Execute()).Group
	sent := must(send(text(id, "rita", "It is cold")).Execute()).Data.MessageIdstr
	check(must(set(takenBy("mara", ticket.Version)).Execute()).Changed == 1, "the first agent")
	_, _, err := set(takenBy("omar", ticket.Version)).Execute()
	rejection, rejected := errors.AsType[*jindou.GenericOpenAPIError](err)
	check(rejected, "the second agent")
	conflict := rejection.Model().(jindou.GroupConflict)
	check(conflict.Code == "version_conflict" && conflict.Group.Members[0] == "mara", "the conflict")
	must(send(text(*ticket.NotesGroup, "mara", "Call first")).Execute())

	must(set(jindou.GroupRequest{ChannelId: id, Frozen: jindou.PtrInt32(1)}).Execute())
	closed := must(api.SocialAPI.DescribeGroup(ctx).DescribeGroupRequest(jindou.DescribeGroupRequest{ChannelId: id}).Execute())
	check(closed.Frozen == 1 && slices.Equal(closed.Notes, team), "the closed ticket")

	must(set(waiting()).Execute())
	unread := must(api.ConversationsAPI.CountUnread(ctx).CountUnreadRequest(jindou.CountUnreadRequest{Uid: "omar"}).Execute())
	check(unread.Unread == 2, "the unread ticket and its notes")

	// These calls have a field or a response with several forms.
	found := must(api.MessagesAPI.GetMessage(ctx).GetMessageRequest(
		jindou.GetMessageRequest{ChannelId: id, ChannelType: 2, MessageId: &sent}).Execute())
	check(found.Message.MessageIdstr == sent, "the message")
	must(api.ConversationsAPI.SyncConversations(ctx).SyncConversationsRequest(
		jindou.SyncConversationsRequest{Uid: "rita", MsgCount: jindou.PtrInt32(1)}).Execute())
	check(len(must(api.UsersAPI.GetOnlineStatus(ctx).RequestBody(team).Execute())) == 0, "the online status")
	settled := must(api.NodeAPI.Settle(ctx).SettleRequest(jindou.SettleRequest{TimeoutMs: jindou.PtrInt32(60_000)}).Execute())
	check(settled.Settled == 1, "the webhooks")
}
