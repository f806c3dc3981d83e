#include "actors/inspection/actor_name.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"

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
  auto key = parse_channel_name(text, channel_notation::id_first);
  if (!key)
    return quoted(text)
           + " is not a valid channel. Use ID/TYPE or TYPE/ID, for example "
             "g1/2.";
  return *std::move(key);
}

std::string_view read_uid(std::string_view text) {
  return text.substr(text.starts_with(user_word) ? user_word.size() : 0);
}

result<channel_key, std::string> read_channel_name(std::string_view text,
                                                   std::string_view uid) {
  auto key = read_channel_name(text);
  if (!key || key->id.find('@') != std::string::npos)
    return key;
  auto id = stored_channel_id(uid, without_command_suffix(key->id), key->type);
  key->id = is_command_channel(key->id) ? command_channel_id(id) : id;
  return key;
}

result<actor_name, std::string> read_actor_name(std::string_view text) {
  if (text.starts_with(channel_word)) {
    TRY(key, read_channel_name(text));
    return actor_name{std::move(key)};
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
