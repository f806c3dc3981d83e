#include "actors/chat/reports/user_purge.hpp"

#include "actors/chat/files/hold_writes.hpp"
#include "actors/chat/groups/social_reads.hpp"
#include "actors/chat/reports/message_removal.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <ranges>
#include <set>
#include <span>
#include <utility>
#include <vector>

namespace jindou::actors {

namespace {

/// The conversations of a user that a purge looks at.
constexpr std::size_t purged_chats_max = 10'000;

/// The search of a chat goes back from the user's last message, and ends after
/// so many messages of others. One busy group then cannot use up the budget.
constexpr std::size_t skipped_per_chat_max = 10'000;

/// The conversations or messages of one read.
constexpr std::uint32_t purge_page_rows = 100;

std::uint64_t purged_since(const report& x) {
  return x.opened - std::min(x.opened, purged_age_ms);
}

/// Adds the public groups to which `uid` has written as a watcher.
waiting<result<void>> add_watched_chats(node_call& call, std::string uid,
                                        std::vector<channel_key>& to) {
  std::vector<fetch_watcher_chats> queries;
  for (const auto owner : call.data_groups())
    queries.push_back({call.group_of(owner), uid});
  const auto found = co_await call.read_all(std::move(queries));
  for (const auto& some : found) {
    CO_TRY(some);
    to.insert(to.end(), some->begin(), some->end());
  }
  co_return result<void>{};
}

/// Returns the reported chat, the chats that the user has watched or left, and
/// the user's conversations, each once. No index lists the messages of a
/// sender.
waiting<result<std::vector<channel_key>>> chats_to_purge(node_call& call,
                                                         const report& x) {
  using keyed::left_chat_row;
  std::vector<channel_key> res{x.channel};
  CO_TRY(co_await add_watched_chats(call, x.target.id, res));
  CO_TRY(left, co_await call.list(keyed::rows_with<left_chat_row>(x.target.id),
                                  left_chat_row::kept_max));
  for (auto& row : left)
    res.push_back(std::move(row.channel));
  channel_key after;
  for (std::size_t n = 0; n < purged_chats_max; n += purge_page_rows) {
    CO_TRY(page, co_await read_conversations(call, x.target.id,
                                             command::conversation_kind::chat,
                                             after, purge_page_rows));
    for (const auto& one : page)
      res.push_back(one.channel);
    if (page.size() < purge_page_rows)
      break;
    after = res.back();
  }
  std::set<channel_key> seen;
  std::erase_if(res, [&seen](const channel_key& chat) {
    return chat.id.empty() || !seen.insert(chat).second;
  });
  co_return res;
}

/// Finds the recent messages of one user, and adds them to a removal.
class purge_search {
public:
  purge_search(node_call& call, const report& x, purge_budget& budget,
               message_removal& to)
      : call_(call),
        uid_(x.target.id),
        since_(purged_since(x)),
        budget_(budget),
        to_(to) {
    // nop
  }

  waiting<result<void>> search(std::span<const channel_key> chats) {
    std::vector<history_range> ends;
    for (const auto& chat : chats)
      ends.push_back({.channel = chat, .limit = 1, .own_of = uid_});
    const auto found = co_await read_applied_all(call_, ends);
    for (std::size_t i = 0; i < chats.size(); ++i) {
      const auto& end = found[i];
      CO_TRY(end);
      if (end->messages.empty() || end->messages.back().time < since_)
        continue;
      CO_TRY(co_await search_chat(chats[i], end->last_own_seq()));
    }
    co_return result<void>{};
  }

private:
  waiting<result<void>> search_chat(channel_key chat, message_seq last) {
    history_range range{chat, 1, last, purge_page_rows};
    std::size_t skipped = 0;
    while (range.last != 0 && skipped < skipped_per_chat_max) {
      if (budget_.is_used())
        break;
      CO_TRY(page, co_await read_what_fits(call_, range, read_applied));
      if (page.messages.empty())
        co_return result<void>{};
      budget_.reads -= std::min(budget_.reads, page.messages.size());
      skipped += take(chat, page.messages);
      const auto& oldest = page.messages.front();
      range.last = oldest.time < since_ ? 0 : oldest.seq - 1;
    }
    co_return result<void>{};
  }

