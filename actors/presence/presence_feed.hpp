#pragma once

#include "actors/presence/presence_update.hpp"
#include "actors/presence/session_key.hpp"

#include <cstddef>
#include <cstdint>
#include <list>
#include <optional>
#include <tuple>

namespace jindou::actors {

/// The presence data that this node still has to send over one link: first the
/// list of all its sessions, and then each change. Only one update is in flight
/// at a time. So a burst of logins is sent in batches and needs no flow control
/// by credit. Pure.
class presence_feed {
public:
  /// The maximum number of waiting changes. If more arrive, the waiting changes
  /// are dropped and the full list of sessions is sent again.
  static constexpr std::size_t waiting_max = 100'000;

  /// `changes` is the number of changes that this node made before the link
  /// came up. They count as confirmed for this link.
  explicit presence_feed(std::uint64_t changes)
      : taken_(changes), confirmed_(changes) {
    // nop
  }

  void push(presence_change x);

  /// Returns the next update to send. Returns nothing if an update is in flight
  /// or there is nothing to send. `own` holds the current sessions of this
  /// node.
  std::optional<presence_update> take(const by_session<presence_row>& own);

  /// Records that the peer has applied the last update from `take`.
  void confirm();

  /// Returns the number of the last change that the peer has confirmed.
  std::uint64_t confirmed() const {
    return confirmed_;
  }

  /// Returns the complete state, so that simulation tests can compare
  /// instances.
  auto state() const {
    return std::tie(waiting_, listed_to_, begins_, skipped_, under_way_, taken_,
                    confirmed_);
  }

private:
  std::list<presence_change> waiting_;
  /// The session at which the full list continues. It has no value when the
  /// whole list has been sent.
  std::optional<session_key> listed_to_ = session_key{};
  bool begins_ = true;
  /// True if changes were dropped in favor of a new full list. They count as
  /// confirmed only when the end of that list is confirmed.
  bool skipped_ = false;
  bool under_way_ = false;
  std::uint64_t taken_;
  std::uint64_t confirmed_;
};

} // namespace jindou::actors
