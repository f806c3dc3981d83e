#include "actors/basics/moderation/payload_facts.hpp"

#include "messages/system/numbers.hpp"
#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/json/json_text.hpp"

#include <utility>
#include <vector>

namespace jindou::moderation {

namespace {

/// The meaning of a JSON value, which follows from its place in the payload.
enum class payload_part : std::uint8_t {
  other,
  payload,
  type,
  content,
  file_name,
  poll,
  entities,
  entity,
  mention,
  all,
  uids,
  uid,
  reply,
  quoted,
  quoted_type,
  quoted_author,
  count,
  text,
  id,
};

struct payload_member {
  std::string_view name;
  payload_part parent;
  payload_part is;
};

/// The members that the SDKs for Android and Flutter read without a check.
constexpr payload_member payload_members[]{
  {"type", payload_part::payload, payload_part::type},
  {"content", payload_part::payload, payload_part::content},
  {"name", payload_part::payload, payload_part::file_name},
  {"poll", payload_part::payload, payload_part::poll},
  {"options", payload_part::poll, payload_part::content},
  {"entities", payload_part::payload, payload_part::entities},
  {"mention", payload_part::payload, payload_part::mention},
  {"reply", payload_part::payload, payload_part::reply},
  {"type", payload_part::entity, payload_part::text},
  {"value", payload_part::entity, payload_part::text},
  {"offset", payload_part::entity, payload_part::count},
  {"length", payload_part::entity, payload_part::count},
  {"all", payload_part::mention, payload_part::all},
  {"uids", payload_part::mention, payload_part::uids},
  {"root_mid", payload_part::reply, payload_part::id},
  {"message_id", payload_part::reply, payload_part::id},
  {"message_seq", payload_part::reply, payload_part::count},
  {"from_uid", payload_part::reply, payload_part::text},
  {"from_name", payload_part::reply, payload_part::quoted_author},
  {"payload", payload_part::reply, payload_part::quoted},
  {"type", payload_part::quoted, payload_part::quoted_type},
  {"content", payload_part::quoted, payload_part::content},
  {"name", payload_part::quoted, payload_part::file_name},
  {"entities", payload_part::quoted, payload_part::entities},
  {"mention", payload_part::quoted, payload_part::mention},
  {"reply", payload_part::quoted, payload_part::reply},
};

/// The kinds of JSON values, as bits.
namespace value_bit {
constexpr unsigned null = 1;
constexpr unsigned truth = 2;
/// The numbers 0 and 1.
constexpr unsigned flag = 4;
/// Other whole numbers that fit into 32 bits without a sign.
constexpr unsigned count = 8;
constexpr unsigned number = 16;
constexpr unsigned text = 32;
constexpr unsigned array = 64;
constexpr unsigned object = 128;
} // namespace value_bit

unsigned allowed_values(payload_part x) {
  using namespace value_bit;
  switch (x) {
  case payload_part::entities:
  case payload_part::uids:
    return null | array;
  case payload_part::mention:
  case payload_part::reply:
  case payload_part::quoted:
    return null | object;
  case payload_part::entity:
    return object;
  case payload_part::all:
    return null | truth | flag;
  case payload_part::uid:
    return text;
  case payload_part::quoted_type:
    return flag | count;
  case payload_part::count:
    return null | flag | count;
  case payload_part::text:
  case payload_part::quoted_author:
    return null | text;
  case payload_part::id:
    return null | text | flag | count | number;
  default:
    return ~0U;
  }
}

unsigned bit_of_number(std::string_view digits) {
  const auto x = parse_number<std::uint32_t>(digits);
  if (!x)
    return value_bit::number;
  return *x <= 1 ? value_bit::flag : value_bit::count;
}

/// Android also reads 1e3, 1000.5 and "1000" as 1000.
std::optional<std::uint16_t> lenient_type(std::string_view text) {
  const auto x = leading_number<double>(text).value_or(-1);
  if (x >= 0 && x <= UINT16_MAX)
    return static_cast<std::uint16_t>(x);
  return std::nullopt;
}

class fact_listener final : public wire::text_reader<payload_facts> {
public:
  payload_facts finish(std::string_view payload,
                       wire::json_extent read) override {
    if (read.is == wire::json_extent::verdict::good)
      return std::move(found_);
    payload_facts res;
    if (wire::is_valid_utf8(payload))
      res.content = payload;
    return res;
  }

  bool null() override {
    return take(value_bit::null);
  }

  bool truth(bool x) override {
    if (x)
      note_flag();
    return take(value_bit::truth);
  }

  bool number(std::string_view digits) override {
    note_scalar(digits);
    return take(bit_of_number(digits));
  }

  bool text(std::string_view x) override {
    note_scalar(x);
    if (next_ == payload_part::content || next_ == payload_part::file_name
        || next_ == payload_part::quoted_author)
      note_shown(x);
    return take(value_bit::text);
  }

  bool begin_object() override {
    return begin(value_bit::object, payload_part::other);
  }

  bool begin_array() override {
    if (next_ == payload_part::entities)
      return begin(value_bit::array, payload_part::entity);
    return begin(value_bit::array, next_ == payload_part::uids
                                     ? payload_part::uid
                                     : payload_part::other);
  }

  bool name(std::string_view x) override {
    auto& parent = open_.back();
    next_ = parent.elements;
    for (const auto& one : payload_members)
      if (one.parent == parent.is && one.name == x)
        next_ = one.is;
    parent.has_type = parent.has_type || next_ == payload_part::quoted_type;
    return true;
  }

  bool end() override {
    if (open_.back().is == payload_part::quoted && !open_.back().has_type)
      found_.has_bad_shape = true;
    open_.pop_back();
    next_ = open_.empty() ? payload_part::other : open_.back().elements;
    return true;
  }

private:
  struct open_value {
    payload_part is;
    /// The meaning of its elements, and of its unknown members.
    payload_part elements;
    bool has_type = false;
  };

  /// Stops the parser if the payload is not an object.
  bool take(unsigned bit) {
    if ((allowed_values(next_) & bit) == 0)
      found_.has_bad_shape = true;
    return !open_.empty() || bit == value_bit::object;
  }

  bool begin(unsigned bit, payload_part elements) {
    if (!take(bit))
      return false;
    open_.push_back({next_, next_ == payload_part::content ? next_ : elements});
    next_ = open_.back().elements;
    return true;
  }

  void note_shown(std::string_view x) {
    if (open_.size() > 1 && open_[1].is == payload_part::reply)
      found_.quoted.emplace_back(x);
    else
      (next_ == payload_part::content ? found_.content : found_.name)
        .append(x)
        .push_back('\n');
  }

  void note_scalar(std::string_view x) {
    if (next_ == payload_part::type)
      found_.type = lenient_type(x);
    else if (x != "0")
      note_flag();
  }

  /// The mention of a quoted payload notifies nobody.
  void note_flag() {
    if (next_ == payload_part::all && open_.size() == 2)
      found_.mentions_all = true;
  }

  payload_facts found_;
  std::vector<open_value> open_;
  payload_part next_ = payload_part::payload;
};

} // namespace

payload_facts facts_of_payload(std::string_view payload) {
  return wire::read_with(fact_listener{}, payload);
}

std::unique_ptr<wire::text_reader<payload_facts>> fact_reader() {
  return std::make_unique<fact_listener>();
}

} // namespace jindou::moderation