  /// Returns the number of messages that stay.
  std::size_t take(const channel_key& chat,
                   const std::vector<stored_message>& page) {
    auto res = page.size();
    for (const auto& x : std::views::reverse(page)) {
      if (x.body.from_uid != uid_ || x.time < since_ || budget_.deletions == 0)
        continue;
      to_.add(chat, x);
      --budget_.deletions;
      --res;
    }
    return res;
  }

  node_call& call_;
  std::string uid_;
  std::uint64_t since_;
  purge_budget& budget_;
  message_removal& to_;
};

/// Without this, the user could set the same key as the picture again.
waiting<result<void>> add_profile_picture(node_call& call, channel_key user,
                                          message_removal& to) {
  std::vector<channel_key> one{user};
  CO_TRY(found, co_await read_profiles(call, std::move(one)));
  if (const auto& logo = found.front().logo; is_managed_key(logo))
    for (auto& place : places_for_readers(files_channel_of(user), logo))
      to.add(std::move(place));
  co_return result<void>{};
}

/// True if the user has given this file to its holder at `since` or later. The
/// holds of reports and those from the forwards of others stay.
bool is_own_recent_hold(const file_hold& x, const std::string& user_hash,
                        std::uint64_t since) {
  using enum keyed::holder_kind;
  if (x.created < since || x.revoked != keyed::revocation::none)
    return false;
  return x.id.holder.kind == channel_profile
           ? was_uploaded_to(x.id.key, x.id.holder.id)
           : x.id.holder.kind == chat && x.added_by == user_hash;
}

/// An upload needs no message, and without `tracked` it would stay for ever.
waiting<result<void>> revoke_uploads(node_call& call, metrics& stats,
                                     const report& x) {
  const auto user_hash = user_hash_of(x.target.id);
  for (hold_pages pages{files_prefix_of(x.target.id)}; !pages.ended();) {
    CO_TRY(page, co_await pages.next(call));
    std::erase_if(page, [&](const file_hold& one) {
      return !is_own_recent_hold(one, user_hash, purged_since(x));
    });
    CO_TRY(changed, co_await revoke_holds(call, std::move(page)));
    stats.add(counter::file_holds_revoked, changed);
  }
  co_return result<void>{};
}

waiting<result<void>> clear_name_and_picture(node_call& call,
                                             channel_key user) {
  const auto owner = data_owner::channel(user);
  call.note_change(owner);
  command::profile_put cleared{user, {}, {"", ""}};
  CO_TRY(co_await call.apply(owner, std::move(cleared)));
  co_return result<void>{};
}

} // namespace

waiting<result<purged_user>> purge_user(node_call& call, metrics& stats,
                                        const report& x, purge_budget& budget) {
  if (budget.is_used())
    co_return purged_user{0, true};
  const auto is_first = budget.reads == purge_budget{}.reads;
  CO_TRY(chats, co_await chats_to_purge(call, x));
  message_removal removal{x.target.id};
  purge_search finder{call, x, budget, removal};
  auto done = co_await add_profile_picture(call, x.target, removal);
  for (std::span rest{chats}; done && !rest.empty() && !budget.is_used();) {
    const auto count = std::min<std::size_t>(rest.size(), purge_page_rows);
    done = co_await finder.search(rest.first(count));
    rest = rest.subspan(count);
  }
  CO_TRY(done);
  if (call.stale())
    co_return errc::unavailable;
  CO_TRY(deleted, co_await removal.run(call, stats));
  stats.add(counter::messages_purged, deleted);
  CO_TRY(co_await revoke_uploads(call, stats, x));
  CO_TRY(co_await clear_name_and_picture(call, x.target));
  // If a whole budget has found nothing, another call would read the same.
  co_return purged_user{deleted,
                        budget.is_used() && (removal.size() > 0 || !is_first)};
}

} // namespace jindou::actors
