#include "apps/move/file/stream_content.hpp"

#include "messages/basics/visible_text.hpp"
#include "messages/files/payload_keys.hpp"
#include "messages/reactions/emoji.hpp"
#include "messages/tables/reaction_tables.hpp"
#include "messages/wire/json_text.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace jindou::moving {

namespace {

/// The default reactions of Stream's components, and the most common names.
constexpr std::pair<std::string_view, std::string_view> reaction_names[]{
  {"like", "👍"}, {"love", "❤️"},   {"haha", "😂"},     {"wow", "😮"},
  {"sad", "😢"},  {"angry", "😠"}, {"fire", "🔥"},     {"heart", "❤️"},
  {"+1", "👍"},   {"-1", "👎"},    {"thumbsup", "👍"}, {"thumbsdown", "👎"}};

/// The first of these fields that has an address is that of the attachment.
constexpr const char* address_fields[]{
  "asset_url", "og_scrape_url", "title_link", "image_url", "url", "thumb_url"};

std::string_view address_of_attachment(item_fields& x) {
  for (const auto* name : address_fields)
    if (const auto res = x.address(name); !res.empty())
      return res;
  return {};
}

/// Every client shows a text, but only the files of the node as files. So the
/// text gets the address too.
void append_address(std::string& text, std::string_view address) {
  std::string link;
  for (const auto c : address)
    link += c == ' ' ? std::string{"%20"} : std::string(1, c);
  if (text.find(link) == std::string::npos)
    text.append(text.empty() ? "" : "\n").append(link);
}

} // namespace

std::string_view first_characters(std::string_view text, std::size_t most) {
  std::size_t bytes = 0;
  for (; most > 0 && bytes < text.size(); --most)
    bytes += std::max<std::size_t>(wire::utf8_size(text.substr(bytes)), 1);
  return text.substr(0, bytes);
}

void read_content(item_fields& x, const std::vector<std::string>& mentioned,
                  staged_message& to, import_tally& tally) {
  to.text = x.text("text");
  std::vector<std::string> attachments;
  for (auto& one : x.objects("attachments", "attachment")) {
    const auto address = address_of_attachment(one);
    if (address.empty()) {
      tally.leave_out("attachments without an address");
      continue;
    }
    append_address(to.text, address);
    wire::json_object row;
    row.text("type", one.text("type")).text("url", address);
    if (const auto title = one.text("title"); !title.empty())
      row.text("title", title);
    attachments.push_back(row.end());
    one.count_unread_fields();
  }
  wire::json_object more;
  if (!mentioned.empty())
    more.json(
      "mention",
      wire::json_object{}.array("uids", mentioned, wire::json_string).end());
  if (!attachments.empty())
    more.array("attachments", attachments, std::identity{});
  to.more = more.end();
  to.attachments = attachments.size();
  x.reject_if(!managed_key_list_of(to.text + to.more),
              "a message can name at most 100 files of jindou");
}

std::string read_reaction_emoji(item_fields& x) {
  const auto type = x.needed_id("type");
  const auto code = x.id("emoji_code");
  const auto* known = std::ranges::find(
    reaction_names, type, [](const auto& one) { return one.first; });
  const auto emoji = known != std::end(reaction_names) ? known->second : type;
  auto res = stored_emoji(std::string{is_one_emoji(code) ? code : emoji});
  x.reject_if(
    res.size() > keyed::reaction_row::emoji_bytes_max || has_controls(res),
    "reaction.type must have at most 32 bytes, and no control character");
  return res;
}

} // namespace jindou::moving
