// Takes a ticket through its states, with a generated client.
import org.openapitools.client.api.ConversationsApi;
import org.openapitools.client.api.MessagesApi;
import org.openapitools.client.api.NodeApi;
import org.openapitools.client.api.SocialApi;
import org.openapitools.client.api.UsersApi;
import org.openapitools.client.model.*;

final String ID = "t-1001";
final List<String> TEAM = List.of("mara", "omar");

GroupRequest waiting() {
  return new GroupRequest().channelId(ID).members(List.of("rita")).observers(TEAM).notes(TEAM)
      .labels(List.of("waiting")).alertObservers(1).alertAgain(1).frozen(0);
}

GroupRequest takenBy(String agent, long version) {
  return waiting().members(List.of("rita", agent)).unread(1).labels(List.of("open"))
      .alertObservers(0).expectedVersion(version);
}

SendMessageRequest text(String group, String sender, String content) {
  return new SendMessageRequest().channelId(group).channelType(2).fromUid(sender)
      .header(new SendHeader().redDot(1)).payload(Map.of("type", 1, "content", content));
}

void main() throws Exception {
  var client = Connection.open(System.getenv("JINDOU_URL"), System.getenv("JINDOU_TOKEN"));
  var groups = new SocialApi(client);
  var messages = new MessagesApi(client);
  var chats = new ConversationsApi(client);

  var ticket = groups.setGroup(waiting().name("Heating").extra(Map.of("ticket", 1001))).getGroup();
  var id = messages.sendMessage(text(ID, "rita", "It is cold")).getData().getMessageIdstr();
  assert groups.setGroup(takenBy("mara", ticket.getVersion())).getChanged() == 1;
  try {
    groups.setGroup(takenBy("omar", ticket.getVersion()));
    assert false : "both agents have taken the ticket";
  } catch (Exception error) {
    assert Connection.bodyOf(error).contains("version_conflict");
  }
  messages.sendMessage(text(ticket.getNotesGroup(), "mara", "Call first"));

  // A generated request must not send an empty list or map for a field that was not set.
  groups.setGroup(new GroupRequest().channelId(ID).frozen(1));
  groups.setGroupSettings(new SetGroupSettingsRequest().channelId(ID).channelType(2).readOnly(1));
  groups.setProfile(new SetProfileRequest().channelId(ID).channelType(2).name("Closed"));
  var closed = groups.describeGroup(new DescribeGroupRequest().channelId(ID));
  assert closed.getFrozen() == 1 && closed.getMembers().equals(List.of("mara", "rita")) : closed;
  assert closed.getLabels().equals(List.of("open")) && closed.getNotes().equals(TEAM) : closed;
  assert closed.getExtra().equals(Map.of("ticket", 1001)) : closed;

  groups.setGroup(waiting());
  assert chats.countUnread(new CountUnreadRequest().uid("omar")).getUnread() == 2;

  // These calls have a field or a response with several forms.
  var found = messages.getMessage(new GetMessageRequest().channelId(ID).channelType(2).messageId(id));
  assert found.toString().contains(id) : found;
  assert chats.syncConversations(new SyncConversationsRequest().uid("rita").msgCount(1)) instanceof List;
  assert new UsersApi(client).getOnlineStatus(TEAM).isEmpty();
  assert new NodeApi(client).settle(new SettleRequest().timeoutMs(60_000)).getSettled() == 1;
}
