#include "messages/chat/threads/card_terms.hpp"

#include "messages/chat/threads/reply_claim.hpp"
#include "messages/text/has_bytes.hpp"
#include "messages/wire/json/json_reader.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <utility>

namespace jindou {

namespace {

using maybe_pressers = std::optional<card_pressers>;

/// If the member is repeated, its last value counts, as in the clients.
class pressers_listener final : public wire::text_reader<maybe_pressers> {
public:
  maybe_pressers finish(std::string_view, wire::json_extent) override {
    return std::move(found_);
  }

  bool null() override {
    if (in_member_ && depth_ == 1)
      found_.reset();
    return reject_value();
  }

  bool truth(bool) override {
    return reject_value();
  }

  bool number(std::string_view) override {
    return reject_value();
  }

  bool text(std::string_view x) override {
    if (!in_list_ || depth_ != 2 || found_->uids.size() == pressers_max)
      return reject_value();
    found_->uids.emplace_back(x);
    return true;
  }

  bool begin_object() override {
    ++depth_;
    return reject_value();
  }

  bool begin_array() override {
    if (!in_member_ || depth_ != 1)
      return begin_object();
    in_list_ = found_->is_well_formed = true;
    ++depth_;
    return true;
  }

  bool name(std::string_view x) override {
    if (depth_ != 1)
      return true;
    in_member_ = x == "pressable_by";
    in_list_ = false;
    if (in_member_)
      found_ = card_pressers{};
    return true;
  }

  bool end() override {
    --depth_;
    return true;
  }

private:
  bool reject_value() {
    if (in_member_ && found_)
      found_->is_well_formed = false;
    return true;
  }

  maybe_pressers found_;
  std::size_t depth_ = 0;
  bool in_member_ = false;
  bool in_list_ = false;
};

/// Users can choose their uids, so the digest must resist collisions.
std::string presser_digits(std::string_view uid) {
  std::array<char, 16> digits{};
  auto* end = digits.data() + digits.size();
  return {digits.data(),
          std::to_chars(digits.data(), end, choice_digest(uid), 16).ptr};
}

} // namespace

maybe_pressers pressers_in(std::string_view payload) {
  return has_bytes(payload, R"("pressable_by")")
           ? wire::read_with(pressers_listener{}, payload)
           : std::nullopt;
}

std::string encode_pressers(std::string_view payload) {
  const auto found = pressers_in(payload);
  if (!found)
    return {};
  std::string res = " ";
  for (const auto& uid : found->uids)
    res += presser_digits(uid) + ' ';
  return res;
}

bool may_press(const keyed::card_terms_row& terms, std::string_view uid) {
  return terms.pressers.empty()
         || has_bytes(terms.pressers, ' ' + presser_digits(uid) + ' ');
}

bool has_seen_lost_edit(const card_state& card, std::uint64_t choice,
                        const command::message_details& press,
                        const keyed::card_edit_row& edit) {
  using namespace command::detail_flags;
  if ((press.flags & names_edit_time) != 0)
    return press.quote != edit.time;
  if ((press.flags & quotes_exactly) == 0)
    return false;
  // The clients of 0.8.0 and 0.9.0 name no time. Their quote of a `content`
  // that is JSON or no text says nothing.
  const auto* button = card.find(choice);
  return (press.quote != 0 && edit.quote != 0 && press.quote != edit.quote)
         || (edit.version == card.version && button != nullptr
             && press.label != button->label);
}

void note_card_edit(keyed::card_terms_row& terms, const card_state& before,
                    const card_state& after) {
  if (after.buttons.empty()) {
    if (!before.buttons.empty())
      terms.last_open = before.encode();
    return;
  }
  const auto has_ended = [&after](const button_state& x) {
    const auto* now = after.find(x.choice);
    return now == nullptr || now->since_version != x.since_version;
  };
  if (before.buttons.empty() || std::ranges::any_of(before.buttons, has_ended))
    terms.ended_version = after.version;
}

card_state last_open_state(card_state card,
                           const keyed::card_terms_row& terms) {
  if (!card.buttons.empty())
    return card;
  return card_state::decode(terms.last_open).value_or(card_state{});
}

press_state state_of_press(const card_state& open, const keyed::press_row& x) {
  if (!is_valid(x.verdict))
    return press_state::rejected;
  if (open.buttons.empty())
    return press_state::unknown;
  return open.counts(x.choice, x.press) ? press_state::accepted
                                        : press_state::ended;
}

bool shows_label(const card_state& card, std::uint64_t choice,
                 const command::message_details& press, bool had_label) {
  const auto* button = card.find(choice);
  return (press.flags & command::detail_flags::other_content) == 0
         && (had_label || (button != nullptr && button->label == press.label));
}

} // namespace jindou
