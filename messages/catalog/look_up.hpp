#pragma once

#include "messages/basics/ids.hpp"
#include "messages/basics/reply.hpp"
#include "messages/chat/conversations/catch_up_queries.hpp"
#include "messages/chat/conversations/fetch_listed_chats.hpp"
#include "messages/chat/conversations/fetch_mentions.hpp"
#include "messages/chat/conversations/fetch_settings.hpp"
#include "messages/chat/files/file_queries.hpp"
#include "messages/chat/groups/fetch_group.hpp"
#include "messages/chat/groups/fetch_labels.hpp"
#include "messages/chat/groups/fetch_sanctions.hpp"
#include "messages/chat/groups/fetch_watcher_chats.hpp"
#include "messages/chat/groups/social_queries.hpp"
#include "messages/chat/history/retention.hpp"
#include "messages/chat/history/revision.hpp"
#include "messages/chat/invites/fetch_invites.hpp"
#include "messages/chat/marks/mark_queries.hpp"
#include "messages/chat/polls/fetch_polls.hpp"
#include "messages/chat/presence/presence_queries.hpp"
#include "messages/chat/push/push_facts.hpp"
#include "messages/chat/push/push_queries.hpp"
#include "messages/chat/reactions/reaction_queries.hpp"
#include "messages/chat/reminders/fetch_due_reminders.hpp"
#include "messages/chat/reminders/fetch_reminder_page.hpp"
#include "messages/chat/reports/report_queries.hpp"
#include "messages/chat/streams/fetch_answers.hpp"
#include "messages/chat/streams/message_event.hpp"
#include "messages/chat/threads/fetch_stale_quotes.hpp"
#include "messages/chat/threads/thread_queries.hpp"
#include "messages/log/queries/browse.hpp"
#include "messages/log/queries/data_owner.hpp"
#include "messages/log/queries/fetch_each.hpp"
#include "messages/log/queries/log_page.hpp"
#include "messages/log/queries/repair_query.hpp"
#include "messages/policy/access_queries.hpp"
#include "messages/pools/reads.hpp"
#include "messages/raft/raft_host.hpp"
#include "messages/tables/fetch_rows.hpp"

#include <concepts>
#include <map>
#include <string>
#include <variant>
#include <vector>

/// The queries of the node API to the applier. Each query does only a small
/// amount of work, because the applier applies no entries in the meantime.
namespace jindou {

/// Asks for the streams of some messages. The streams of each message are
/// sorted by key, or by `place` if they have one.
/// Shape: the response follows the order of `client_msg_nos`. It covers the
/// first message, and as many further ones as can be read quickly.
struct fetch_streams {
  channel_key channel;
  std::vector<std::string> client_msg_nos;
  reply_ptr<std::vector<std::vector<stream_state>>> answer;
  /// The sequence number of each message. Without them, the response has the
  /// streams that belong to no particular sender.
  std::vector<message_seq> seqs = {};
  /// If it is set, the response has the streams that an event with this
  /// `from_uid` would change. `seqs` then has the `stream_owner::seq`.
  std::optional<std::string> event_sender = {};
};

/// Identifies a message that was sent with `is_stream`.
struct stream_origin {
  /// The channel, with the id under which it is stored.
  channel_key channel;
  std::string from_uid;
  message_id id = 0;
};

/// Asks for the last streamed message with `client_msg_no` in each Raft group
/// of this node. If `channel` has such a message, the response has only that.
/// Groups know these messages from feature level 2 on, until they remove them.
struct fetch_stream_origins {
  channel_key channel;
  std::string client_msg_no;
  reply_ptr<std::vector<stream_origin>> answer;
};

/// The result of one step of the search for the message that owns a stream.
struct stream_owner {
  /// The newest readable message with the `client_msg_no`, or 0.
  message_seq seq = 0;
  /// The search must continue from this sequence number, unless it is 0.
  message_seq rest = 0;
  /// True if the channel has hidden, removed or expired messages. A removed
  /// message leaves no record, so any of them may have been the owner.
  bool may_be_removed = false;
  /// These describe the message `seq`. The id is 0 if its record is corrupt.
  message_id id = 0;
  std::string from_uid = {};
  bool is_streamed = false;
};

/// Searches a channel for the message that owns the streams of `client_msg_no`,
/// from the sequence number `up_to` downwards.
struct fetch_stream_owner {
  channel_key channel;
  std::string client_msg_no;
  message_seq up_to = ~message_seq{0};
  reply_ptr<stream_owner> answer;
};

/// Asks, for messages of any channels, whether reads still return them as
/// they were sent. So the response is false for an edited message.
/// Shape: the response follows the order of `messages`. It is false for a
/// message whose group cannot be read.
struct fetch_readable {
  struct message {
    channel_key channel;
    message_seq seq = 0;
  };

