#include "actors/inspection/actor_name.hpp"

#include "messages/basics/channel_id.hpp"

#include <charconv>

namespace jindou::actors::inspection {

namespace {

constexpr std::string_view user_word = "user:";
constexpr std::string_view channel_word = "channel:";

std::string quoted(std::string_view text) {
  return "'" + std::string{text.substr(0, 60)} + "'";
}

} // namespace

result<channel_key, std::string> read_channel_name(std::string_view text) {
  if (text.starts_with(channel_word))
    text.remove_prefix(channel_word.size());
  auto slash = text.rfind('/');
  unsigned type = 0;
  if (slash != text.npos) {
    auto digits = text.substr(slash + 1);
    auto [end, fault]
      = std::from_chars(digits.data(), digits.data() + digits.size(), type);
    if (fault != std::errc{} || end != digits.data() + digits.size())
      type = 0;
  }
  if (slash == 0 || type == 0 || type > 255)
    return quoted(text)
           + " is not a valid channel. Use ID/TYPE, for example g1/2.";
  channel_key res{static_cast<std::uint8_t>(type),
                  std::string{text.substr(0, slash)}};
  if (auto ends = split_channel_id(without_command_suffix(res.id));
      ends && res.type == channel_type::person) {
    auto command = is_command_channel(res.id);
    res.id = person_channel_id(ends->first, ends->second);
    if (command)
      res.id = command_channel_id(res.id);
  }
  return res;
}

result<actor_name, std::string> read_actor_name(std::string_view text) {
  if (text.starts_with(channel_word)) {
    auto key = read_channel_name(text);
    if (!key)
      return key.error();
    return actor_name{*std::move(key)};
  }
  if (text.starts_with(user_word) && text.size() > user_word.size())
    return actor_name{user_name{std::string{text.substr(user_word.size())}}};
  return quoted(text)
         + " is not a valid actor name. Use user:ID or channel:ID/TYPE.";
}

std::string spell(const channel_key& x) {
  return x.id + '/' + std::to_string(x.type);
}

std::string spell(const actor_name& x) {
  if (auto* user = std::get_if<user_name>(&x))
    return std::string{user_word} + user->uid;
  return std::string{channel_word} + spell(std::get<channel_key>(x));
}

} // namespace jindou::actors::inspection
