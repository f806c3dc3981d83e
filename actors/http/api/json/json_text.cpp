#include "actors/http/api/json/json_text.hpp"

#include <spdlog/fmt/fmt.h>

#include <chrono>

namespace jindou::actors::http {

std::string json_text(std::string_view text) {
  std::string out;
  wire::append_json_string(out, text);
  return out;
}

std::string time_text(std::uint64_t ms) {
  using namespace std::chrono;
  sys_time<milliseconds> at{milliseconds{ms}};
  auto day = floor<days>(at);
  year_month_day date{day};
  hh_mm_ss time{at - day};
  return fmt::format(
    "{:04}-{:02}-{:02}T{:02}:{:02}:{:02}.{:03}Z", static_cast<int>(date.year()),
    static_cast<unsigned>(date.month()), static_cast<unsigned>(date.day()),
    time.hours().count(), time.minutes().count(), time.seconds().count(),
    time.subseconds().count());
}

} // namespace jindou::actors::http