  std::vector<message> messages;
  reply_ptr<std::vector<bool>> answer;
};

/// What happens with a RECV that the client has not acknowledged.
enum class retry_verdict : std::uint8_t {
  /// The receiver's membership has ended, or the group cannot be read.
  skip,
  as_sent,
  /// The message is edited or no longer readable.
  changed,
};

/// Asks whether RECVs may be sent again.
/// Shape: the response follows the order of `messages`.
struct fetch_retries {
  struct message {
    channel_key channel;
    message_seq seq = 0;
    std::string uid;
  };

  std::vector<message> messages;
  reply_ptr<std::vector<retry_verdict>> answer;
};

/// A range of sequence numbers from `first` to `last`, inclusive. Message ids
/// increase within the range.
struct seq_span {
  message_seq first = 1;
  message_seq last = 0;

  bool operator==(const seq_span&) const = default;
};

/// Asks, for each message id, for the range of the channel's sequence numbers
/// that can contain that message.
struct fetch_id_spans {
  channel_key channel;
  std::vector<message_id> ids;
  reply_ptr<std::vector<seq_span>> answer;
};

/// The messages of a channel whose `client_msg_no` may be one of the requested
/// ones. The caller must read each message to be sure.
struct number_candidates {
  /// The sequence numbers of the candidates, newest first.
  std::vector<message_seq> seqs;
  /// The messages up to this sequence number have not been searched yet. 0
  /// means that the search is complete.
  message_seq rest = 0;
};

/// Searches a channel for messages that may have one of `client_msg_nos`, from
/// the sequence number `up_to` downwards.
struct fetch_candidates {
  channel_key channel;
  std::vector<std::string> client_msg_nos;
  message_seq up_to = ~message_seq{0};
  reply_ptr<number_candidates> answer;
};

/// Asks for the read position (a sequence number) that leaves exactly `unread`
/// unread messages up to the sequence number `last`. Expired messages do not
/// count as unread.
struct fetch_read_to {
  channel_key channel;
  message_seq last = 0;
  message_seq unread = 0;
  reply_ptr<message_seq> answer;
  /// The reader, for whom the presses on the own cards are unread.
  std::string uid = {};
};

/// Asks for the value of the stored key `name`, which a `control_put` command
/// has written. The key is mapped to a Raft group in the same way as a user id.
/// An empty response means that there is no value.
struct fetch_note {
  std::string name;
  reply_ptr<std::string> answer;
  /// Without it, the name selects the Raft group.
  std::optional<group_id> group = {};
};

/// Asks for the retention policies and progress of a channel. If the channel id
/// is empty, it asks for the policy of the channel type.
struct fetch_retention {
  channel_key channel;
  reply_ptr<retention_view> answer;
};

/// An edited or deleted message in its current state.
struct message_change {
  change_number change = 0;
  channel_key channel;
  stored_message message;
  /// Only a query for a whole Raft group reads it.
  command::change_author by = {};
};

struct revision_page {
  /// Ascending by `change`. Each message appears once, at its latest change.
  /// Edited messages that retention has hidden are left out.
  std::vector<message_change> changes;
  /// The next page continues after this number. If it is below `latest`, more
  /// changes follow.
  change_number passed = 0;
  /// No change that this node has applied in the group has a higher number.
  change_number latest = 0;
  /// For one channel: retention has hidden its messages up to here.
  message_seq hidden_to = 0;
};

/// Asks for the edits and deletions after a change number. If the id of
/// `channel` is empty, it asks for those of all channels of `group`. With a
/// `limit` of 0, it asks only for the latest change number.
struct fetch_revisions {
  channel_key channel;
  change_number after = 0;
  std::size_t limit = 0;
  reply_ptr<revision_page> answer;
  group_id group = 0;
};

using control_values = std::map<std::string, std::string>;

/// Asks for all key-value pairs of the control group, which is the Raft group
/// that stores cluster-wide data. There are only a few of them.
struct fetch_control {
  reply_ptr<control_values> answer;
};

/// A value that a `control_put` command has stored in a data group.
struct named_value {
  group_id group = 0;
  std::string name;
  std::string value;
};

/// Asks for the values whose names begin with `prefix`.
/// If `group` is 0, it asks for those of all readable data groups. The values
/// of each group are sorted by name. Shape: the writers of these values limit
/// their number.
struct fetch_named_values {
  std::string prefix;
  group_id group = 0;
  reply_ptr<std::vector<named_value>> answer;
};

/// Starts a state checkpoint of a group, unless one is being written. The
/// response is the last applied log index, and does not wait for the disk.
struct start_checkpoint {
  group_id group = 0;
  reply_ptr<std::uint64_t> answer;
};

// -- the owner of each query's data -------------------------------------------

// `owner_of` names whose data a query reads. It is the only routing rule: the
// applier reads the replica of that owner, and the node API waits for a read
// barrier in the same Raft group. A query without an overload does not compile.
// One that returns `data_owners` also needs its own handler in `applier_reads`.

template <class T, class... Types>
concept listed_in = (std::same_as<T, Types> || ...);

/// For `fetch_stream_origins`, the applier also reads the other groups as far
/// as this node has applied them.
template <
  listed_in<fetch_channel, fetch_members, fetch_streams, fetch_stream_origins,
            fetch_stream_owner, fetch_id_spans, fetch_candidates, fetch_read_to,
            fetch_retention, fetch_member_facts, fetch_successors, fetch_group,
            fetch_invites, fetch_sanctions>
    Query>
data_owner owner_of(const Query& x) {
  return data_owner::channel(x.channel);
}

inline data_owner owner_of(const history_request& x) {
  return data_owner::channel(x.range.channel);
}

inline data_owner owner_of(const fetch_person& x) {
  return data_owner::channel(x.type, x.owner);
}

template <listed_in<fetch_conversations, fetch_settings> Query>
data_owner owner_of(const Query& x) {
  return data_owner::user(x.uid);
}

inline data_owner owner_of(const fetch_note& x) {
  return x.group ? data_owner::group(*x.group) : data_owner::user(x.name);
}

inline data_owner owner_of(const fetch_revisions& x) {
  return x.channel.id.empty() ? data_owner::group(x.group)
                              : data_owner::channel(x.channel);
}

template <listed_in<fetch_entries, start_checkpoint, fetch_channel_events,
                    fetch_repairs>
            Query>
data_owner owner_of(const Query& x) {
  return data_owner::group(x.group);
}

inline data_owner owner_of(const fetch_control&) {
  return data_owner::cluster();
}

/// A command channel has the subscribers of its base channel.
data_owner owner_of_subscribers(const channel_key& x);

data_owners owner_of(const fetch_user& x);
data_owners owner_of(const fetch_ends& x);
data_owners owner_of(const fetch_readable& x);
data_owners owner_of(const fetch_retries& x);
data_owners owner_of(const fetch_access& x);
data_owners owner_of(const fetch_reader_ranges& x);
data_owners owner_of(const fetch_named_values& x);
data_owners owner_of(const log_page_request& x);
data_owners owner_of(const browse& x);

/// Holds any one query to the applier. It is a struct and not an alias, so that
/// other headers can forward-declare it.
struct look_up {
  template <class Query>
  explicit look_up(Query query)
      : what(std::in_place_type<Query>, std::move(query)) {
    // nop
  }

