#pragma once

#include "actors/presence/presence_update.hpp"
#include "actors/presence/session_key.hpp"

#include <cstddef>
#include <cstdint>
#include <list>
#include <optional>
#include <tuple>

namespace jindou::actors {

/// What one link has still to be told: the list of all sessions, and changes.
/// One update is under way at a time, so a storm of log-ins travels in batches
/// and needs no credit. Pure.
class presence_feed {
public:
  /// Beyond so many waiting changes a new list takes their place.
  static constexpr std::size_t waiting_max = 100'000;

  /// Changes are counted; `changes` came before this link, and do not wait for
  /// it.
  explicit presence_feed(std::uint64_t changes)
      : taken_(changes), confirmed_(changes) {
    // nop
  }

  void push(presence_change x);

  /// Returns what is to be sent now. `own`: the sessions that live.
  std::optional<presence_update> take(const by_session<presence_row>& own);

  /// The other node has carried out what was taken.
  void confirm();

  /// The other node knows the changes up to this one.
  std::uint64_t confirmed() const {
    return confirmed_;
  }

  /// All that decides what it does next.
  auto state() const {
    return std::tie(waiting_, listed_to_, begins_, skipped_, under_way_, taken_,
                    confirmed_);
  }

private:
  std::list<presence_change> waiting_;
  /// Nothing: the list has ended.
  std::optional<session_key> listed_to_ = session_key{};
  bool begins_ = true;
  /// Changes were dropped for the list, and are known only at its end.
  bool skipped_ = false;
  bool under_way_ = false;
  std::uint64_t taken_;
  std::uint64_t confirmed_;
};

} // namespace jindou::actors
