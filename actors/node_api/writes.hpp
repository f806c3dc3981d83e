#pragma once

#include "actors/node_api/node_call.hpp"
#include "messages/catalog/command.hpp"

#include <string>
#include <vector>

/// The common changes of users and channels.
/// Errors: those of the proposal, or of its first command that has one.
namespace jindou::actors {

/// Proposes commands to the group that keeps a user.
waiting<result<void>> propose_for(node_call& call, const std::string& uid,
                                  std::vector<command::any> commands);

/// Writes `x` to the control group, and waits until it is visible on all nodes.
waiting<result<void>> put_control(node_call& call, command::any x);

/// Stores a named value in the log, so that a later request can read it on any
/// node.
waiting<result<void>> keep_note(node_call& call, std::string name,
                                std::string value);

/// Notes that a user has read channels up to these marks.
waiting<result<void>> note_read(node_call& call, const std::string& uid,
                                const std::vector<read_mark>& marks);

/// Carries out an order, until all that follows from it stands. One without
/// commands is done at once. It calls `node_call::note_change`.
waiting<result<void>> carry_out(node_call& call, channel_order order);

/// The same, with the result of each command.
/// Errors: only those of the proposal.
waiting<result<applied_list>> carry_out_for_results(node_call& call,
                                                    channel_order order);

/// Sets or clears one flag of a channel, and keeps the others. It calls
/// `node_call::note_change`.
waiting<result<void>> change_flag(node_call& call, channel_key channel,
                                  std::uint32_t flag, bool on);

/// Call this before proposing a stream event. In a cluster, the channel actor
/// then keeps the event in order with the noPersist messages of `from_uid`.
waiting<void> announce_event(node_call& call, channel_key channel,
                             std::string from_uid);

/// Writes a device record, after the events that wait for the user. It calls
/// `node_call::note_change`.
waiting<result<void>> write_token(node_call& call, std::string uid,
                                  set_token event);

/// Ends the sessions of a user who has just been banned.
waiting<result<void>> end_banned_sessions(node_call& call, std::string uid);

} // namespace jindou::actors
