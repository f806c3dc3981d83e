#pragma once

#include "messages/basics/errc.hpp"

#include <cstddef>
#include <memory>

namespace jindou::actors {

/// True for the errors that one proposal or message gets only before it enters
/// a log.
constexpr bool was_not_admitted(errc e) {
  return e == errc::busy || e == errc::disk_full || e == errc::needs_upgrade;
}

/// Knows whether a call may have changed anything. Copies share their state.
class write_record {
public:
  /// Records a write before it is passed on.
  void add() {
    ++*count_;
  }

  /// Records the result of one proposal or message that was added.
  void settle(errc e) {
    if (was_not_admitted(e))
      --*count_;
  }

  /// False only if no write can have entered a log.
  bool any() const {
    return *count_ != 0;
  }

private:
  std::shared_ptr<std::size_t> count_ = std::make_shared<std::size_t>();
};

} // namespace jindou::actors
