#pragma once

#include "actors/pools/by_group.hpp"
#include "actors/pools/proposals.hpp"
#include "messages/pools/channel.hpp"

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

namespace jindou::actors {

/// Carries out one request that changes the settings or the member lists of a
/// channel. First it proposes the commands in one or more consecutive Raft
/// proposals (parts), while the channel's queue waits. Then it proposes the
/// resulting changes to the users' conversations. Only the caller waits for
/// this second step. Pure.
class list_change {
public:
  list_change(channel_delivery_ptr x, std::int64_t now_ms)
      : from_(std::move(x)), since_ms_(now_ms) {
    // nop
  }

  const channel_delivery& from() const {
    return *from_;
  }

  const channel_order& change() const {
    return std::get<channel_order>(from_->content);
  }

  /// Returns the results of the commands that have been applied so far.
  const std::vector<command::applied>& results() const {
    return results_;
  }

  /// Proposes as many of the remaining commands as fit into one proposal. So
  /// only a request that needs several proposals can end partly applied.
  /// Errors: `errc::too_large`, or `errc::unknown` if the request has already
  /// timed out.
  errc propose_part(group_id group, const propose_fun& send);

  bool part_in_flight() const {
    return request_ != 0;
  }

  bool has_more_parts() const;

  /// Returns the last `n` commands that have been applied.
  std::span<const command::any> last_applied(std::size_t n) const;

  /// Gives the same reset id to all commands that together replace one list.
  /// The applier uses the id to reject the remaining commands if another node
  /// has replaced that list in the meantime.
  void name_resets(const std::function<std::uint64_t()>& next_id);

  /// True if `note_muted` must be called before the first part is proposed.
  bool needs_muted() const;

  /// Keeps the members on the deny list that the request replaces.
  void note_muted(std::vector<std::string> uids) {
    muted_ = std::move(uids);
  }

  /// Computes the conversation changes that the request causes. Call it after
  /// all parts have been applied.
  void plan_effects(message_seq last_seq, const group_of_user& group_of);

  /// Proposes more of the conversation changes. Returns false if no change is
  /// waiting or in flight.
  bool propose_effects(const propose_fun& send);

  /// Handles the response to a proposed part or conversation change. Returns
  /// false if this object did not send that proposal.
  bool settle(const applied_batch& x, std::int64_t now_ms);

  /// Restarts the timeout of this request. Call it when the request had to wait
  /// for an earlier request.
  void touch(std::int64_t now_ms) {
    since_ms_ = now_ms;
  }

  /// Responds with `errc::unknown` if the request has made no progress since
  /// `limit_ms`. After that, no further part is proposed, because it could undo
  /// the next request of the back end.
  void answer_if_late(std::int64_t limit_ms);

  /// Sends the response. It contains `failure` if that is set, or else the
  /// error of a failed proposal, or else the results.
  void answer(errc failure = errc::none);

private:
  channel_delivery_ptr from_;
  std::int64_t since_ms_;
  // The request number of the proposal in flight, or 0 if there is none.
  std::uint64_t request_ = 0;
  // The number of commands proposed so far, including those still in flight.
  std::size_t proposed_ = 0;
  std::vector<command::applied> results_;
  std::vector<std::string> muted_;
  proposal_window effects_;
  bool late_ = false;
  errc outcome_ = errc::none;
};

} // namespace jindou::actors
