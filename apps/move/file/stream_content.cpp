#include "apps/move/file/stream_content.hpp"

#include "messages/chat/files/payload_keys.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/imports/imported.hpp"
#include "messages/chat/reactions/emoji.hpp"
#include "messages/chat/reactions/reaction_tables.hpp"
#include "messages/chat/users/profile_row.hpp"
#include "messages/text/visible_text.hpp"
#include "messages/wire/json/json_text.hpp"

#include <algorithm>
#include <utility>

namespace jindou::moving {

namespace {

/// The default reactions of Stream's components, and the most common names.
constexpr std::pair<std::string_view, std::string_view> reaction_names[]{
  {"like", "👍"}, {"love", "❤️"},   {"haha", "😂"},     {"wow", "😮"},
  {"sad", "😢"},  {"angry", "😠"}, {"fire", "🔥"},     {"heart", "❤️"},
  {"+1", "👍"},   {"-1", "👎"},    {"thumbsup", "👍"}, {"thumbsdown", "👎"},
  {"clap", "👏"}, {"tada", "🎉"},  {"joy", "😂"},      {"pray", "🙏"},
  {"eyes", "👀"}, {"smile", "😄"}};

/// The first of these fields that has an address is that of the attachment.
constexpr const char* address_fields[]{
  "asset_url", "og_scrape_url", "title_link", "image_url", "url", "thumb_url"};

std::string_view address_of_attachment(item_fields& x) {
  for (const auto* name : address_fields)
    if (const auto res = x.address(name); !res.empty())
      return res;
  return {};
}

/// A preview of a page has pictures too, and a GIF of Giphy is only a link.
bool is_upload(item_fields& x) {
  const auto type = x.text("type");
  return type != "giphy" && type != "imgur" && !x.has("og_scrape_url")
         && (x.has("asset_url") || !x.has("title_link"));
}

staged_upload read_upload(item_fields& x, std::string_view address,
                          std::string row) {
  auto name = x.text("fallback");
  if (const auto title = x.text("title"); !title.empty())
    name = title;
  // The copy has its own type and size.
  x.text("mime_type");
  x.count("file_size");
  return {std::string{address}, std::string{name}, std::move(row),
          x.count("original_width"), x.count("original_height")};
}

/// `rows` has the attachments and the mentioned uids.
void check_size(item_fields& x, const std::string& text,
                const std::string& rows) {
  // Most messages are too short for both limits, also with escapes or keys.
  if (text.size() + rows.size() < 1'000)
    return;
  // An upload that stays a link is in the text too, with three bytes for a
  // space. The rest is for the ids and the quote.
  constexpr std::size_t other_bytes_max = 16 << 10;
  x.reject_if(wire::json_string(text).size() + (4 * rows.size())
                  + other_bytes_max
                > imported_message_bytes_max,
              "the text and the attachments are too long for one message");
  // A copy adds a key, and so can the quote of a reply.
  constexpr std::size_t keys_max = 90;
  x.reject_if(file_keys_in(text + rows, keys_max + 1).size() > keys_max,
              "a message can name at most 90 files of jindou");
}

} // namespace

std::string without_spaces(std::string_view address) {
  std::string res;
  for (const auto c : address)
    res += c == ' ' ? std::string{"%20"} : std::string(1, c);
  return res;
}

void append_address(std::string& text, std::string_view address) {
  const auto link = without_spaces(address);
  if (text.find(link) == std::string::npos)
    text.append(text.empty() ? "" : "\n").append(link);
}

bool is_ending_address(std::string_view address) {
  const auto query
    = address.substr(std::min(address.find('?'), address.size()));
  return query.contains("Expires=") || query.contains("Policy=");
}

std::string_view first_characters(std::string_view text, std::size_t most) {
  std::size_t bytes = 0;
  for (; most > 0 && bytes < text.size(); --most)
    bytes += std::max<std::size_t>(wire::utf8_size(text.substr(bytes)), 1);
  return text.substr(0, bytes);
}

std::string fitted_name(std::string_view name) {
  constexpr auto most = keyed::profile_row::name_bytes_max;
  return without_controls(
    name.size() <= most ? name : first_characters(name, most / 4));
}

std::vector<staged_upload> read_content(item_fields& x, staged_message& to,
                                        import_tally& tally) {
  to.text = x.text("text");
  std::vector<staged_upload> res;
  std::string rows;
  for (auto& one : x.objects("attachments", "attachment")) {
    const auto address = address_of_attachment(one);
    if (address.empty()) {
      tally.leave_out("attachments without an address");
      continue;
    }
    wire::json_object fields;
    fields.text("type", one.text("type")).text("url", address);
    if (const auto title = one.text("title"); !title.empty())
      fields.text("title", title);
    auto row = fields.end();
    rows += row;
    if (is_upload(one) && !to.is_line) {
      res.push_back(read_upload(one, address, std::move(row)));
    } else {
      append_address(to.text, address);
      to.links.push_back(std::move(row));
    }
    one.count_unread_fields();
  }
  for (const auto& uid : to.mentioned)
    rows += uid + ' ';
  check_size(x, to.text, rows);
  return res;
}

std::string read_reaction_emoji(item_fields& x) {
  const auto type = x.needed_id("type");
  const auto code = x.id("emoji_code");
  const auto* known = std::ranges::find(
    reaction_names, type, [](const auto& one) { return one.first; });
  const auto emoji = known != std::end(reaction_names) ? known->second : type;
  auto res = stored_emoji(std::string{is_one_emoji(code) ? code : emoji});
  x.reject_if(
    res.empty() || res.size() > keyed::reaction_row::emoji_bytes_max
      || has_controls(res),
    "reaction.type must have 1 to 32 bytes, and no control character");
  return res;
}

} // namespace jindou::moving
