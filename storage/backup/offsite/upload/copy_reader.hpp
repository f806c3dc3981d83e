#pragma once

#include "storage/backup/offsite/format/base_transfer.hpp"
#include "storage/backup/offsite/plan/spans.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace jindou::storage::offsite {

/// Spreads the reading of some objects over days. It depends only on their
/// names and on the date, so a restart does not begin again. Pure.
class reading_plan {
public:
  /// Shape: `days_max` is a power of two.
  explicit reading_plan(std::uint64_t days_max) : days_max_(days_max) {
    // nop
  }

  void add(std::uint64_t bytes);

  /// The number of days in which each object is read once. It is a power of
  /// two, so that the plan keeps its order while the copy grows.
  std::uint64_t days() const;

  bool reads(std::string_view name, std::uint64_t day) const;

private:
  std::uint64_t days_max_;
  std::uint64_t cost_ = 0;
};

/// Reads a span and the users' files back, a share of them each day.
class copy_reader {
public:
  /// Reads the whole copy at once, without regard to the date.
  void read_all() {
    day_.reset();
    reads_all_ = true;
  }

  bool reads_all() const {
    return reads_all_;
  }

  /// Blocks. It ends at the first damaged object, and returns its name. That is
  /// empty if all is read. `settings` is the name of the node's settings.
  result<std::string> run(archive& in, const offsite_span& span,
                          const std::string& settings, const step_fun& step);

private:
  result<std::string> read_next(archive& in);
  result<void> plan(archive& in, const offsite_span& span,
                    const std::string& settings);

  std::optional<std::uint64_t> day_;
  bool reads_all_ = false;
  /// How many shares are planned since `day_`, and how many there are.
  std::uint64_t planned_ = 0, shares_ = 1;
  std::vector<std::string> left_;
};

} // namespace jindou::storage::offsite
