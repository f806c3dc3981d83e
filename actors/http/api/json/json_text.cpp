#include "actors/http/api/json/json_text.hpp"

#include "messages/wire/base64.hpp"
#include "messages/wire/json_text.hpp"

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

json_object& json_object::text(std::string_view name, std::string_view value) {
  json(name, "");
  wire::append_json_string(out_, value);
  return *this;
}

json_object& json_object::number(std::string_view name, std::uint64_t value) {
  return json(name, std::to_string(value));
}

json_object& json_object::base64(std::string_view name,
                                 std::string_view bytes) {
  json(name, "\"");
  out_.append(wire::base64_encode(as_bytes(bytes))).append("\"");
  return *this;
}

json_object& json_object::json(std::string_view name, std::string_view value) {
  out_ += out_.size() > 1 ? ",\"" : "\"";
  out_.append(name).append("\":").append(value);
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
