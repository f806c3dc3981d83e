#pragma once

#include "actors/http/api/demo/demo_files.hpp"
#include "actors/http/api/http_options.hpp"
#include "actors/http/api/messages/synced_commands.hpp"
#include "actors/http/server/http_service.hpp"
#include "messages/basics/errc.hpp"
#include "messages/log/command.hpp"
#include "messages/pools/channel.hpp"
#include "messages/pools/history.hpp"
#include "messages/pools/user.hpp"
#include "messages/pools/views.hpp"

#include <chrono>
#include <optional>
#include <span>
#include <string>
#include <vector>

/// The questions of the endpoints to the rest of the node, each answered by
/// the deadline of the call, else with `errc::unknown`. Build no aggregate
/// within a `co_await`: g++ 12 destroys some such temporaries twice.
namespace jindou::actors::http {

struct call_barriers;

/// One request while it is being answered. Lives on the HTTP thread.
struct http_call {
  const http_request& request;
  const http_options& options;
  const demo_files& demo;
  synced_commands& synced;
  /// The content epoch, once any call has read it. See `read_epoch`.
  std::optional<std::uint64_t>& epoch;
  std::chrono::steady_clock::time_point deadline = {};
  /// The Raft groups that the call has read and changed. Null on a single node,
  /// and until the call uses a group.
  std::shared_ptr<call_barriers> barriers = {};
  /// The name of its manager token; empty: none was asked for.
  std::string caller = {};
  /// What a rare and grave call asks for, such as "purge channel 2/g1": the log
  /// has it at level info, with the caller. Never a secret.
  std::string order = {};

  /// True if one-to-one chats are named after the reader's peer. `asked` is the
  /// request field `peer_channel_id`.
  bool shows_peer(std::optional<bool> asked) const {
    return asked.value_or(options.config->http.peer_channel_id);
  }

  /// As long as all goes well, each part of a long answer has the time of a
  /// whole request.
  void renew_deadline() {
    deadline = std::chrono::steady_clock::now() + options.times.request;
  }
};

/// Whether the group of a channel is down. That costs its channels, not a list
/// of many.
bool is_down(errc e);

/// What became of a message.
struct submit_outcome {
  errc verdict = errc::none;
  jindou::message_id message_id = 0;
};

/// In a cluster, waits until the changes of this call are visible on all nodes.
/// Errors: `errc::unknown`.
waiting<result<void>> wait_until_visible(http_call& call);

/// In a cluster, waits until this node has applied all acknowledged writes of
/// the control group. With `in_force`, they must also be visible on all nodes.
/// Errors: `errc::unavailable`, or `errc::unknown` with `in_force`.
waiting<result<void>> pass_control_barrier(http_call& call, bool in_force);

/// Writes `x` to the control group, and waits until it is visible on all nodes.
waiting<result<void>> put_control(http_call& call, command::any x);

/// Reads what is applied of a channel, without its lists.
waiting<result<channel_view>> fetch_view(http_call& call, channel_key channel);

/// Carries out an order, until all that follows from it stands. One without
/// commands is done at once.
/// Errors: of the first command that has one.
waiting<result<void>> carry_out(http_call& call, channel_order order);

/// Gives messages to their channels, all at once.
/// Shape: one outcome per batch of one message; a channel that did not answer
///        shows as `verdict`.
waiting<std::vector<submit_outcome>> submit_all(http_call& call,
                                                std::vector<submit_batch> all);

/// Call this before proposing a stream event. In a cluster, the channel actor
/// then keeps the event in order with the noPersist messages of `from_uid`.
waiting<void> announce_event(http_call& call, channel_key channel,
                             std::string from_uid);

/// Where the channels of conversations end; see `channel_end`. Asks for few at
/// a time, so that nobody waits for many.
waiting<result<std::vector<channel_end>>>
read_ends(http_call& call, std::span<const conversation_view> of);

/// Reads a list of a channel, as `read_ends` does.
waiting<result<std::vector<list_member>>>
read_members(http_call& call, channel_key channel, command::list list);

/// Reads the first `limit` subscribers whose uid sorts after `after`.
waiting<result<std::vector<list_member>>> read_subscribers(http_call& call,
                                                           channel_key channel,
                                                           std::string after,
                                                           std::size_t limit);

/// Reads history of a channel.
waiting<result<history>> read_history(http_call& call, history_range range);

/// The same past the queue of the channel; see `node_functions::fetch_history`.
waiting<result<history>> read_applied(http_call& call, history_range range);

/// The same of many channels at once.
waiting<std::vector<result<history>>>
read_applied_all(http_call& call, const std::vector<history_range>& ranges);

/// Lets one of both read; where it is too large for one answer, fewer messages.
/// Halves the limit of `range` for that.
waiting<result<history>>
read_what_fits(http_call& call, history_range& range,
               waiting<result<history>> (*read)(http_call&, history_range));

/// Reads a page of the conversations of a user; see `fetch_conversations`.
waiting<result<std::vector<conversation_view>>>
read_conversations(http_call& call, std::string uid, std::uint8_t kind,
                   channel_key after, std::size_t limit);

/// Proposes commands to the group that keeps a user.
waiting<result<void>> propose_for(http_call& call, const std::string& uid,
                                  std::vector<command::any> commands);

/// Notes that a user has read channels up to these marks.
waiting<result<void>> note_read(http_call& call, const std::string& uid,
                                const std::vector<read_mark>& marks);

/// Reads a user and the device record of one flag.
waiting<result<user_view>> read_user(http_call& call, std::string uid,
                                     std::uint8_t device_flag);

/// Writes a device record, after the events that wait for the user.
waiting<result<void>> write_token(http_call& call, std::string uid,
                                  set_token event);

/// Ends sessions of a user, after the events that wait for it.
waiting<result<void>> end_sessions_of(http_call& call, std::string uid,
                                      end_sessions event);

} // namespace jindou::actors::http
