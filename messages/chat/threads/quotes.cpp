#include "messages/chat/threads/quotes.hpp"

#include "messages/catalog/command.hpp"
#include "messages/chat/files/payload_keys.hpp"
#include "messages/chat/threads/reply_claim.hpp"
#include "messages/system/numbers.hpp"
#include "messages/wire/json/json_reader.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace jindou {

namespace {

/// The WuKongIM SDKs expect these members, and then show an empty quote.
constexpr std::string_view emptied_quote_end
  = R"("from_uid":"","from_name":"","payload":{"type":1,"content":""},)"
    R"("is_deleted":1})";

/// A larger payload keeps only the ids. It must not grow, or its RECV could
/// pass the limit of a frame.
constexpr std::size_t payload_bytes_with_empty_quote_max = 64 << 10;

/// Keeps the last string or number that the parser has read.
struct last_scalar final : wire::json_listener {

  bool number(std::string_view digits) override {
    return text(digits);
  }

  bool text(std::string_view x) override {
    value = x;
    return true;
  }

  bool end() override {
    value.clear();
    return true;
  }

  /// Returns 0 unless the whole value is a number that fits.
  template <class Number>
  Number as() const {
    return parse_number<Number>(value).value_or(0);
  }

  std::string value;
};

struct found_quote {
  quoted_message parent;
  /// The whole object, as a part of the payload.
  std::string_view object;
  std::string emptied = "{";
  /// The value of `message_seq`, as a part of the payload.
  std::string_view seq_text = {};
};

/// Walks along the members `reply` and `payload`, and lets the parser skip all
/// other values. The parser alone does not say where a member is.
class quote_finder {
public:
  explicit quote_finder(std::string_view payload) : rest_(payload) {
    // nop
  }

  std::vector<found_quote> run() && {
    if (may_reply(rest_)
        && wire::read_json(rest_, last_).is == wire::json_extent::verdict::good
        && next() == '{')
      read_payload();
    return std::move(found_);
  }

private:
  char next() {
    rest_.remove_prefix(rest_.find_first_not_of(" \t\r\n,:"));
    return rest_.front();
  }

  std::string_view take_value() {
    next();
    last_.value.clear();
    const auto res = rest_.substr(0, wire::read_json(rest_, last_).at);
    rest_.remove_prefix(res.size());
    return res;
  }

  /// Passes the name of each member of an object to `take_member`.
  void read_object(auto take_member) {
    rest_.remove_prefix(1);
    while (next() != '}') {
      take_value();
      take_member(std::exchange(last_.value, {}));
    }
    rest_.remove_prefix(1);
  }

  void read_payload() {
    read_object([this](const std::string& name) {
      if (name == "reply" && next() == '{' && objects_ < quotes_max)
        read_reply();
      else
        take_value();
    });
  }

  void read_reply() {
    const auto is_last = ++objects_ == quotes_max;
    found_quote x{{}, rest_};
    auto has_copy = false;
    read_object([&](const std::string& name) {
      if (name == "payload" && next() == '{')
        read_payload();
      else if (keep_id(name, take_value(), x))
        return;
      has_copy = true;
    });
    x.object.remove_suffix(rest_.size());
    if (is_small_)
      x.emptied += emptied_quote_end;
    else
      x.emptied.replace(std::max<std::size_t>(x.emptied.size() - 1, 1), 1, "}");
    if (!has_copy || x.object == x.emptied || (x.parent.seq == 0 && !is_last))
      return;
    if (is_last)
      x.parent = {};
    found_.push_back(std::move(x));
  }

  /// Returns false for a member that is a part of the quote.
  bool keep_id(const std::string& name, std::string_view value,
               found_quote& to) const {
    if (name == "message_seq") {
      to.parent.seq = last_.as<std::uint32_t>();
      to.seq_text = value;
    } else if (name == "message_id") {
      to.parent.id = last_.as<message_id>();
    } else if (name != "root_mid" && name != "keep_unread") {
      return false;
    }
    to.emptied.append('"' + name + "\":").append(value).append(",");
    return true;
  }

