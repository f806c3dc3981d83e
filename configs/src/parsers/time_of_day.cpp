#include "configs/src/parsers/time_of_day.hpp"

#include <ctime>
#include <string>

namespace jindou::configs {

std::optional<time_of_day> time_of_day::parse(std::string_view text) {
  std::string whole{text};
  std::tm parts{};
  if (::strptime(whole.c_str(), "%H:%M", &parts)
      != whole.c_str() + whole.size())
    return std::nullopt;
  return time_of_day{parts.tm_hour, parts.tm_min};
}

std::int64_t time_of_day::last_before(std::int64_t now) const {
  std::time_t time = now;
  for (int days_ago = 0;; ++days_ago) {
    std::tm parts{};
    ::localtime_r(&time, &parts);
    parts.tm_mday -= days_ago;
    parts.tm_hour = hour;
    parts.tm_min = minute;
    parts.tm_sec = 0;
    // Let mktime decide whether daylight saving time applies on that day.
    parts.tm_isdst = -1;
    if (auto res = std::mktime(&parts); res <= now)
      return res;
  }
}

} // namespace jindou::configs
