#include "messages/chat/threads/reply_claim.hpp"

#include "messages/basics/little_endian.hpp"
#include "messages/chat/threads/card.hpp"
#include "messages/chat/threads/card_digests.hpp"
#include "messages/limits.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/has_bytes.hpp"
#include "messages/wire/sha256.hpp"

#include <system_error>
#include <utility>

namespace jindou {

namespace {

/// Returns 0 unless all of `digits` is a number that fits.
template <class Number>
Number claimed_number(std::string_view digits) {
  return parse_number<Number>(digits).value_or(0);
}

constexpr std::size_t usual_number_bytes_max = 100;
constexpr std::size_t usual_depth_max = 32;

/// A label has 80 characters of up to four bytes.
constexpr std::size_t pressed_label_bytes_max = 320;

std::uint32_t claimed_version(std::string_view digits) {
  return parse_number<std::uint32_t>(digits).value_or(UINT32_MAX);
}

/// If a name is repeated, its last value counts, as in the clients' parsers.
class reply_listener final : public wire::text_reader<reply_claim> {
public:
  reply_claim finish(std::string_view, wire::json_extent read) override {
    if (read.is != wire::json_extent::verdict::good)
      return {};
    found_.link.choice = choice_;
    found_.has_other_content = !is_text_ || !is_short_;
    if (found_.link.parent_seq == 0 || found_.link.parent_id == 0)
      found_.link = {};
    return std::move(found_);
  }

  bool truth(bool x) override {
    if (next_ == member::keep_unread)
      found_.keeps_unread = x;
    return true;
  }

  bool number(std::string_view digits) override {
    found_.is_unusual |= digits.size() > usual_number_bytes_max;
    if (next_ == member::version)
      found_.card_version = claimed_version(digits);
    else if (next_ == member::time)
      found_.card_time = claimed_number<std::uint64_t>(digits);
    else if (next_ == member::seq)
      found_.link.parent_seq = claimed_number<std::uint32_t>(digits);
    else if (next_ == member::id)
      found_.link.parent_id = claimed_number<message_id>(digits);
    else if (next_ == member::type)
      is_text_ = digits == "1";
    return true;
  }

  bool text(std::string_view x) override {
    if (next_ == member::label)
      is_short_ = x.size() <= pressed_label_bytes_max;
    if (next_ == member::id)
      found_.link.parent_id = claimed_number<message_id>(x);
    else if (next_ == member::uid && x.size() <= limits::name_bytes_max)
      found_.quoted_uid = x;
    else if (next_ == member::choice && is_button_id(x))
      choice_ = choice_digest(x);
    else if (next_ == member::version)
      found_.card_version = claimed_version(x);
    else if (next_ == member::label)
      found_.label = quote_digest(x);
    else if (next_ == member::quote)
      found_.quote = quote_digest(x);
    return true;
  }

  bool begin_object() override {
    found_.is_unusual |= ++depth_ > usual_depth_max;
    next_ = member::other;
    return true;
  }

  bool begin_array() override {
    return begin_object();
  }

  bool name(std::string_view x) override {
    next_ = member::other;
    if (depth_ == 1)
      begin_outer_member(x);
    else if (depth_ == 2 && in_reply_)
      next_ = member_of_reply(x);
    else if (depth_ == 3 && in_quote_ && x == "content")
      next_ = member::quote;
    if (depth_ <= 2)
      in_quote_ = depth_ == 2 && in_reply_ && x == "payload";
    return true;
  }

  bool end() override {
    --depth_;
    next_ = member::other;
    return true;
  }

private:
  enum class member : std::uint8_t {
    other,
    seq,
    id,
    uid,
    keep_unread,
    choice,
    version,
    time,
    label,
    quote,
    type
  };

  static member member_of_reply(std::string_view name) {
    if (name == "message_seq")
      return member::seq;
    if (name == "message_id")
      return member::id;
    if (name == "keep_unread")
      return member::keep_unread;
    return name == "from_uid" ? member::uid : member::other;
  }

  void begin_outer_member(std::string_view x) {
    in_reply_ = x == "reply";
    if (in_reply_) {
      found_ = {.card_version = found_.card_version,
                .card_time = found_.card_time,
                .label = found_.label,
                .is_unusual = found_.is_unusual};
    } else if (x == "choice") {
      next_ = member::choice;
      choice_ = 0;
    } else if (x == "card_version") {
      next_ = member::version;
    } else if (x == "card_updated_at_ms") {
      next_ = member::time;
    } else if (x == "content") {
      next_ = member::label;
      is_short_ = false;
    } else if (x == "type") {
      next_ = member::type;
      is_text_ = false;
    }
  }

  reply_claim found_;
  std::uint64_t choice_ = 0;
  std::size_t depth_ = 0;
  bool in_reply_ = false;
  bool in_quote_ = false;
  bool is_text_ = false;
  bool is_short_ = false;
  member next_ = member::other;
};

} // namespace

bool may_reply(std::string_view payload) {
  return has_bytes(payload, R"("reply")");
}

reply_claim reply_in(std::string_view payload) {
  return may_reply(payload) ? wire::read_with(reply_listener{}, payload)
                            : reply_claim{};
}

std::unique_ptr<wire::text_reader<reply_claim>> reply_reader() {
  return std::make_unique<reply_listener>();
}

std::uint64_t choice_digest(std::string_view button_id) {
  const auto hash = wire::sha256(as_bytes(button_id));
  return (load_le<std::uint64_t>(hash.data()) >> 1) | 1;
}

} // namespace jindou