  std::string_view rest_;
  bool is_small_ = rest_.size() <= payload_bytes_with_empty_quote_max;
  last_scalar last_;
  std::size_t objects_ = 0;
  std::vector<found_quote> found_;
};

} // namespace

std::vector<quoted_message> quotes_in(std::string_view payload) {
  std::vector<quoted_message> res;
  for (const auto& x : quote_finder{payload}.run())
    res.push_back(x.parent);
  return res;
}

std::vector<quoted_message> quotes_of(const command::append_message& x) {
  return quotes_in((x.flags & command::append_flags::sync_once) == 0 ? x.payload
                                                                     : "");
}

std::string with_shifted_parents(std::string_view payload, std::int64_t shift) {
  auto all = quote_finder{shift == 0 ? "" : payload}.run();
  std::erase_if(all, [](const auto& x) { return x.parent.seq == 0; });
  std::ranges::sort(all, std::greater{},
                    [](const auto& x) { return x.seq_text.data(); });
  std::string res{payload};
  for (const auto& x : all) {
    const auto seq = static_cast<std::int64_t>(x.parent.seq) + shift;
    res.replace(static_cast<std::size_t>(x.seq_text.data() - payload.data()),
                x.seq_text.size(),
                std::to_string(std::max<std::int64_t>(seq, 0)));
  }
  return res;
}

/// It goes backward, so a quote comes before those that it contains.
std::string without_quotes(std::string_view payload, quote_set which) {
  const auto all = quote_finder{payload}.run();
  std::string res{payload};
  auto unchanged_to = payload.size();
  for (auto i = all.size(); i-- > 0;) {
    const auto& x = all[i];
    const auto at = static_cast<std::size_t>(x.object.data() - payload.data());
    if ((which >> i & 1U) == 0 || at >= unchanged_to)
      continue;
    res.replace(at, x.object.size(), x.emptied);
    unchanged_to = at;
  }
  return res;
}

byte_vector record_without_quotes(command::append_message x, quote_set which) {
  using namespace command::append_flags;
  const auto payload = without_quotes(x.payload, which);
  auto keys = split_key_list(x.file_keys);
  const auto named = file_keys_in(keys.empty() ? "" : payload, SIZE_MAX);
  std::erase_if(keys, [&named](const std::string& key) {
    return std::ranges::count(named, key) == 0;
  });
  const auto key_list = key_list_of(keys);
  x.payload = payload;
  x.file_keys = key_list;
  // A checksum of the old payload could confirm a guess of the quote.
  x.flags &= static_cast<std::uint16_t>(
    ~(keys.empty() ? replaced | file_keys : replaced));
  x.details.quote = 0;
  byte_vector res;
  return command::encode(x, res) == errc::none ? res : byte_vector{};
}

shared_bytes as_stored(shared_bytes record, const command::applied& as) {
  if (as.removed_quotes == 0)
    return record;
  const auto body = command::decode_append(record.span());
  auto res
    = body ? record_without_quotes(*body, as.removed_quotes) : byte_vector{};
  return res.empty() ? std::move(record) : shared_bytes{std::move(res)};
}

command::quote_drop quote_drop_of(const keyed::quote_row& x,
                                  const stored_message* reply) {
  command::quote_drop res{x.channel, x.parent_seq, x.seq};
  if (reply == nullptr)
    return res;
  const auto all = quotes_of(reply->body);
  quote_set stale = 0;
  for (std::size_t i = 0; i < all.size(); ++i)
    stale |= all[i].seq == x.parent_seq ? quote_set{1} << i : 0;
  res.entry = record::peek(reply->record.span()).index;
  res.time = reply->time;
  res.version = reply->version;
  if (stale != 0)
    res.message = record_without_quotes(reply->body, stale);
  // An imported message can fill a whole command, and must not block the rest.
  if (byte_vector entry; command::encode(res, entry) != errc::none)
    res.message.clear();
  return res;
}

} // namespace jindou
