#pragma once

#include "actors/chat/push/push_registrations.hpp"
#include "actors/chat/push/service/push_services.hpp"

namespace jindou::actors::device_push {

/// A push with the result of its check.
struct checked_push {
  /// The messages that are not skipped stay in it.
  chat_push push;
  /// The registrations of the user that may get it.
  std::vector<push_registration> devices = {};
  push_decision decision = {};
  /// It is set if a message is chosen.
  providers::content what = {};
  push_effect effect = {};
  push_facts facts = {};
  /// True if the store could not be read. Nothing is chosen then.
  bool failed = false;
};

/// Reads the registrations of users, and leaves out those whose provider is
/// off.
waiting<result<std::vector<std::vector<push_registration>>>>
read_usable_devices(const push_services& services, node_call& call,
                    std::vector<std::string> uids);

/// Returns the query for the streams of one message.
fetch_streams streams_query(const channel_key& channel, message_seq seq,
                            std::string_view client_msg_no);

/// Makes the checks that precede each attempt, and builds the content. It sees
/// every change that any node had acknowledged when it began.
/// Shape: `all` has at most `fetch_push_facts::questions_max` pushes for each
/// of the `parallel_reads`.
waiting<void> check_pushes(const push_services& services,
                           std::vector<checked_push>& all);

} // namespace jindou::actors::device_push
