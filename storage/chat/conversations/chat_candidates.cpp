#include "storage/chat/conversations/chat_candidates.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "storage/state/reads/state_views.hpp"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

namespace jindou::storage {

namespace {

/// The applier reads and checks so many conversations in half a millisecond.
constexpr std::size_t scanned_chats_max = 512;

/// Each changed channel costs a lookup. With more, it scans the whole list.
constexpr std::size_t looked_up_changes_max = 1'024;

/// Returns the chats after `passed` that a change of `changed` can concern,
/// sorted. The profile of a user concerns the chat with that user, whose id has
/// the reverse order if an import of 0.10.0 has made it.
std::vector<channel_key> chats_concerned_by(std::vector<channel_key> changed,
                                            const std::string& uid,
                                            const channel_key& passed) {
  std::vector<channel_key> res;
  for (auto& x : changed) {
    if (x.type == channel_type::person && !split_channel_id(x.id)) {
      res.push_back({x.type, x.id + '@' + uid});
      res.push_back({x.type, uid + '@' + x.id});
    }
    res.push_back(std::move(x));
  }
  std::erase_if(res, [&passed](const auto& x) { return x <= passed; });
  std::ranges::sort(res);
  res.erase(std::ranges::unique(res).begin(), res.end());
  return res;
}

/// Completes `to` from the list of changes, if that is short.
result<void> add_rest_from_changes(const fetch_chat_candidates& what, state& of,
                                   const changed_channels& changes,
                                   chat_candidates& to) {
  auto changed
    = to.next ? changes.since(what.after, looked_up_changes_max) : std::nullopt;
  if (!changed)
    return {};
  fetch_conversations query{
    what.uid, command::conversation_kind::chat, {}, 0, {}};
  query.only = chats_concerned_by(*std::move(changed), what.uid, *to.next);
  to.next.reset();
  to.rows_read += query.only.size();
  if (query.only.empty())
    return {};
  TRY(found, view_of(query, of));
  std::ranges::move(found, std::back_inserter(to.chats));
  return {};
}

} // namespace

result<chat_candidates>
candidates_of(const fetch_chat_candidates& what, state& of,
              changed_channels& changes,
              const std::array<group_id, limits::slots>& slots) {
  constexpr auto most = fetch_chat_news::channels_max;
  changes.follow();
  const auto limit = what.after.empty() ? most : scanned_chats_max;
  const fetch_conversations query{
    what.uid, command::conversation_kind::chat, what.passed, limit, {}};
  TRY(found, view_of(query, of));
  chat_candidates res{.rows_read = found.size()};
  if (found.size() == limit)
    res.next = found.back().channel;
  const auto changed = [&](data_owner owner, const channel_key& x) {
    return changes.may_have_changed(owner.group_in(slots), what.after, x);
  };
  const auto own = data_owner::user(what.uid);
  for (auto& x : found) {
    const auto peer = profile_channel_of(x.channel, what.uid);
    if (changed(data_owner::channel(x.channel), x.channel)
        || changed(own, x.channel) || changed(data_owner::channel(peer), peer))
      res.chats.push_back(std::move(x));
  }
  if (res.chats.size() < most)
    TRY(add_rest_from_changes(what, of, changes, res));
  if (res.chats.size() > most) {
    res.chats.resize(most);
    res.next = res.chats.back().channel;
  }
  return res;
}

} // namespace jindou::storage
