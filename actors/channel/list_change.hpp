#pragma once

#include "actors/by_group.hpp"
#include "actors/proposals.hpp"
#include "messages/pools/channel.hpp"

#include <cstdint>
#include <functional>
#include <span>
#include <vector>

namespace jindou::actors {

/// One order that changes the record or the lists of a channel. Its commands go
/// into the log in parts, one behind the other, while the channel waits. Then
/// the conversations follow that they change: only whoever gave the order waits
/// for those. Pure.
class list_change {
public:
  list_change(channel_delivery_ptr x, std::int64_t now_ms)
      : from_(std::move(x)), since_ms_(now_ms) {
    // nop
  }

  const channel_delivery& from() const {
    return *from_;
  }

  const channel_order& order() const {
    return std::get<channel_order>(from_->content);
  }

  /// What apply has said of the commands so far.
  const std::vector<command::applied>& results() const {
    return results_;
  }

  /// Proposes as much as one proposal may have: only an order that is longer
  /// may end half done.
  /// Errors: `errc::too_large`; `errc::unknown` once it has been answered so.
  errc propose_part(group_id group, const propose_fun& send);

  bool part_in_flight() const {
    return request_ != 0;
  }

  bool has_more_parts() const;

  /// The commands of the last `n` results.
  std::span<const command::any> last_applied(std::size_t n) const;

  /// Marks the commands that replace a list as belonging together: apply
  /// refuses the rest once another node has replaced that list, too.
  void name_resets(const std::function<std::uint64_t()>& next_id);

  /// Works out the conversations, once all parts are applied.
  void plan_effects(message_seq last_seq, const group_of_user& group_of);

  /// Proposes more of them. False: none is left or in flight.
  bool propose_effects(const propose_fun& send);

  /// Takes the answer to a part or to conversations. False: it is to neither.
  bool settle(const applied_batch& x, std::int64_t now_ms);

  /// Starts its deadline anew: it has waited for another order.
  void touch(std::int64_t now_ms) {
    since_ms_ = now_ms;
  }

  /// Answers `errc::unknown` if nothing has gone on since `limit_ms`. No
  /// further part is proposed then: it could undo what the back end does next.
  void answer_if_late(std::int64_t limit_ms);

  /// Ends it: with `failure`, with the error of a group, or with the results.
  void answer(errc failure = errc::none);

private:
  channel_delivery_ptr from_;
  std::int64_t since_ms_;
  std::uint64_t request_ = 0; // the part in flight
  std::size_t proposed_ = 0;  // commands, with that part
  std::vector<command::applied> results_;
  proposal_window effects_;
  bool late_ = false;
  errc outcome_ = errc::none;
};

} // namespace jindou::actors
