#include "actors/http/webhooks/verdicts.hpp"

#include "messages/system/numbers.hpp"
#include "messages/text/hex.hpp"
#include "messages/wire/base64.hpp"
#include "messages/wire/json/json_reader.hpp"

#include <array>
#include <set>
#include <utility>

namespace jindou::actors::webhooks {

namespace {

/// The members of one object in the response.
struct verdict_object {
  std::optional<bool> allow;
  std::uint8_t reason = 0;
  std::optional<std::string> payload;
  /// True if `reason` or `payload` has an invalid value.
  bool wrong = false;

  veto_verdict verdict() && {
    // Reason 0 is the default of typed languages, and 1 means success.
    const auto rejects = reason > 1;
    if (allow != true)
      return {errc::vetoed, rejects ? reason : std::uint8_t{0}};
    if (wrong || rejects)
      return {errc::unavailable};
    return {errc::none, 0, std::move(payload)};
  }
};

class verdict_list final : public wire::json_listener {
public:
  explicit verdict_list(std::size_t count) : count_(count) {
    // nop
  }

  bool truth(bool x) override {
    if (depth_ == in_list)
      return add({x ? errc::none : errc::vetoed});
    if (!is_member("allow"))
      return other_value();
    object_.allow = x;
    return true;
  }

  bool number(std::string_view digits) override {
    if (!is_member("reason"))
      return other_value();
    const auto got = parse_number<decltype(object_.reason)>(digits);
    object_.reason = got.value_or(object_.reason);
    return got || other_value();
  }

  bool text(std::string_view x) override {
    if (!is_member("payload"))
      return other_value();
    object_.payload = wire::base64_decode(x);
    return object_.payload || other_value();
  }

  bool null() override {
    return depth_ >= in_object;
  }

  bool name(std::string_view x) override {
    if (depth_ == in_object)
      name_ = x;
    return true;
  }

  bool begin_object() override {
    return begin(in_list);
  }

  bool begin_array() override {
    return begin(0);
  }

  bool end() override {
    if (depth_-- != in_object)
      return true;
    return object_.allow.has_value()
           && add(std::exchange(object_, {}).verdict());
  }

  veto_verdicts found;

private:
  static constexpr std::size_t in_list = 1, in_object = 2;

  bool is_member(std::string_view name) const {
    return depth_ == in_object && name_ == name;
  }

  /// Unknown members of an object are ignored, with all that they contain.
  bool other_value() {
    if (is_member("reason") || is_member("payload"))
      object_.wrong = true;
    return depth_ >= in_object;
  }

  bool begin(std::size_t usual_depth) {
    const auto valid = depth_ == usual_depth || other_value();
    ++depth_;
    return valid;
  }

  bool add(veto_verdict x) {
    found.push_back(std::move(x));
    return found.size() <= count_;
  }

  std::size_t count_;
  std::size_t depth_ = 0;
  std::string name_;
  verdict_object object_;
};

/// Reads the object that responds to `msg.before_send`.
class decision_object final : public wire::json_listener {
public:
  bool truth(bool x) override {
    if (is_member("allow"))
      allow_ = x && allow_.value_or(true);
    return depth_ != 0;
  }

  bool number(std::string_view digits) override {
    if (is_member("reason_code"))
      reason_ = parse_number<std::uint8_t>(digits);
    return depth_ != 0;
  }

  bool text(std::string_view x) override {
    if (is_member("payload"))
      payload_ = wire::base64_decode(x);
    return depth_ != 0;
  }

  bool name(std::string_view x) override {
    if (depth_ != 1)
      return true;
    name_ = x;
    if ((x != "allow" && x != "payload" && x != "reason_code")
        || !names_.insert(name_).second)
      has_other_name_ = true;
    return true;
  }

  bool begin_object() override {
    ++depth_;
    return true;
  }

  bool begin_array() override {
    return depth_++ != 0;
  }

  bool end() override {
    --depth_;
    return true;
  }

  std::optional<veto_verdict> verdict() && {
    if (allow_ == false)
      return rejection();
    if (!allow_ || has_other_name_
        || (names_.contains("reason_code") && reason_ != 0)
        || (names_.contains("payload") && (!payload_ || payload_->empty())))
      return std::nullopt;
    if (payload_ && payload_->size() > payload_bytes_max)
      return veto_verdict{errc::too_large};
    return veto_verdict{errc::none, 0, std::move(payload_)};
  }

private:
  /// The limit of WuKongIM v3 for each payload.
  static constexpr std::size_t payload_bytes_max = 32'767;
  /// The protocol leaves the reason codes from here on to the back end.
  static constexpr std::uint8_t reason_min = 128;

  bool is_member(std::string_view name) const {
    return depth_ == 1 && name_ == name;
  }

  veto_verdict rejection() const {
    if (has_other_name_)
      return {errc::unavailable};
    const auto has_reason
      = reason_ >= reason_min && !names_.contains("payload");
    return {errc::vetoed, has_reason ? *reason_ : std::uint8_t{0}};
  }

  std::size_t depth_ = 0;
  std::string name_;
  /// The known names that the object has.
  std::set<std::string> names_;
  bool has_other_name_ = false;
  std::optional<bool> allow_;
  std::optional<std::uint8_t> reason_;
  std::optional<std::string> payload_;
};

/// Converts JSON from UTF-16. Other characters than ASCII are valid only in
/// strings, so they become escapes, which the JSON parser decodes.
std::string json_of_utf16(std::string_view text, bool big_endian) {
  std::string res;
  for (; text.size() >= 2; text.remove_prefix(2)) {
    const std::array unit{text[big_endian ? 0 : 1], text[big_endian ? 1 : 0]};
    if (unit[0] == 0 && (unit[1] & 0x80) == 0)
      res += unit[1];
    else
      res.append("\\u").append(hex_of(std::as_bytes(std::span{unit})));
  }
  return res;
}

} // namespace

std::string json_of_body(std::string_view body) {
  if (body.starts_with("\xfe\xff") || body.starts_with("\xff\xfe"))
    return json_of_utf16(body.substr(2), body.starts_with('\xfe'));
  // PHP sends one mark for each included file that begins with one, and also
  // the white space around its tags.
  for (;;) {
    auto at = body.find_first_not_of(" \t\r\n");
    if (at == body.npos || !body.substr(at).starts_with("\xef\xbb\xbf"))
      return std::string{body};
    body.remove_prefix(at + 3);
  }
}

std::optional<veto_verdicts> read_verdicts(std::string_view body,
                                           std::size_t count) {
  verdict_list list{count};
  if (wire::read_json(json_of_body(body), list).is
        != wire::json_extent::verdict::good
      || list.found.size() != count)
    return std::nullopt;
  return std::move(list.found);
}

std::optional<veto_verdict> read_decision(std::string_view body) {
  decision_object decision;
  if (!wire::is_one_json_value(json_of_body(body), decision))
    return std::nullopt;
  return std::move(decision).verdict();
}

} // namespace jindou::actors::webhooks
