#include "messages/chat/threads/card.hpp"

#include "messages/text/has_bytes.hpp"
#include "messages/wire/json/json_reader.hpp"

#include <algorithm>
#include <utility>

namespace jindou {

namespace {

constexpr std::size_t buttons_max = 10;
constexpr std::size_t button_entries_max = 100;
constexpr std::ptrdiff_t button_label_characters_max = 80;

using maybe_buttons = std::optional<std::vector<card_button>>;

class card_listener final : public wire::text_reader<maybe_buttons> {
public:
  maybe_buttons finish(std::string_view, wire::json_extent read) override {
    if (read.is != wire::json_extent::verdict::good || !has_type_ || !has_list_)
      return std::nullopt;
    return std::move(buttons_);
  }

  bool null() override {
    return count_entry();
  }

  bool truth(bool) override {
    return count_entry();
  }

  bool number(std::string_view digits) override {
    if (depth_ == payload_depth && name_ == "type")
      has_type_ = digits == std::to_string(card_type);
    return count_entry();
  }

  bool text(std::string_view x) override {
    if (!is_at(button_depth))
      return count_entry();
    if (name_ == "id")
      next_.id = x;
    else if (name_ == "label")
      next_.label = x;
    else if (name_ == "url")
      is_link_ = true;
    return true;
  }

  bool begin_object() override {
    count_entry();
    ++depth_;
    name_.clear();
    return true;
  }

  bool begin_array() override {
    if (depth_ == payload_depth && name_ == "buttons")
      in_list_ = has_list_ = true;
    return begin_object();
  }

  bool name(std::string_view x) override {
    name_ = x;
    return true;
  }

  bool end() override {
    if (is_at(button_depth))
      add(std::exchange(next_, {}), std::exchange(is_link_, false));
    --depth_;
    in_list_ = in_list_ && depth_ >= list_depth;
    name_.clear();
    return true;
  }

private:
  static constexpr std::size_t payload_depth = 1;
  static constexpr std::size_t list_depth = 2;
  static constexpr std::size_t button_depth = 3;

  bool is_at(std::size_t depth) const {
    return in_list_ && depth_ == depth;
  }

  bool count_entry() {
    entries_ += is_at(list_depth) ? 1U : 0U;
    return true;
  }

  void add(card_button x, bool is_link) {
    if (entries_ > button_entries_max || buttons_.size() + links_ == buttons_max
        || !is_button_label(x.label))
      return;
    if (is_link)
      ++links_;
    else if (is_button_id(x.id)
             && std::ranges::count(buttons_, x.id, &card_button::id) == 0)
      buttons_.push_back(std::move(x));
  }

  std::vector<card_button> buttons_;
  card_button next_;
  std::string name_;
  std::size_t depth_ = 0;
  std::size_t entries_ = 0;
  std::size_t links_ = 0;
  bool has_type_ = false;
  bool has_list_ = false;
  bool in_list_ = false;
  bool is_link_ = false;
};

} // namespace

bool is_button_label(std::string_view x) {
  const auto begins_character
    = [](unsigned char byte) { return (byte & 0xc0) != 0x80; };
  return x.find_first_not_of(" \t\n\v\f\r") != std::string_view::npos
         && std::ranges::count_if(x, begins_character)
              <= button_label_characters_max;
}

bool may_be_card(const command::append_message& x) {
  return x.is_from_back_end() && has_bytes(x.payload, R"("buttons")");
}

maybe_buttons buttons_of(const command::append_message& x) {
  return may_be_card(x) ? wire::read_with(card_listener{}, x.payload)
                        : std::nullopt;
}

} // namespace jindou
