#include "configs/src/parsers/moment.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <chrono>
#include <cstdlib>
#include <ctime>
#include <optional>
#include <set>

namespace jindou::configs {

namespace {

/// Takes the parts of a moment from the beginning of a text.
class moment_reader {
public:
  explicit moment_reader(std::string_view text) : rest_(text) {
    // nop
  }

  bool skip_one_of(std::string_view characters) {
    const auto found
      = !rest_.empty() && characters.find(rest_[0]) != std::string_view::npos;
    rest_.remove_prefix(found ? 1 : 0);
    return found;
  }

  std::string_view digits(std::size_t least, std::size_t most) {
    const auto res
      = rest_.substr(0, std::min(most, rest_.find_first_not_of("0123456789")));
    is_good_ = is_good_ && res.size() >= least;
    rest_.remove_prefix(res.size());
    return res;
  }

  int number(std::size_t least, std::size_t most) {
    auto res = 0;
    for (const auto digit : digits(least, most))
      res = res * 10 + (digit - '0');
    return res;
  }

  int number_after(std::string_view separators, std::size_t least) {
    is_good_ = skip_one_of(separators) && is_good_;
    return number(least, 2);
  }

  /// Units: ms.
  int fraction() {
    if (!skip_one_of(".,"))
      return 0;
    const auto padded = std::string{digits(1, 9)} + "000";
    return moment_reader{padded}.number(3, 3);
  }

  /// Returns nothing if the text names no zone. Units: seconds east of UTC.
  std::optional<int> offset() {
    skip_one_of(" ");
    if (rest_ == "Z" || rest_ == "z" || rest_ == "UTC" || rest_ == "GMT") {
      rest_ = {};
      return 0;
    }
    const auto sign = rest_.starts_with('-') ? -1 : 1;
    if (!skip_one_of("+-"))
      return std::nullopt;
    const auto hours = number(1, 2);
    const auto minutes = skip_one_of(":") || !rest_.empty() ? number(2, 2) : 0;
    is_good_ = is_good_ && hours <= 14 && minutes < 60;
    return sign * (hours * 3'600 + minutes * 60);
  }

  bool has_ended_well() const {
    return is_good_ && rest_.empty();
  }

private:
  std::string_view rest_;
  bool is_good_ = true;
};

std::tm local_parts_at(std::time_t seconds) {
  std::tm res{};
  ::localtime_r(&seconds, &res);
  return res;
}

std::string utc_offset_text(std::int64_t seconds) {
  const auto minutes = std::abs(seconds) / 60;
  return fmt::format("{}{:02}:{:02}", seconds < 0 ? '-' : '+', minutes / 60,
                     minutes % 60);
}

/// Returns the offset that the local zone had when its clocks showed `shown`.
/// Units: seconds, counted as if the zone were UTC.
result<std::int64_t, std::string> local_offset_for(std::int64_t shown) {
  constexpr std::int64_t day = 86'400;
  std::set<std::int64_t> fitting;
  for (const auto near : {shown - day, shown, shown + day})
    if (const auto offset = local_parts_at(near).tm_gmtoff;
        local_parts_at(shown - offset).tm_gmtoff == offset)
      fitting.insert(offset);
  if (fitting.empty())
    return std::string{"this time does not exist in the local time zone, "
                       "because daylight saving time skips it"};
  if (fitting.size() > 1)
    return "this time occurs twice in the local time zone, because daylight "
           "saving time ends. Add "
           + utc_offset_text(*fitting.rbegin()) + " for the first or "
           + utc_offset_text(*fitting.begin()) + " for the second";
  return *fitting.begin();
}

} // namespace

result<std::uint64_t, std::string> parse_moment(std::string_view text) {
  using namespace std::chrono;
  moment_reader in{text};
  const year_month_day date{
    year{in.number(4, 4)},
    month{static_cast<unsigned>(in.number_after("-/", 1))},
    day{static_cast<unsigned>(in.number_after("-/", 1))}};
  const hours hour{in.number_after(" Tt", 1)};
  const minutes minute{in.number_after(":", 2)};
  const auto has_seconds = in.skip_one_of(":");
  const seconds second{has_seconds ? in.number(2, 2) : 0};
  const auto ms = has_seconds ? in.fraction() : 0;
  const auto given = in.offset();
  if (!in.has_ended_well())
    return std::string{
      "write a date and a time in quotes, such as \"2027-03-01 14:02\". "
      "Seconds can follow, and Z or an offset such as +01:00"};
  if (!date.ok() || date.year() <= 1970y || hour >= 24h || minute >= 60min
      || second >= 60s)
    return std::string{"there is no such date or time after 1970"};
  const std::int64_t shown
    = (sys_days{date} + hour + minute + second).time_since_epoch() / 1s;
  const auto offset = given ? std::int64_t{*given} : local_offset_for(shown);
  if (!offset)
    return offset.error();
  return static_cast<std::uint64_t>((shown - *offset) * 1'000 + ms);
}

std::string moment_text(std::uint64_t ms) {
  const auto x = local_parts_at(static_cast<std::time_t>(ms / 1'000));
  const auto fraction
    = ms % 1'000 == 0 ? "" : fmt::format(".{:03}", ms % 1'000);
  return fmt::format("{}-{:02}-{:02} {:02}:{:02}:{:02}{} {}", x.tm_year + 1'900,
                     x.tm_mon + 1, x.tm_mday, x.tm_hour, x.tm_min, x.tm_sec,
                     fraction, utc_offset_text(x.tm_gmtoff));
}

} // namespace jindou::configs
