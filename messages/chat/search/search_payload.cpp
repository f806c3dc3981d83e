#include "messages/chat/search/search_payload.hpp"

#include "messages/chat/search/search_text.hpp"
#include "messages/system/numbers.hpp"
#include "messages/wire/frame.hpp"
#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <utility>

namespace jindou::search {

namespace {

constexpr std::string_view json_blanks = " \t\r\n";

/// True if `json` is one object, which the listener has then received.
bool read_object(std::string_view json, wire::json_listener& to) {
  auto first = json.find_first_not_of(json_blanks);
  if (first == std::string_view::npos || json[first] != '{')
    return false;
  auto read = wire::read_json(json, to);
  return read.is == wire::json_extent::verdict::good
         && json.find_first_not_of(json_blanks, read.at)
              == std::string_view::npos;
}

class field_collector final : public wire::json_listener {
public:
  explicit field_collector(std::span<const std::string> keys) : keys_(keys) {
    // nop
  }

  bool truth(bool) override {
    found.has_other_values = true;
    return true;
  }

  bool number(std::string_view digits) override {
    found.has_other_values = true;
    if (depth_ != 1 || name_ != "type")
      return true;
    if (const auto x = parse_number<std::int64_t>(digits))
      found.type = x;
    return true;
  }

  bool text(std::string_view x) override {
    if (depth_ == 1
        && (keys_.empty() || std::ranges::find(keys_, name_) != keys_.end()))
      found.texts[name_] = x;
    return true;
  }

  bool begin_object() override {
    if (++depth_ > 1)
      found.has_other_values = true;
    return true;
  }

  bool name(std::string_view x) override {
    if (depth_ != 1)
      return true;
    name_ = x;
    found.texts.erase(name_);
    if (x == "type")
      found.type.reset();
    return true;
  }

  bool begin_array() override {
    return begin_object();
  }

  bool end() override {
    --depth_;
    return true;
  }

  payload_fields found;

private:
  std::span<const std::string> keys_;
  std::size_t depth_ = 0;
  std::string name_;
};

/// Writes an object again, without some members and without its last brace.
class member_filter final : public wire::json_listener {
public:
  member_filter(const text_members& dropped, std::span<const std::string> html)
      : dropped_(dropped), html_(html) {
    // nop
  }

  bool null() override {
    return put("null");
  }

  bool truth(bool x) override {
    return put(x ? "true" : "false");
  }

  bool number(std::string_view digits) override {
    return put(digits);
  }

  bool text(std::string_view x) override {
    put("");
    if (!skipping_ && escaping_)
      wire::append_json_string(out, highlighted(x, {}));
    else if (!skipping_)
      wire::append_json_string(out, x);
    return true;
  }

  bool begin_object() override {
    closers_ += '}';
    return put("{");
  }

  bool name(std::string_view x) override {
    const auto outermost = closers_.size() == 1;
    if (outermost) {
      skipping_ = dropped_.contains(x);
      escaping_ = false;
    }
    text(x);
    if (outermost)
      escaping_ = std::ranges::binary_search(html_, x, std::less{});
    out += skipping_ ? "" : ":";
    return true;
  }

  bool begin_array() override {
    closers_ += ']';
    return put("[");
  }

  bool end() override {
    if (!skipping_ && closers_.size() > 1)
      out += closers_.back();
    closers_.pop_back();
    return true;
  }

  std::string out;

private:
  bool put(std::string_view x) {
    if (skipping_)
      return true;
    if (!out.empty() && out.back() != '{' && out.back() != '['
        && out.back() != ':')
      out += ',';
    out += x;
    return true;
  }

  const text_members& dropped_;
  std::span<const std::string> html_;
  std::string closers_;
  bool skipping_ = false;
  bool escaping_ = false;
};

} // namespace

std::string text_of_stream(const stream_state& x) {
  if (!x.text.empty())
    return std::string{as_text(x.text)};
  auto snapshot = read_fields(x.snapshot);
  return std::string{snapshot ? snapshot->text("text") : ""};
}

std::vector<std::string> payload_keys(std::string_view option) {
  std::vector<std::string> res;
  while (!option.empty()) {
    auto key = option.substr(0, option.find(','));
    option.remove_prefix(std::min(key.size() + 1, option.size()));
    key.remove_prefix(std::min(key.find_first_not_of(' '), key.size()));
    key = key.substr(0, key.find_last_not_of(' ') + 1);
    if (!key.empty() && std::ranges::find(res, key) == res.end())
      res.emplace(key == "content" ? res.begin() : res.end(), key);
  }
  if (res.empty())
    res.emplace_back("content");
  return res;
}

std::string_view payload_fields::text(std::string_view key) const {
  auto at = texts.find(key);
  return at == texts.end() ? std::string_view{} : at->second;
}

std::optional<payload_fields> read_fields(std::string_view json,
                                          std::span<const std::string> keys) {
  field_collector fields{keys};
  if (!read_object(json, fields))
    return std::nullopt;
  return std::move(fields.found);
}

bool has_json_content(const payload_fields& x) {
  const auto text = x.text("content");
  const auto first = text.find_first_not_of(json_blanks);
  if (x.type == 1 || first == std::string_view::npos
      || (text[first] != '{' && text[first] != '['))
    return false;
  field_collector unused{{}};
  return read_object(R"({"":)" + std::string{text} + '}', unused);
}

std::string with_members(std::string_view json, const text_members& members,
                         std::span<const std::string> html) {
  member_filter rest{members, html};
  std::string res = read_object(json, rest) ? std::move(rest.out) : "{";
  for (const auto& [name, text] : members) {
    res += res.size() > 1 ? "," : "";
    wire::append_json_string(res, name);
    res += ':';
    wire::append_json_string(res, text);
  }
  return res += '}';
}

bool has_streams(const command::append_message& x) {
  return (x.setting & wire::setting::stream) != 0 && !x.client_msg_no.empty();
}

std::optional<payload_fields> fields_of(const command::append_message& x,
                                        std::span<const std::string> keys) {
  namespace flags = command::append_flags;
  if ((x.flags & (flags::sync_once | flags::expired)) != 0)
    return std::nullopt;
  auto res = read_fields(x.payload, keys);
  if (!res && has_streams(x))
    res.emplace();
  return res;
}

bool is_finished(std::span<const stream_state> streams) {
  return std::ranges::find(streams, finish_stream, &stream_state::key)
         != streams.end();
}

std::string stream_text(std::span<const stream_state> streams) {
  std::string res;
  auto finished = is_finished(streams);
  for (const auto& x : streams) {
    if (x.key == finish_stream || (!finished && !has_ended(x.status))
        || x.has_had_private_event())
      continue;
    auto text = text_of_stream(x);
    res.append(res.empty() || text.empty() ? "" : "\n").append(text);
  }
  return res;
}

} // namespace jindou::search
