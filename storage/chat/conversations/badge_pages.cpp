#include "storage/chat/conversations/badge_pages.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "storage/chat/conversations/listed_chats.hpp"
#include "storage/state/reads/state_views.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

/// Most changed channels are no chats of the user, and cost one lookup.
constexpr std::size_t changes_per_page = 250;

/// The conversations that a page considers, and the page without its chats.
using badge_candidates = std::pair<std::vector<conversation_view>, badge_page>;

result<badge_candidates> candidates_of(const fetch_badge_page& what, state& of,
                                       changed_channels& changes) {
  constexpr auto most = fetch_badge_page::chats_max;
  fetch_conversations query{what.uid, command::conversation_kind::chat,
                            what.after, most, nullptr};
  badge_page res;
  if (what.changed_after != 0) {
    auto changed = changes.after(what.changed_after, changes_per_page);
    if (!changed)
      return badge_candidates{{}, {.is_too_old = true}};
    res
      = {.position = changed->position, .has_more_changes = changed->has_more};
    auto& all = query.only = std::move(changed->channels);
    all.insert(all.end(), what.channels.begin(), what.channels.end());
    std::ranges::sort(all);
    all.erase(std::ranges::unique(all).begin(), all.end());
    if (all.empty())
      return badge_candidates{{}, res};
  }
  TRY(found, view_of(query, of));
  if (what.changed_after == 0 && found.size() == most)
    res = {.next = found.back().channel, .position = changes.follow()};
  return badge_candidates{std::move(found), std::move(res)};
}

/// A Raft group that cannot be read costs only its chats.
std::optional<badge_chat> badge_chat_of(served_replicas& replicas,
                                        const std::string& uid,
                                        const conversation_view& x,
                                        listing_rules rules) {
  if (x.channel.type == channel_type::person
      && peer_channel_id(x.channel, uid) == well_known::system_uid)
    return std::nullopt;
  const auto shown
    = listed_chat_of(replicas, uid, x, attention_depth::is_alerting, rules);
  if (!shown.has_messages && !shown.is_alerting)
    return std::nullopt;
  const auto end
    = replicas.read(data_owner::channel(x.channel),
                    [&](state& of) { return end_of(x.channel, of); });
  return badge_chat{end ? end->last_id : 0, shown.is_alerting, x.channel};
}

} // namespace

jindou::result<badge_page> push_view_of(const fetch_badge_page& what,
                                        served_replicas& replicas,
                                        listing_rules rules,
                                        changed_channels& changes) {
  const auto held = replicas.hold();
  TRY(found, replicas.read_once(owner_of(what), [&](state& of) {
    return candidates_of(what, of, changes);
  }));
  auto res = found.second;
  for (auto& x : replicas.each(found.first, [&](const auto& one) {
         return badge_chat_of(replicas, what.uid, one, rules);
       }))
    if (x)
      res.chats.push_back(*std::move(x));
  return res;
}

} // namespace jindou::storage
