#include "actors/http/api/client/client_answers.hpp"

#include "actors/http/api/json/json_body.hpp"

#include <algorithm>
#include <array>
#include <cstring>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr std::size_t error_text_bytes_max = 64 << 10;

/// The failures after which the same request can succeed.
constexpr std::array temporary_failures{
  errc::busy,     errc::lost,       errc::quarantined,
  errc::stopping, errc::not_leader, errc::unavailable,
  errc::unknown,  errc::corrupt,    errc::disk_failed,
};

std::string_view header_lines_for(unsigned status) {
  if (status == 401)
    return "WWW-Authenticate: Bearer\r\n";
  if (status == 405)
    return "Allow: POST, OPTIONS\r\n";
  return status == 429 || status == 503 ? "Retry-After: 1\r\n" : "";
}

/// The manager API has status 400 for all errors, and begins the text of a
/// failure of the node with its name.
http_answer error_for_client(http_answer x) {
  json_fields fields{x.body};
  const auto has_code = !fields.name("code").empty();
  auto text = fields.text("msg", error_text_bytes_max);
  auto name = text.substr(0, text.find(':'));
  const auto is_temporary
    = std::ranges::any_of(temporary_failures,
                          [&name](errc e) { return to_string(e) == name; })
      || text.ends_with("`upgrade finalize` in jindou-shell");
  if (is_temporary || (x.status >= 500 && name != to_string(errc::too_large)))
    return client_error({503, "unavailable", std::move(name)});
  if (!has_code)
    return client_error(invalid_request(std::move(text)));
  x.header_lines = header_lines_for(x.status);
  return x;
}

/// Inside a JSON string, quotes are escaped. So only a real member matches.
std::string with_ids_as_text(std::string json) {
  constexpr std::string_view key = R"("message_id":)";
  constexpr std::string_view twin = R"(,"message_idstr":)";
  std::string res;
  std::string_view left = json;
  while (const auto* found = static_cast<const char*>(
           ::memmem(left.data(), left.size(), key.data(), key.size()))) {
    if (res.empty())
      res.reserve(json.size() + json.size() / 16);
    const auto begin
      = static_cast<std::size_t>(found - left.data()) + key.size();
    auto end = begin;
    while (end < left.size() && left[end] >= '0' && left[end] <= '9')
      ++end;
    const std::string_view quote
      = end > begin && left.substr(end).starts_with(twin) ? "\"" : "";
    res.append(left.substr(0, begin)).append(quote);
    res.append(left.substr(begin, end - begin)).append(quote);
    left.remove_prefix(end);
  }
  if (res.empty())
    return json;
  res += left;
  return res;
}

} // namespace

http_answer client_error(const edit_error& x) {
  http_answer res{x.status, x.json()};
  res.header_lines = header_lines_for(x.status);
  return res;
}

edit_error too_many_calls() {
  return {429, "resource_exhausted", "too many calls: wait, then try again"};
}

http_answer for_client(http_answer x) {
  if (x.status != 200)
    return error_for_client(std::move(x));
  x.body = with_ids_as_text(std::move(x.body));
  return x;
}

} // namespace jindou::actors::http
