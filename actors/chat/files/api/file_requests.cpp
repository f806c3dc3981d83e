#include "actors/chat/files/api/file_requests.hpp"

#include "actors/http/api/request_fields.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/limits.hpp"
#include "messages/policy/read_rule.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

constexpr std::size_t content_type_bytes_max = 255;
constexpr std::size_t linked_files_max = 100;

/// A stored id can be longer, but only if it consists of two uids.
bool has_long_name(const channel_key& x) {
  const auto id
    = is_foreign_chat(x) ? foreign_chat_id(x) : std::string_view{x.id};
  const auto ends = has_two_ends(x) ? split_channel_id(id) : std::nullopt;
  return (ends ? std::max(ends->first.size(), ends->second.size()) : id.size())
         > limits::name_bytes_max;
}

channel_key read_channel_of_files(json_fields& x) {
  auto res = read_channel_of_user(x);
  x.refuse_if(has_long_name(res), "field channel_id is too long");
  x.refuse_if(is_command_channel(res.id), "channel_id must not end in ____cmd");
  return res;
}

std::string read_content_type(json_fields& x) {
  std::string res;
  // The store removes these spaces before it checks the signature.
  for (const auto c : x.text("content_type", content_type_bytes_max))
    if (c != ' ' || (!res.empty() && res.back() != ' '))
      res += c;
  if (res.ends_with(' '))
    res.pop_back();
  // A browser has no type for a file with an unknown extension.
  if (res.empty())
    return "application/octet-stream";
  x.refuse_if(
    res.find('/') == std::string::npos
      || std::ranges::any_of(res, [](char c) { return c < ' ' || c > '~'; }),
    "field content_type must be a media type, such as image/png");
  return res;
}

} // namespace

upload_request parse_upload(json_fields& x) {
  upload_request res{needed_user(x, "login_uid"), read_channel_of_files(x)};
  // The back end's own files can go to the chat of any two users.
  if (res.uid == well_known::system_uid && is_foreign_chat(res.channel))
    res.channel.id = std::string{foreign_chat_id(res.channel)};
  x.refuse_if(!x.optional_flag("size"), "field size is needed");
  res.size = static_cast<std::uint64_t>(x.number("size", 0, INT64_MAX));
  res.content_type = read_content_type(x);
  res.is_tracked = x.flag("tracked");
  res.key = x.name("key");
  return res;
}

link_request parse_link(json_fields& x) {
  link_request res{x.user("login_uid"), read_channel_of_files(x)};
  auto keys = x.names("keys");
  x.refuse_if(keys.size() > linked_files_max,
              "field keys has more than 100 elements");
  auto names = x.object("names");
  x.refuse_if(names.members().size() > linked_files_max,
              "field names has more than 100 members");
  for (std::size_t i = 0; i < keys.size() && x.good(); ++i) {
    auto name = names.name(keys[i]);
    res.files.push_back({std::move(keys[i]), std::move(name)});
  }
  return res;
}

file_forward_request parse_file_forward(json_fields& x) {
  file_forward_request res{needed_user(x, "login_uid"),
                           read_channel_of_files(x), read_source_channel(x),
                           needed_name(x, "key"), x.flag("tracked")};
  x.refuse_if(has_long_name(res.from), "field from_channel_id is too long");
  x.refuse_if(is_command_channel(res.from.id),
              "from_channel_id must not end in ____cmd");
  return res;
}

file_delete_request parse_file_delete(json_fields& x) {
  file_delete_request res{needed_name(x, "key")};
  x.refuse_if(!is_file_key(res.key), "field key is not the key of a file");
  x.refuse_if(!is_managed_key(res.key),
              "the file is from an old store, so the node cannot know "
              "who needs it. Delete it from the bucket or the folder yourself");
  // A request with half of a channel must not delete the file everywhere.
  if (x.optional_text("channel_id", SIZE_MAX)
      || x.optional_flag("channel_type")) {
    res.channel = read_channel_of_files(x);
    need_own_chat(x, *res.channel);
  }
  return res;
}

} // namespace jindou::actors::http
