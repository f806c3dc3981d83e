#include "messages/chat/polls/poll.hpp"

#include "messages/chat/threads/card.hpp"
#include "messages/system/numbers.hpp"
#include "messages/text/has_bytes.hpp"
#include "messages/wire/frame.hpp"
#include "messages/wire/json/json_reader.hpp"
#include "messages/wire/json/json_text.hpp"

#include <bit>
#include <set>
#include <utility>

namespace jindou {

namespace {

using maybe_terms = std::optional<poll_terms>;

/// Stops the parser at the first part that a poll cannot have.
class poll_listener final : public wire::text_reader<maybe_terms> {
public:
  maybe_terms finish(std::string_view, wire::json_extent read) override {
    if (read.is != wire::json_extent::verdict::good)
      return std::nullopt;
    if (!seen_.contains("type"))
      at_ = "type";
    else if (!seen_.contains("content"))
      at_ = "content";
    else if (terms_.options < poll_terms::options_min)
      at_ = "poll.options";
    else
      return terms_;
    return std::nullopt;
  }

  /// The path of the part for which `finish` has returned nothing.
  std::string_view wrong_part() const {
    return at_;
  }

  bool null() override {
    return is_other();
  }

  bool truth(bool x) override {
    if (at_ == "poll.multiple")
      terms_.multiple = x;
    else if (at_ == "poll.anonymous")
      terms_.anonymous = x;
    else
      return is_other();
    return true;
  }

  bool number(std::string_view digits) override {
    if (at_ == "type")
      return digits == "1";
    if (at_ != "poll.closes_at")
      return digits == "0" || digits == "1" ? truth(digits == "1") : is_other();
    const auto end = parse_number<std::uint32_t>(digits);
    terms_.closes_at = end.value_or(0);
    return end.has_value();
  }

  bool text(std::string_view x) override {
    if (at_ == "poll.options[]")
      return is_button_label(x) && ++terms_.options <= poll_terms::options_max;
    return at_ == "content" ? !x.empty() : is_other();
  }

  bool begin_object() override {
    in_poll_ = in_poll_ || at_ == "poll";
    return ++depth_ == 1 || at_ == "poll" || is_other();
  }

  bool begin_array() override {
    ++depth_;
    if (at_ != "poll.options")
      return is_other();
    at_ += "[]";
    return true;
  }

  bool name(std::string_view x) override {
    if (in_poll_) {
      at_ = "poll." + std::string{x};
      return x != "options[]" && seen_.insert(at_).second;
    }
    if (depth_ > 1)
      return true;
    at_ = x == "type" || x == "content" || x == "poll" ? x : other_member;
    return at_ == other_member || seen_.insert(at_).second;
  }

  bool end() override {
    --depth_;
    in_poll_ = in_poll_ && depth_ > 1;
    return true;
  }

private:
  static constexpr std::string_view other_member = "*";

  bool is_other() const {
    return at_ == other_member;
  }

  poll_terms terms_;
  /// The path of the next value.
  std::string at_;
  std::set<std::string, std::less<>> seen_;
  std::size_t depth_ = 0;
  bool in_poll_ = false;
};

std::string_view rule_of_poll_part(std::string_view path) {
  static constexpr std::pair<std::string_view, std::string_view> rules[]{
    {"type", "type must be 1"},
    {"content", "content must be one text that is not empty"},
    {"poll", "poll must be one object"},
    {"poll.options", "poll.options must be one list of 2 to 10 texts"},
    {"poll.options[]", "poll.options must have 2 to 10 texts, each with 1 to "
                       "80 characters"},
    {"poll.multiple", "poll.multiple must be true or false"},
    {"poll.anonymous", "poll.anonymous must be true or false"},
    {"poll.closes_at", "poll.closes_at must be a whole number of seconds "
                       "since 1970, not of milliseconds"},
  };
  for (const auto& [part, rule] : rules)
    if (part == path)
      return rule;
  return "poll can only have options, multiple, anonymous and closes_at";
}

bool has_option(poll_choice x, std::size_t option) {
  return (x >> option & 1U) != 0;
}

void append_number(std::string& list, std::size_t x) {
  list.append(list.empty() ? "" : ",").append(std::to_string(x));
}

} // namespace

bool may_be_poll(const command::append_message& x) {
  using namespace command::append_flags;
  return (x.flags & (no_persist | sync_once | imported)) == 0
         && (x.setting & wire::setting::stream) == 0
         && has_bytes(x.payload, R"("poll")");
}

maybe_terms poll_terms_of(const command::append_message& x) {
  return may_be_poll(x) ? wire::read_with(poll_listener{}, x.payload)
                        : std::nullopt;
}

std::string_view broken_poll_rule(const command::append_message& x) {
  if (!may_be_poll(x))
    return "a poll cannot have no_persist, sync_once or is_stream";
  poll_listener reader;
  return reader.finish(x.payload, wire::read_json(x.payload, reader))
           ? std::string_view{}
           : rule_of_poll_part(reader.wrong_part());
}

bool offers(const poll_terms& terms, poll_choice choice) {
  return choice >> terms.options == 0
         && (terms.multiple || std::popcount(choice) <= 1);
}

bool takes_votes(const keyed::poll_row& x, std::uint64_t now) {
  return x.close_event == 0
         && (x.terms.closes_at == 0 || now / 1'000 < x.terms.closes_at);
}

void move_vote(keyed::poll_row& in, poll_choice from, poll_choice to) {
  const auto move = [](std::uint32_t& count, bool before, bool after) {
    count = count + (after ? 1U : 0U) - (before ? 1U : 0U);
  };
  move(in.voters, from != 0, to != 0);
  for (std::size_t i = 0; i < in.terms.options; ++i)
    move(in.votes[i], has_option(from, i), has_option(to, i));
}

std::string choice_json(poll_choice x) {
  std::string list;
  for (std::size_t i = 0; i < poll_terms::options_max; ++i)
    if (has_option(x, i))
      append_number(list, i);
  return '[' + list + ']';
}

std::string votes_json(const keyed::poll_row& x) {
  std::string list;
  for (std::size_t i = 0; i < x.terms.options; ++i)
    append_number(list, x.votes[i]);
  return '[' + list + ']';
}

std::string poll_json(const keyed::poll_row& x,
                      std::optional<poll_choice> own) {
  // Each change of the counts would show the choice of the latest voter.
  const auto is_secret = x.terms.anonymous && x.close_event == 0;
  wire::json_object res;
  res.number("message_seq", x.seq)
    .number("seq", x.number)
    .json("counts", is_secret ? "[]" : votes_json(x))
    .number("voters", x.voters)
    .number("closed", x.close_event != 0 ? 1 : 0);
  if (own)
    res.json("own", choice_json(*own));
  return res.end();
}

} // namespace jindou
