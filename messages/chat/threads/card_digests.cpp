#include "messages/chat/threads/card_digests.hpp"

#include "messages/basics/hash.hpp"
#include "messages/chat/threads/card.hpp"
#include "messages/chat/threads/reply_claim.hpp"
#include "messages/wire/json/json_reader.hpp"

#include <cstddef>
#include <map>
#include <string>
#include <utility>

namespace jindou {

namespace {

constexpr std::size_t quoted_characters_max = 200;

std::uint64_t digest_of_token(char kind, std::string_view x = {}) {
  return hash64{}.add(static_cast<std::uint8_t>(kind)).add(x).value();
}

/// A library in another language can write 200.50 back as 200.5.
std::string_view without_final_zeros(std::string_view digits) {
  if (digits.find('.') == std::string_view::npos
      || digits.find_first_of("eE") != std::string_view::npos)
    return digits;
  digits = digits.substr(0, digits.find_last_not_of('0') + 1);
  return digits.ends_with('.') ? digits.substr(0, digits.size() - 1) : digits;
}

/// The digest of an object is the sum over its members, so their order does not
/// matter.
class card_digester final : public wire::json_listener {
public:
  card_digests finish(const std::vector<card_button>& buttons) {
    found_.text = joined_digest(found_.text, 0);
    for (const auto& x : buttons)
      found_.buttons.push_back(
        {choice_digest(x.id), by_id_[x.id], quote_digest(x.label)});
    return std::move(found_);
  }

  bool null() override {
    return add(digest_of_token('n'));
  }

  bool truth(bool x) override {
    return add(digest_of_token(x ? 't' : 'f'));
  }

  bool number(std::string_view digits) override {
    return add(digest_of_token('0', without_final_zeros(digits)));
  }

  bool text(std::string_view x) override {
    if (open_.size() == 1 && outer_name_ == "content")
      found_.quote = quote_digest(x);
    else if (is_in_button() && open_.back().name == digest_of_token(':', "id"))
      id_ = x;
    else if (is_in_button() && open_.back().name == digest_of_token(':', "url"))
      is_link_ = true;
    return add(digest_of_token('"', x));
  }

  bool begin_object() override {
    open_.push_back({digest_of_token('{'), 0, true});
    return true;
  }

  bool begin_array() override {
    open_.push_back({digest_of_token('['), 0, false});
    return true;
  }

  bool name(std::string_view x) override {
    open_.back().name = digest_of_token(':', x);
    if (open_.size() == 1)
      outer_name_ = x;
    return true;
  }

  bool end() override {
    const auto digest = open_.back().digest;
    if (is_in_button() && std::exchange(is_link_, false))
      found_.links += digest;
    if (is_in_button())
      by_id_[std::exchange(id_, {})] += digest;
    open_.pop_back();
    if (open_.empty())
      found_.payload = digest;
    return add(digest);
  }

private:
  struct container {
    std::uint64_t digest;
    /// The digest of the name of the member that is being read.
    std::uint64_t name;
    bool is_object;
  };

  bool is_in_button() const {
    return open_.size() == 3 && outer_name_ == "buttons";
  }

  bool add(std::uint64_t value) {
    if (open_.empty() || (open_.size() == 1 && outer_name_ == "buttons"))
      return true;
    auto& to = open_.back();
    if (open_.size() == 1 && outer_name_ == "content")
      found_.text = value;
    else if (to.is_object)
      to.digest += joined_digest(to.name, value);
    else
      to.digest = joined_digest(to.digest, value);
    return true;
  }

  card_digests found_;
  std::vector<container> open_;
  std::map<std::string, std::uint64_t> by_id_;
  std::string outer_name_;
  std::string id_;
  bool is_link_ = false;
};

} // namespace

std::uint64_t card_digests::payload_with_links() const {
  return links == 0 ? payload : joined_digest(payload, links);
}

std::optional<card_digests> digests_of_card(const command::append_message& x) {
  const auto buttons = buttons_of(x);
  if (!buttons)
    return std::nullopt;
  card_digester reader;
  wire::read_json(x.payload, reader);
  auto res = reader.finish(*buttons);
  res.sender = sender_digest(x.from_uid);
  return res;
}

std::uint64_t sender_digest(std::string_view uid) {
  return (hash_of_user(uid) >> 1) | 1;
}

std::uint32_t quote_digest(std::string_view text) {
  hash64 res;
  std::size_t characters = 0;
  for (const auto x : text) {
    const auto byte = static_cast<std::uint8_t>(x);
    if ((byte & 0xc0) != 0x80 && ++characters > quoted_characters_max)
      break;
    res.add(byte);
  }
  return text.empty() ? 0 : static_cast<std::uint32_t>(res.value()) | 1U;
}

std::uint64_t joined_digest(std::uint64_t x, std::uint64_t y) {
  hash64 res;
  for (const auto number : {x, y})
    for (int shift = 0; shift < 64; shift += 8)
      res.add(static_cast<std::uint8_t>(number >> shift));
  return (res.value() >> 1) | 1;
}

} // namespace jindou
