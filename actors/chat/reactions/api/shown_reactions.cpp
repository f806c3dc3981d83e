#include "actors/chat/reactions/api/shown_reactions.hpp"

#include "actors/chat/conversations/unread.hpp"
#include "actors/chat/users/api/blocks/blocked_users.hpp"
#include "actors/services/notices/notice_message.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/reactions/reaction_totals.hpp"

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace jindou::actors::http {

namespace {

/// Reactions lie side by side, so this many cost as much as one other row.
constexpr std::size_t reactions_per_row = 4;

/// Adds the reactions of whole messages. Returns the size of their JSON.
std::size_t add_reaction_members(std::vector<keyed::reaction_row>& rows,
                                 shown_streams& to, const brief_form& form) {
  std::ranges::sort(rows, {},
                    [](const auto& x) { return std::pair{x.seq, x.number}; });
  std::size_t bytes = 0;
  for (auto first = rows.begin(); first != rows.end();) {
    const auto seq = first->seq;
    const auto last = std::find_if(
      first, rows.end(), [seq](const auto& x) { return x.seq != seq; });
    const std::span all{first, last};
    auto members
      = all.size() > form.reactions_max
          ? totals_json(totals_of(all, form.reader))
          : json_object{}.array("reactions", all, reaction_json).end();
    add_shown_members(to, seq, std::move(members));
    bytes += to[seq].size();
    first = last;
  }
  return bytes;
}

std::string mention_json(const keyed::mention_row& x) {
  return json_object{}
    .text("message_id", std::to_string(x.message_id))
    .number("message_seq", x.seq)
    .end();
}

} // namespace

waiting<result<void>> add_reactions(http_call& call, const channel_key& channel,
                                    std::span<const stored_message> messages,
                                    shown_streams& to, const brief_form& form) {
  std::vector<message_seq> left;
  for (const auto& x : messages)
    if (!x.deleted)
      left.push_back(x.seq);
  std::ranges::sort(left);
  left.erase(std::ranges::unique(left).begin(), left.end());
  for (std::size_t bytes = 0; !left.empty();) {
    fetch_reactions query{channel, left, {}, form.reader};
    CO_TRY(found, co_await call.read(std::move(query)));
    call.work.rows_read += found.rows.size() / reactions_per_row;
    CO_TRY(co_await omit_blocked(call, found.rows));
    bytes += add_reaction_members(found.rows, to, form);
    for (const auto& x : found.totals)
      add_shown_members(to, x.seq, totals_json(x));
    if (bytes > limits::history_bytes_max)
      co_return errc::too_large;
    left.erase(left.begin(),
               left.begin() + static_cast<std::ptrdiff_t>(found.covered));
  }
  co_return result<void>{};
}

waiting<result<std::string>> read_mentions(http_call& call, std::string uid,
                                           const conversation_view& of,
                                           const history& found) {
  const auto read = reading_of(of, found);
  if (read.unread == 0 || found.last_mention <= read.read_to)
    co_return std::string{};
  CO_TRY(blocked, co_await read_blocked(call, uid));
  // The row must name no message that arrived after its access check.
  fetch_mentions query{
    of.channel, std::move(uid), read.read_to, newest_of(found), {}, blocked};
  CO_TRY(all, co_await call.read(std::move(query)));
  co_return all.empty() ? std::string{} : json_array(all, mention_json);
}

} // namespace jindou::actors::http
