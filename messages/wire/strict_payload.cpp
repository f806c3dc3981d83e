#include "messages/wire/strict_payload.hpp"

#include "messages/system/numbers.hpp"
#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::wire {

namespace {

/// Rejects a sign, a fraction and an exponent, because Android reads 99.5 and
/// 9.9e1 as 99.
std::optional<std::uint16_t> payload_type_in(std::string_view digits) {
  return parse_number<std::uint16_t>(digits);
}

bool lists_command(std::string_view list, std::string_view command) {
  while (!list.empty()) {
    const auto entry = list.substr(0, list.find(','));
    list.remove_prefix(std::min(list.size(), entry.size() + 1));
    const auto first = entry.find_first_not_of(" \t");
    if (first != std::string_view::npos
        && entry.substr(first, entry.find_last_not_of(" \t") + 1 - first)
             == command)
      return true;
  }
  return false;
}

/// Finds `type` and `cmd` of the outermost object, and checks all keys.
class payload_listener final : public text_reader<payload_check> {
public:
  explicit payload_listener(std::string_view commands) : commands_(commands) {
    // nop
  }

  payload_check finish(std::string_view payload, json_extent read) override {
    if (read.is != json_extent::verdict::good)
      return failure_;
    // `read_json` replaces invalid bytes, and other parsers drop them.
    if (payload.find_first_not_of(" \t\r\n", read.at) != std::string_view::npos
        || !is_valid_utf8(payload))
      return payload_check::malformed;
    if (!type_)
      return payload_check::bad_type;
    return *type_ == command_payload_type && !command_allowed_
             ? payload_check::forbidden_command
             : payload_check::good;
  }

  bool null() override {
    return depth_ > 0;
  }

  bool truth(bool) override {
    return depth_ > 0;
  }

  bool number(std::string_view digits) override {
    if (member_ == member::type)
      type_ = payload_type_in(digits);
    return depth_ > 0;
  }

  bool text(std::string_view x) override {
    if (member_ == member::cmd)
      command_allowed_ = lists_command(commands_, x);
    return depth_ > 0;
  }

  bool begin_object() override {
    member_ = member::other;
    if (depth_ == payload_depth_max)
      return fail(payload_check::too_deep);
    first_key_[depth_++] = keys_.size();
    return true;
  }

  bool begin_array() override {
    return depth_ > 0 && begin_object();
  }

  bool name(std::string_view x) override {
    keys_.emplace_back(x);
    member_ = member::other;
    if (depth_ > 1)
      return true;
    if (x == "type")
      member_ = member::type;
    else if (x == "cmd")
      member_ = member::cmd;
    // A parser that ends a string at NUL, or that drops a byte order mark,
    // could read such a key as a second `type` or `cmd`.
    return (x.find('\0') == x.npos && x.find("\xef\xbb\xbf") == x.npos)
           || fail(payload_check::ambiguous_key);
  }

  bool end() override {
    const auto first
      = keys_.begin() + static_cast<std::ptrdiff_t>(first_key_[--depth_]);
    std::sort(first, keys_.end());
    if (std::adjacent_find(first, keys_.end()) != keys_.end())
      return fail(payload_check::ambiguous_key);
    keys_.erase(first, keys_.end());
    return true;
  }

private:
  enum class member : std::uint8_t { other, type, cmd };

  bool fail(payload_check why) {
    failure_ = why;
    return false;
  }

  std::string_view commands_;
  // The decoded keys of all open objects, and where those of each level begin.
  std::vector<std::string> keys_;
  std::array<std::size_t, payload_depth_max> first_key_{};
  std::size_t depth_ = 0;
  // The member of the outermost object whose value comes next.
  member member_ = member::other;
  std::optional<std::uint16_t> type_;
  bool command_allowed_ = false;
  payload_check failure_ = payload_check::malformed;
};

} // namespace

payload_check check_payload(std::string_view payload,
                            std::string_view commands) {
  return read_with(payload_listener{commands}, payload);
}

std::unique_ptr<text_reader<payload_check>>
strict_reader(std::string_view commands) {
  return std::make_unique<payload_listener>(commands);
}

std::string_view to_string(payload_check x) {
  switch (x) {
  case payload_check::good:
    break;
  case payload_check::malformed:
    return "the payload must be one JSON object in UTF-8";
  case payload_check::too_deep:
    return "the payload is nested too deeply";
  case payload_check::ambiguous_key:
    return "the payload has a duplicate or ambiguous key";
  case payload_check::bad_type:
    return "the type of the payload must be an integer from 0 to 65535";
  case payload_check::forbidden_command:
    return "the payload is a command (type 99) that clients may not send";
  }
  return "the payload is valid";
}

} // namespace jindou::wire
