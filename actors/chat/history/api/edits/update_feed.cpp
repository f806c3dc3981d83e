#include "actors/chat/history/api/edits/update_feed.hpp"

#include "actors/chat/history/api/message_json.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "messages/basics/hash.hpp"
#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <vector>

namespace jindou::actors::http {

namespace {

/// The limits of WuKongIM v3.
constexpr std::size_t feed_rows_usual = 100;
constexpr std::int64_t feed_rows_max = 200;

constexpr std::size_t cursor_fields = 5;
constexpr std::size_t cursor_field_digits = 16;

} // namespace

std::optional<feed_cursor> feed_cursor::parse(std::string_view text) {
  if (text.size() != cursor_fields * cursor_field_digits)
    return std::nullopt;
  feed_cursor res;
  for (auto* field : {&res.owner, &res.epoch, &res.member_since,
                      &res.deleted_to, &res.change}) {
    const auto read
      = parse_number<std::uint64_t>(text.substr(0, cursor_field_digits), 16);
    if (!read)
      return std::nullopt;
    *field = *read;
    text.remove_prefix(cursor_field_digits);
  }
  return res;
}

std::string feed_cursor::text() const {
  return fmt::format("{:016x}{:016x}{:016x}{:016x}{:016x}", owner, epoch,
                     member_since, deleted_to, change);
}

bool feed_cursor::continues_in(const feed_cursor& now) const {
  return epoch == now.epoch && member_since == now.member_since
         && deleted_to == now.deleted_to;
}

std::uint64_t feed_request::owner() const {
  return hash64{}
    .add(channel.type)
    .add(channel.id)
    .add(std::uint8_t{0})
    .add(login_uid)
    .value();
}

feed_request parse_feed(json_fields& x) {
  feed_request res;
  res.login_uid = needed_user(x, "login_uid");
  res.named_id = read_stored_channel(x).id;
  res.channel = read_channel_of_user(x);
  auto limit = static_cast<std::size_t>(x.number("limit", 0, feed_rows_max));
  res.limit = limit == 0 ? feed_rows_usual : limit;
  res.with_deleted = x.flag("include_deleted");
  auto cursor = x.name("update_cursor");
  if (cursor.empty())
    return res;
  res.cursor = feed_cursor::parse(cursor);
  x.refuse_if(!res.cursor, "update_cursor is malformed");
  x.refuse_if(res.cursor && res.cursor->owner != res.owner(),
              "update_cursor belongs to another user or channel");
  return res;
}

std::string feed_json(const feed_request& request, feed_cursor now,
                      const revision_page& page, expiry lifetimes) {
  const auto& from = request.cursor;
  auto reset = !from || !from->continues_in(now) || from->change > page.latest;
  now.change = reset ? page.latest : page.passed;
  std::vector<const stored_message*> updates;
  std::vector<const stored_message*> deletions;
  for (const auto& x : page.changes) {
    // The store lists hidden tombstones until it has removed them.
    if (x.message.seq <= page.hidden_to)
      continue;
    if (x.message.deleted)
      deletions.push_back(&x.message);
    else if (!lifetimes.has_ended(x.message))
      updates.push_back(&x.message);
  }
  const channel_key named{request.channel.type, request.named_id};
  auto row = [&named](const auto* x) { return feed_row_json(named, *x); };
  json_object res;
  res.array("updates", updates, row);
  if (request.with_deleted)
    res.array("deletions", deletions, row)
      .text("hidden_to_seq", std::to_string(page.hidden_to));
  return res.text("next_update_cursor", now.text())
    .json("more", now.change < page.latest ? "true" : "false")
    .json("reset_required", reset ? "true" : "false")
    .end();
}

} // namespace jindou::actors::http
