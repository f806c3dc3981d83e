#pragma once

#include "messages/basics/reply.hpp"
#include "messages/log/commands/command_parts.hpp"
#include "messages/log/entries/store.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/history.hpp"
#include "messages/pools/views.hpp"

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

/// Requests that read the applied state or stored messages, and their
/// responses.
namespace jindou {

/// Asks for the view of a user; `device_flag` < 0 asks for no device.
struct fetch_user {
  std::string uid;
  int device_flag = -1;
  reply_ptr<user_view> answer;
  /// Asks for the tokens of all devices, too.
  bool with_tokens = false;
  /// Asks for `user_view::revoked_s` and the last claims, which a JWT needs.
  bool with_revocation = false;
  /// The device of a login, for `user_view::is_revoked_device`.
  std::string device_id = {};
};
using fetch_user_ptr = std::shared_ptr<fetch_user>;

/// Asks for everything a CHANNEL keeps in memory.
struct fetch_channel {
  channel_key channel;
  reply_ptr<channel_view> answer;
  /// False leaves the lists empty: reading a long one takes its time, and all
  /// that is to be applied waits for it.
  bool with_lists = true;
};
using fetch_channel_ptr = std::shared_ptr<fetch_channel>;

/// Asks what the lists of the channel (`owner`, `type`) say of `sender`.
struct fetch_person {
  std::string owner;
  std::string sender;
  reply_ptr<person_view> answer;
  std::uint8_t type = channel_type::person;
};
using fetch_person_ptr = std::shared_ptr<fetch_person>;

/// Asks where channels end, as many as may be looked up while others wait.
/// Shape: the answers stand in the order of `channels`.
struct fetch_ends {
  std::vector<channel_key> channels;
  reply_ptr<std::vector<channel_end>> answer;
  last_ids ids = last_ids::wanted;
};

/// Asks for a list of a channel, page by page.
/// Shape: the first `limit` behind `after`, in the order of their uids.
struct fetch_members {
  channel_key channel;
  command::list list = command::list::subscriber;
  std::string after;
  std::size_t limit = 0;
  reply_ptr<std::vector<list_member>> answer;
};

/// Asks for the conversations of a user, page by page.
/// Shape: the first `limit` behind `after`, in the order of their channels.
struct fetch_conversations {
  std::string uid;
  /// One of `command::conversation_kind`.
  std::uint8_t kind = 0;
  channel_key after;
  std::size_t limit = 0;
  reply_ptr<std::vector<conversation_view>> answer;
  /// If it is not empty, the query looks up only these channels, and ignores
  /// `after` and `limit`. They are sorted.
  std::vector<channel_key> only = {};
};

/// Asks who of `uids` has no conversation with a channel.
/// Shape: 1 to `limits::uids_per_command_max` uids, all of one group.
struct fetch_unopened {
  channel_key channel;
  std::vector<std::string> uids;
  reply_ptr<std::vector<std::string>> answer;
};
using fetch_unopened_ptr = std::shared_ptr<fetch_unopened>;

struct look_up; // messages/catalog/look_up.hpp
using look_up_ptr = std::shared_ptr<look_up>;
struct log_page_request;
using log_page_request_ptr = std::shared_ptr<log_page_request>;

using history_request_ptr = std::shared_ptr<history_request>;

/// Rows to be read by position, with what the applier knows of them.
struct read_rows {
  /// 0: nobody knows where the message lies any more.
  std::vector<position> positions;
  std::vector<message_seq> seqs;
  message_seq last_seq = 0;
  message_seq own_seq = 0;
  /// What they are for. Goes back to the APPLIER for as many messages more as
  /// are damaged.
  history_request_ptr request;
  /// `damage_list::removals` when the positions were looked up.
  std::uint64_t removals = 0;
  /// Those of `seqs` that were edited or deleted, ascending, and the size of
  /// their records. Their positions are 0.
  std::vector<stored_message> revised = {};
  std::size_t revised_bytes = 0;
  /// The records of the first positions, while a large page is read in steps.
  std::vector<shared_bytes> records = {};
};
using read_rows_ptr = std::shared_ptr<read_rows>;

/// Looks for the last message of `request->range.own_of` where only the records
/// say who sent them.
struct search_own {
  /// Of consecutive messages, the first one being `first`.
  std::vector<position> positions;
  message_seq first = 1;
  /// The answer; 0 = none of them.
  message_seq found = 0;
  /// What waits for it.
  history_request_ptr request;
};
using search_own_ptr = std::shared_ptr<search_own>;

/// Answers to a CHANNEL's and a USER's reads, tagged with what was asked.
struct channel_fetched {
  std::uint64_t version = 0;
  errc error = errc::none;
  std::shared_ptr<const channel_view> view;
  /// Nothing else was asked for.
  bool last_seq_only = false;
};
struct person_fetched {
  std::string sender;
  std::uint64_t version = 0;
  errc error = errc::none;
  person_view view;
};
struct user_fetched {
  std::uint64_t request = 0;
  std::uint64_t version = 0;
  errc error = errc::none;
  std::shared_ptr<const user_view> view;
};

} // namespace jindou
