#include "apps/move/file/merge/messages/message_form.hpp"

#include "apps/move/file/merge/file_copier.hpp"
#include "apps/move/file/stream_content.hpp"
#include "messages/chat/groups/group_line_type.hpp"
#include "messages/wire/base64.hpp"
#include "messages/wire/json/json_text.hpp"

#include <nlohmann/json.hpp>

namespace jindou::moving {

namespace {

/// The types of payloads in @jindou/client.
constexpr int text_payload_type = 1;
constexpr int picture_payload_type = 2;
constexpr int file_payload_type = 8;

/// Each other value has a line break.
constexpr std::string_view deleted_value = "deleted";

/// Only the key of a file that a browser may show has an extension.
bool is_shown_picture(const copied_file& x) {
  return x.content_type.starts_with("image/") && x.key.contains('.');
}

std::string name_of_upload(const staged_upload& x) {
  const auto path = x.address.substr(0, x.address.find('?'));
  return x.name.empty() ? path.substr(path.rfind('/') + 1) : x.name;
}

void add_file_fields(wire::json_object& to, const staged_upload& upload,
                     const copied_file& x) {
  to.number("type",
            is_shown_picture(x) ? picture_payload_type : file_payload_type)
    .text("url", x.key)
    .text("name", name_of_upload(upload))
    .number("size", x.size);
  if (upload.width != 0 && upload.height != 0)
    to.number("width", upload.width).number("height", upload.height);
}

} // namespace

message_on_node message_on_node_in(const json& x) {
  message_on_node res{number_in(x, "message_seq"),
                      text_in(x, "from_uid"),
                      number_in(x, "timestamp"),
                      x.contains("version") ? text_in(x, "version") : "0",
                      wire::base64_decode(text_in(x, "payload")).value_or(""),
                      number_in(x, "is_deleted") != 0};
  for (const auto& one : field(x, "reactions")) {
    res.reactors.push_back(text_in(one, "uid"));
    res.emojis.push_back(text_in(one, "emoji"));
  }
  res.lists_reactions = !x.contains("reaction_counts");
  return res;
}

std::string shown_content::value() const {
  return is_deleted ? std::string{deleted_value}
                    : text + '\n' + (file ? file->key : "");
}

shown_content content_of(const message_on_node& x) {
  const auto payload = json::parse(x.payload, nullptr, false);
  shown_content res{text_in(payload, "content"), std::nullopt, x.is_deleted,
                    payload.contains("reply")};
  if (payload.contains("url"))
    res.file
      = {text_in(payload, "url"),
         number_in(payload, "type") == picture_payload_type ? "image/" : "",
         number_in(payload, "size")};
  return res;
}

shown_content content_of(const staged_message& x,
                         const std::optional<copied_file>& file) {
  if (x.is_deleted)
    return {{}, std::nullopt, true};
  shown_content res{x.text, file};
  if (!file && !x.upload.address.empty())
    append_address(res.text, x.upload.address);
  return res;
}

std::string value_in_file(const staged_message& x, bool is_copy) {
  if (x.is_deleted)
    return std::string{deleted_value};
  return x.text + '\n' + (is_copy ? "copy of " : "")
         + lasting_part_of(x.upload.address);
}

std::string payload_of(const staged_message& x, const shown_content& content,
                       const std::string& reply) {
  wire::json_object res;
  if (x.is_line)
    return res.number("type", group_line_type)
      .text("action", "status")
      .text("content", content.text)
      .end();
  if (content.file)
    add_file_fields(res, x.upload, *content.file);
  else
    res.number("type", text_payload_type);
  res.text("content", content.text);
  // Stream shows each text as Markdown.
  if (x.text.find_first_of("*_`~") != std::string::npos)
    res.text("format", "markdown").truth("typed");
  if (!x.mentioned.empty())
    res.json(
      "mention",
      wire::json_object{}.array("uids", x.mentioned, wire::json_string).end());
  auto links = x.links;
  if (!content.file && !x.upload.row.empty())
    links.insert(links.begin(), x.upload.row);
  if (!links.empty())
    res.array("attachments", links, std::identity{});
  if (!reply.empty())
    res.members_of(reply);
  return res.end();
}

} // namespace jindou::moving