  // Not inline, because each needs hundreds of template instances.
  look_up(look_up&& other) noexcept;
  ~look_up();

  std::variant<
    fetch_streams, fetch_stream_origins, fetch_stream_owner, fetch_readable,
    fetch_access, fetch_id_spans, fetch_candidates, fetch_read_to, fetch_note,
    fetch_retention, fetch_revisions, fetch_positions, fetch_terms,
    fetch_chat_candidates, fetch_chat_news, fetch_left_chats, fetch_extras,
    fetch_mark_facts, fetch_fully_read, fetch_receipts,
    fetch_each<fetch_receipt_senders>, fetch_reactions, fetch_reaction_feed,
    fetch_mentions, fetch_control, fetch_named_values, start_checkpoint, browse,
    fetch_user, fetch_person, fetch_member_facts, fetch_settings,
    fetch_channel_events, fetch_channel, fetch_members, fetch_conversations,
    fetch_ends, history_request, log_page_request, fetch_entries,
    fetch_reader_ranges, fetch_retries, fetch_presence, fetch_rows,
    fetch_repairs, fetch_report_list, fetch_report, fetch_successors,
    fetch_push_facts, fetch_badge_page, fetch_each<fetch_rows>,
    fetch_each<fetch_member_facts>, fetch_push_owner,
    fetch_each<fetch_push_owner>, fetch_old_push_rows, fetch_holds,
    fetch_each<fetch_holds>, fetch_due_holds, fetch_file_totals, fetch_uids,
    fetch_due_reminders, fetch_reminder_page, fetch_labels, fetch_thread_roles,
    fetch_thread, fetch_reply_receivers, fetch_reaction_news,
    fetch_listed_chats, fetch_group, fetch_invites, fetch_stale_quotes,
    fetch_changed_totals, fetch_polls, fetch_watcher_chats, fetch_sanctions,
    fetch_answers>
    what;
};

} // namespace jindou
