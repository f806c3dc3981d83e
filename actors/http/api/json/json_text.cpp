#include "actors/http/api/json/json_text.hpp"

#include "messages/wire/base64.hpp"
#include "messages/wire/json_text.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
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

json_object& json_object::text(std::string_view name, std::string_view value) {
  json(name, "");
  wire::append_json_string(out_, value);
  return *this;
}

json_object& json_object::number(std::string_view name, std::uint64_t value) {
  const fmt::format_int digits{value};
  return json(name, {digits.data(), digits.size()});
}

json_object& json_object::base64(std::string_view name,
                                 std::string_view bytes) {
  json(name, "\"");
  auto at = out_.size();
  out_.resize(at + wire::base64_size(bytes.size()) + 1, '"');
  wire::base64_encode(as_bytes(bytes), &out_[at]);
  return *this;
}

json_object& json_object::json(std::string_view name, std::string_view value) {
  // Growing the string is most of the work, so it is done once for a member,
  // and the first member makes space for those of a short message.
  constexpr std::size_t first_capacity = 448;
  auto at = out_.size();
  if (at == 1)
    out_.reserve(first_capacity);
  const std::size_t comma = at > 1 ? 1 : 0;
  out_.append(comma + name.size() + 3 + value.size(), '"');
  auto* to = &out_[at];
  if (comma != 0)
    *to++ = ',';
  to = std::ranges::copy(name, to + 1).out;
  to[1] = ':';
  std::ranges::copy(value, to + 2);
  return *this;
}

json_object& json_object::members_of(std::string_view object) {
  out_.append(",").append(object.substr(1, object.size() - 2));
  return *this;
}

std::string json_object::end() {
  out_ += '}';
  return std::move(out_);
}

} // namespace jindou::actors::http
