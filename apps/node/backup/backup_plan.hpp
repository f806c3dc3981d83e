#pragma once

#include "configs/time_of_day.hpp"

#include <cstdint>
#include <string>

namespace jindou::app {

/// When a node makes a backup by itself, and when that needs an operator. One
/// that was missed is made up for at once. Units: s since 1970; 0: never.
class backup_plan {
public:
  /// `whole` and `good`: when the last such ones began.
  backup_plan(configs::time_of_day at, std::int64_t whole, std::int64_t good,
              std::int64_t now);

  bool due(std::int64_t now) const;

  /// One is whole; `doubt` says what is wrong with it, if anything.
  void made(std::int64_t begun, std::string doubt);

  void failed(std::int64_t now, std::string why);

  /// Returns what is wrong, in words; empty: nothing.
  std::string fault(std::int64_t now) const;

private:
  configs::time_of_day at_;
  std::int64_t whole_;
  std::int64_t good_; // or the start, if there is none
  std::int64_t failed_ = 0;
  std::string fault_;
};

} // namespace jindou::app
