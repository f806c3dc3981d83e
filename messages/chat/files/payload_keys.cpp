#include "messages/chat/files/payload_keys.hpp"

#include "messages/chat/files/file_keys.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/has_bytes.hpp"

#include <algorithm>
#include <set>

namespace jindou {

namespace {

/// Removes the escape with which `rest` begins, and returns its character.
char take_escape(std::string_view& rest, std::size_t digits_at) {
  const auto code
    = leading_number<unsigned char>(rest.substr(digits_at, 2), 16);
  rest.remove_prefix(digits_at + 2);
  return static_cast<char>(code.value_or(0));
}

/// Decodes the escapes that a key can have. Many JSON writers escape a slash,
/// once for each level of nesting, and an address can encode it.
std::string without_key_escapes(std::string_view rest) {
  constexpr std::string_view json_escape = "\\u00";
  std::string res;
  res.reserve(rest.size());
  while (!rest.empty()) {
    if (rest.starts_with(json_escape)
        && rest.size() >= json_escape.size() + 2) {
      res.push_back(take_escape(rest, json_escape.size()));
    } else if (rest.starts_with("%2F") || rest.starts_with("%2f")) {
      res.push_back(take_escape(rest, 1));
    } else {
      if (rest.front() != '\\')
        res.push_back(rest.front());
      rest.remove_prefix(1);
    }
  }
  return res;
}

std::vector<std::string> keys_in_payload(std::string_view payload,
                                         std::size_t most,
                                         bool (*is_wanted)(std::string_view)) {
  const auto text = without_key_escapes(payload);
  std::vector<std::string> res;
  std::set<std::string_view> seen;
  for (std::string_view rest = text; !rest.empty() && res.size() < most;
       rest.remove_prefix(1))
    if (const auto key = rest.substr(0, size_of_leading_key(rest));
        !key.empty() && is_wanted(key) && seen.insert(key).second)
      res.emplace_back(key);
  return res;
}

/// A sender must not hide a key from a moderator by escaping one of its zeros.
bool has_managed_key_mark(std::string_view payload) {
  const auto has
    = [payload](std::string_view x) { return has_bytes(payload, x); };
  return payload.size() >= file_key_bytes_min
         && (has(managed_key_mark) || has("\\u0030"));
}

} // namespace

std::vector<std::string> file_keys_in(std::string_view payload,
                                      std::size_t most) {
  return keys_in_payload(payload, most, is_file_key);
}

result<std::string> managed_key_list_of(std::string_view payload) {
  if (!has_managed_key_mark(payload))
    return std::string{};
  const auto keys = keys_in_payload(payload, managed_keys_per_message_max + 1,
                                    is_managed_key);
  if (keys.size() > managed_keys_per_message_max)
    return errc::too_large;
  return key_list_of(keys);
}

std::string key_list_of(const std::vector<std::string>& keys) {
  std::string res;
  for (const auto& x : keys)
    res.append(x).push_back(' ');
  return res;
}

std::vector<std::string> split_key_list(std::string_view list) {
  std::vector<std::string> res;
  while (!list.empty() && res.size() < managed_keys_per_message_max) {
    const auto key = list.substr(0, list.find(' '));
    if (is_file_key(key))
      res.emplace_back(key);
    list.remove_prefix(std::min(key.size() + 1, list.size()));
  }
  return res;
}

} // namespace jindou
