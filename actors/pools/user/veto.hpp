#pragma once

#include "messages/basics/reply.hpp"
#include "messages/pools/channel.hpp"

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::actors {

/// One SEND that the back end must allow or reject. The views and pointers are
/// valid only during the call of `veto_fun`.
struct veto_question {
  /// The channel as the sender named it, not its stored id.
  channel_key channel;
  std::string_view from_uid;
  const submit_item* item = nullptr;
  /// The session that sent the message. It may be null.
  const session_identity* who = nullptr;
  /// The batch of a message from the back end. It is null for a client.
  const submit_batch* batch = nullptr;
};

/// The result of the veto for one SEND.
struct veto_verdict {
  errc error = errc::none;
  /// With `errc::vetoed`, the reason code for the client. 0 means the default.
  std::uint8_t reason = 0;
  /// With `errc::none`, the payload that replaces the one that was sent.
  std::optional<std::string> payload = {};
  /// The cause, if the channel has rejected the sender.
  rejection_cause cause = rejection_cause::none;

  bool operator==(const veto_verdict&) const = default;
};
using veto_verdicts = std::vector<veto_verdict>;

/// Asks the back end whether messages may be sent. The function must not block.
/// It must reply within a limited time, with one result for each message.
using veto_fun = std::function<void(const std::vector<veto_question>&,
                                    reply_ptr<veto_verdicts>)>;

/// The number of requests that one sender has open at `msg.before_send`. It is
/// a quarter of the default `webhook.pool-size`, so that others hardly wait.
constexpr std::size_t veto_requests_max = 16;

/// Lets `item` view another payload. A retry of the message is still detected.
void replace_payload(submit_item& item, std::string_view payload);

/// Gives `item` its result. Returns true if it now views `said.payload`.
bool take_verdict(submit_item& item, const veto_verdict& said);

} // namespace jindou::actors
