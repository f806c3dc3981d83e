#include "messages/wire/jsonrpc/jsonrpc_fields.hpp"

#include "messages/system/numbers.hpp"
#include "messages/wire/json/json_copy.hpp"
#include "messages/wire/json/json_reader.hpp"

#include <utility>
#include <vector>

namespace jindou::wire::jsonrpc {

namespace {

using kind = json_value::kind;

struct known_field {
  scope where;
  std::string_view name;
};

/// In the order of `field`.
constexpr std::array<known_field, field_count> known{{
  {scope::envelope, "jsonrpc"},
  {scope::envelope, "id"},
  {scope::envelope, "method"},
  {scope::envelope, "params"},
  {scope::envelope, "result"},
  {scope::envelope, "error"},
  {scope::params, "header"},
  {scope::params, "setting"},
  {scope::params, "version"},
  {scope::params, "clientKey"},
  {scope::params, "deviceId"},
  {scope::params, "deviceFlag"},
  {scope::params, "clientTimestamp"},
  {scope::params, "uid"},
  {scope::params, "token"},
  {scope::params, "msgKey"},
  {scope::params, "expire"},
  {scope::params, "clientMsgNo"},
  {scope::params, "streamNo"},
  {scope::params, "channelId"},
  {scope::params, "channelType"},
  {scope::params, "topic"},
  {scope::params, "payload"},
  {scope::params, "messageId"},
  {scope::params, "messageSeq"},
  {scope::params, "reasonCode"},
  {scope::params, "reason"},
  {scope::params, "subNo"},
  {scope::params, "param"},
  {scope::params, "type"},
  {scope::params, "data"},
  {scope::params, "device_flag"},
  {scope::params, "agentRouting"},
  {scope::header, "noPersist"},
  {scope::header, "redDot"},
  {scope::header, "syncOnce"},
  {scope::header, "dup"},
  {scope::header, "keepUnread"},
  {scope::setting, "receipt"},
  {scope::setting, "signal"},
  {scope::setting, "stream"},
  {scope::setting, "topic"},
}};

/// The names that the EasySDK for Android writes, and the others that v3 reads.
/// `device_flag` is a field of its own, because only the forms of v3 have it.
constexpr std::array<std::pair<std::string_view, field>, 14> snake_case_names{{
  {"client_key", field::client_key},
  {"msg_key", field::msg_key},
  {"stream_no", field::stream_no},
  {"agent_routing", field::agent_routing},
  {"device_id", field::device_id},
  {"client_timestamp", field::client_timestamp},
  {"client_msg_no", field::client_msg_no},
  {"channel_id", field::channel_id},
  {"channel_type", field::channel_type},
  {"message_id", field::message_id},
  {"message_seq", field::message_seq},
  {"no_persist", field::no_persist},
  {"red_dot", field::red_dot},
  {"sync_once", field::sync_once},
}};

field find_snake_case(scope where, std::string_view name) {
  for (const auto& [written, meant] : snake_case_names)
    if (written == name && scope_of(meant) == where)
      return meant;
  return field::none;
}

char lower(char c) {
  return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
}

/// Names match without regard to the case of ASCII letters.
/// Shape: `a` and `b` have the same size.
bool same_name(std::string_view a, std::string_view b) {
  for (std::size_t i = 0; i < a.size(); ++i)
    if (lower(a[i]) != lower(b[i]))
      return false;
  return true;
}

field find(scope where, std::string_view name) {
  std::size_t i = 0;
  while (i < known.size()
         && (known[i].name.size() != name.size() || known[i].where != where
             || !same_name(known[i].name, name)))
    ++i;
  return static_cast<field>(i);
}

scope scope_inside(field f) {
  switch (f) {
  case field::params:
    return scope::params;
  case field::header:
    return scope::header;
  case field::setting:
    return scope::setting;
  default:
    return scope::other;
  }
}

/// Keeps the members that are known.
class listener final : public json_listener {
public:
  explicit listener(members& to) : to_(to) {
    // nop
  }

  bool null() override {
    if (payload_.is_open())
      return payload_.null();
    set(kind::null);
    return true;
  }

  bool truth(bool x) override {
    if (payload_.is_open())
      return payload_.truth(x);
    if (auto* v = set(kind::truth))
      v->truth = x;
    return true;
  }

  bool number(std::string_view digits) override {
    if (payload_.is_open())
      return payload_.number(digits);
    if (auto* v = set(kind::number)) {
      if (const auto x = parse_number<std::int64_t>(digits))
        v->integer = *x;
      v->text = digits;
    }
    return true;
  }

  bool text(std::string_view x) override {
    if (payload_.is_open())
      return payload_.text(x);
    if (auto* v = set(kind::text))
      v->text = x;
    return true;
  }

  bool begin_object() override {
    if (payload_.is_open())
      return payload_.begin_object();
    if (scopes_.empty())
      return enter(scope::envelope);
    set(kind::object);
    if (now_ == field::payload)
      return payload_.begin_object();
    return enter(scope_inside(now_));
  }

  bool name(std::string_view x) override {
    if (payload_.is_open())
      return payload_.name(x);
    now_ = find(scopes_.back(), x);
    if (now_ == field::none) {
      now_ = find_snake_case(scopes_.back(), x);
      to_.snake_case = to_.snake_case || now_ != field::none;
    }
    return true;
  }

  bool begin_array() override {
    if (payload_.is_open())
      return payload_.begin_array();
    if (!scopes_.empty())
      set(kind::array);
    return enter(scope::other);
  }

  bool end() override {
    if (payload_.is_open())
      return end_in_payload();
    scopes_.pop_back();
    now_ = field::none; // also for the next element of an array
    return true;
  }

private:
  bool end_in_payload() {
    payload_.end();
    if (!payload_.is_open())
      to_[field::payload].text = payload_.take();
    return true;
  }

  json_value* set(kind k) {
    if (now_ == field::none)
      return nullptr;
    if (now_ == field::params && to_.has(now_)) // the last one counts
      forget_params();
    auto& v = to_[now_];
    v = json_value{};
    v.is = k;
    v.order = ++order_;
    return &v;
  }

  void forget_params() {
    to_.snake_case = false;
    for (std::size_t i = 0; i < field_count; ++i)
      if (known[i].where != scope::envelope)
        to_[static_cast<field>(i)] = json_value{};
  }

  bool enter(scope s) {
    scopes_.push_back(s);
    now_ = field::none;
    return true;
  }

  members& to_;
  json_copy payload_;
  std::vector<scope> scopes_;
  field now_ = field::none;
  std::size_t order_ = 0;
};

} // namespace

std::string_view name_of(field f) {
  return known[static_cast<std::size_t>(f)].name;
}

scope scope_of(field f) {
  return known[static_cast<std::size_t>(f)].where;
}

std::optional<std::string> members::read(std::string_view text) {
  using verdict = json_extent::verdict;
  listener l{*this};
  auto read = read_json(text, l);
  if (read.is == verdict::too_deep)
    return "jsonrpc: nested too deeply";
  if (read.is == verdict::malformed && read.at == text.size())
    return "unexpected EOF";
  constexpr std::string_view blanks = " \t\r\n";
  auto rest = text.find_first_not_of(blanks, read.at);
  if (read.is == verdict::good && rest == text.npos)
    return std::nullopt;
  return "jsonrpc: invalid message structure or field combination: invalid "
         "character near byte "
         + std::to_string(read.is == verdict::good ? rest : read.at);
}

} // namespace jindou::wire::jsonrpc
