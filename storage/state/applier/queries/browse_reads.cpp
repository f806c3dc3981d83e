#include "storage/state/applier/queries/browse_reads.hpp"

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/hash.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/presence/last_seen_row.hpp"
#include "messages/policy/read_rule.hpp"
#include "storage/chat/conversations/unread_reads.hpp"
#include "storage/chat/groups/rules/channel_status.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/history/apply_retention.hpp"
#include "storage/chat/history/readable_seqs.hpp"
#include "storage/state/applier/queries/stored_ids.hpp"
#include "storage/state/applier/served_replicas.hpp"
#include "storage/state/reads/first_names.hpp"
#include "storage/state/reads/name_sources.hpp"
#include "storage/state/reads/state_views.hpp"
#include "storage/state/replica_store.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace jindou::storage {

namespace {

/// A list of channels skips about this many empty chats before its page ends
/// early. That takes the applier about 20 ms.
constexpr std::size_t skipped_chats_max = 2'000;

/// The applier compares this many names in about a millisecond.
constexpr std::size_t compared_names_max = 2'000;

/// True if nothing is left of a chat but its name. The erasure of a user or a
/// group leaves such rows, because sequence numbers must continue.
bool is_empty_chat(const browsed_channel& x) {
  namespace flags = command::channel_flags;
  if (x.messages != 0)
    return false;
  return (x.flags & flags::lost_conversations) != 0 || x.is_erased()
         || (has_two_ends(x.key) && !has_settings(x.flags)
             && x.counts == decltype(x.counts){});
}

/// Returns the sequence number before the first message that is not hidden.
message_seq before_visible(const channel& x) {
  return std::max(x.head.first_seq - 1, message_seq{x.row.hidden_to});
}

/// Uses only the marks of expired messages, so that no log row is read.
result<message_seq> count_after(state& in, channel& of, message_seq after) {
  after = std::max(after, before_visible(of));
  if (after >= of.head.last_seq)
    return message_seq{0};
  return readable_seqs{in, of, nullptr}.count(after, of.head.last_seq);
}

result<void> add_unread(state& in, const channel& of, const std::string& uid,
                        browsed_conversation& to) {
  TRY(chat, attended_chat_of(in, uid, to.view, attention_depth::unread));
  const auto shown = chat.now();
  to.last_seq = of.head.last_seq;
  to.unread = shown.unread;
  to.archived = to.archived || shown.is_archived;
  to.marked_unread = shown.is_marked;
  return {};
}

/// Builds the response to one query. It reads one row more than the page has,
/// to learn whether another page follows.
class state_browser {
public:
  state_browser(const browse& what, served_replicas& replicas)
      : what_(what),
        replicas_(replicas),
        limit_(std::clamp<std::size_t>(what.limit, 1, browsed_rows_max)) {
    // nop
  }

  errc read();

  browsed res;

private:
  using group_read = std::function<result<void>(replica_store&)>;
  using channel_read = std::function<result<void>(replica_store&, channel&)>;

  errc in_group(data_owner owner, const group_read& f);
  errc in_channel(const channel_key& key, const channel_read& f);
  std::vector<channel_key> page_of_names(const channel_key& after,
                                         std::size_t limit);
  errc add_user(const std::string& uid);
  errc add_channel(const channel_key& key);
  result<void> add_devices(replica_store& in);
  result<void> add_conversations(replica_store& in);
  result<void> add_members(replica_store& in, const channel& of);
  errc read_user();
  errc read_conversations();
  errc read_channel();
  void read_users();
  bool list_channel(const channel_key& key);
  void read_channels();
  void read_name();
  void read_profiles();

  /// In a list, a corrupt group costs only its own rows.
  void tolerate(errc e) {
    res.partial = res.partial || e != errc::none;
  }

  const browse& what_;
  served_replicas& replicas_;
  std::size_t limit_;
};

errc state_browser::in_group(data_owner owner, const group_read& f) {
  return replicas_.try_read(owner, f);
}

/// Does not call `f` if the channel is not stored.
errc state_browser::in_channel(const channel_key& key, const channel_read& f) {
  return in_group(data_owner::channel(key),
                  [&](replica_store& in) -> result<void> {
                    TRY(found, in.channels().find(key.type, key.id));
                    return found == nullptr ? result<void>{} : f(in, *found);
                  });
}

std::vector<channel_key> state_browser::page_of_names(const channel_key& after,
                                                      std::size_t limit) {
  const auto users = what_.what == browse::subject::users;
  const std::uint8_t type = users ? 0 : what_.key.type;
  const std::uint8_t type_max = users || type != 0 ? type : UINT8_MAX;
  first_names page{{type, type_max, what_.key.id, after, limit + 1}};
  for (group_id i = 0; i < replicas_.groups(); ++i)
    if (replicas_.has(i))
      tolerate(in_group(data_owner::group(i), [&](replica_store& in) {
        return users ? add_uids(in, page) : in.channels().add_names(page);
      }));
  std::vector<channel_key> keys{page.keys().begin(), page.keys().end()};
  res.next.reset();
  if (keys.size() > limit) {
    keys.pop_back();
    res.next = browse_cursor{0, keys.back()};
  }
  return keys;
}

errc state_browser::add_user(const std::string& uid) {
  return in_group(
    data_owner::user(uid), [&](replica_store& in) -> result<void> {
      TRY(x, in.rows().find<user_row>(uid));
      TRY(known, x ? true : in.rows().has<keyed::last_seen_row>(uid));
      if (known)
        res.users.push_back({uid, x ? x->created : 0});
      return {};
    });
}

errc state_browser::add_channel(const channel_key& key) {
  return in_channel(key, [&](replica_store& in, channel& x) -> result<void> {
    TRY(count, count_after(in, x, 0));
    const auto first = before_visible(x) + 1;
    res.channels.push_back({key, x.row.flags, x.row.counts, x.row.created,
                            x.row.updated, first > x.head.last_seq ? 0 : first,
                            x.head.last_seq, x.row.hidden_to, count});
    return {};
  });
}

result<void> state_browser::add_devices(replica_store& in) {
  TRY(rows, in.rows().list(rows_with<device_row>(what_.key.id)));
  for (const auto& x : rows)
    res.devices.push_back({x.flag, x.level, !x.token.empty(), x.updated});
  return {};
}

result<void> state_browser::add_conversations(replica_store& in) {
  auto& all = res.conversations;
  for (auto at = what_.after;
       at.kind <= command::conversation_kind::command && all.size() <= limit_;
       at = {static_cast<std::uint8_t>(at.kind + 1)}) {
    const fetch_conversations query{what_.key.id, at.kind, at.key,
                                    limit_ + 1 - all.size(), nullptr};
    TRY(rows, view_of(query, in));
    for (const auto& x : rows) {
      TRY(own, in.rows().find<keyed::settings_row>(query.uid, x.channel));
      // `add_unread` decides for a chat that is not muted.
      const auto muted = own.value_or(keyed::settings_row{}).mute;
      all.push_back({.view = x,
                     .kind = at.kind,
                     .archived = muted && x.archived_until != 0});
    }
  }
  if (all.size() > limit_) {
    all.pop_back();
    res.next = browse_cursor{all.back().kind, all.back().view.channel};
  }
  return {};
}

result<void> state_browser::add_members(replica_store& in, const channel& of) {
  TRY(rows, members_after(in.rows(), of.row.chan_no, what_.list,
                          what_.after.key.id, limit_ + 1));
  res.members = std::move(rows);
  if (res.members.size() > limit_) {
    res.members.pop_back();
    res.next = browse_cursor{0, {0, res.members.back().uid}};
  }
  return {};
}

errc state_browser::read_user() {
  const auto& uid = what_.key.id;
  if (const auto e = add_user(uid); e != errc::none)
    return e;
  if (const auto e = add_channel({channel_type::person, uid}); e != errc::none)
    return e;
  return in_group(data_owner::user(uid),
                  [this](replica_store& in) { return add_devices(in); });
}

errc state_browser::read_conversations() {
  const auto& uid = what_.key.id;
  if (const auto e = add_user(uid); e != errc::none)
    return e;
  const auto e = in_group(data_owner::user(uid), [this](replica_store& in) {
    return add_conversations(in);
  });
  for (auto& x : res.conversations)
    tolerate(in_channel(x.view.channel, [&](replica_store& in, channel& of) {
      return add_unread(in, of, uid, x);
    }));
  return e;
}

errc state_browser::read_channel() {
  const auto& key = what_.key;
  if (const auto e = add_channel(key); e != errc::none)
    return e;
  if (what_.what == browse::subject::members)
    return in_channel(key, [this](replica_store& in, channel& of) {
      return add_members(in, of);
    });
  return in_group(data_owner::channel(key),
                  [&](replica_store& in) -> result<void> {
                    TRY(view, retention_of(in, key));
                    res.retention = view;
                    return {};
                  });
}

void state_browser::read_users() {
  for (const auto& key : page_of_names(what_.after.key, limit_))
    tolerate(add_user(key.id));
  for (auto& x : res.users) {
    std::uint32_t flags = 0;
    const auto e = in_channel({channel_type::person, x.uid},
                              [&](replica_store&, channel& of) {
                                flags = of.row.flags;
                                return result<void>{};
                              });
    tolerate(e);
    if (e == errc::none)
      x.flags = flags;
  }
}

/// Adds a channel to the page, unless it is an empty chat. Returns whether it
/// was added.
bool state_browser::list_channel(const channel_key& key) {
  auto& all = res.channels;
  const auto before = all.size();
  tolerate(add_channel(key));
  if (all.size() > before && is_empty_chat(all.back()))
    all.pop_back();
  return all.size() > before;
}

/// It reads up to the first channel of the next page, so that the cursor does
/// not name a skipped chat.
void state_browser::read_channels() {
  auto& all = res.channels;
  std::size_t skipped = 0;
  res.next = what_.after;
  while (res.next && all.size() <= limit_ && skipped < skipped_chats_max) {
    const auto after = res.next->key;
    for (const auto& key :
         page_of_names(after, skipped == 0 ? limit_ + 1 : browsed_rows_max))
      if (all.size() <= limit_ && !list_channel(key))
        ++skipped;
  }
  if (all.size() > limit_) {
    all.pop_back();
    res.next = browse_cursor{0, all.back().key};
  }
}

void state_browser::read_name() {
  tolerate(add_user(what_.key.id));
  for (unsigned type = 1; type <= UINT8_MAX; ++type)
    tolerate(add_channel({static_cast<std::uint8_t>(type), what_.key.id}));
}

void state_browser::read_profiles() {
  name_search found{what_, limit_,
                    1 + (compared_names_max / replicas_.groups())};
  for (group_id i = 0; i < replicas_.groups(); ++i)
    if (replicas_.has(i))
      tolerate(in_group(data_owner::group(i), [&found](replica_store& in) {
        return add_profiles(in, found);
      }));
  found.finish(res);
}

errc state_browser::read() {
  switch (what_.what) {
  case browse::subject::user:
    return read_user();
  case browse::subject::conversations:
    return read_conversations();
  case browse::subject::channel:
  case browse::subject::members:
    return read_channel();
  case browse::subject::users:
    read_users();
    break;
  case browse::subject::channels:
    read_channels();
    break;
  case browse::subject::name:
    read_name();
    break;
  case browse::subject::profiles:
    read_profiles();
    break;
  case browse::subject::ids:
    return errc::unsupported;
  }
  return errc::none;
}

} // namespace

jindou::result<browsed> browse_replicas(const browse& what,
                                        served_replicas& replicas) {
  if (what.what == browse::subject::ids)
    return list_stored_ids(what, replicas);
  state_browser browser{what, replicas};
  const auto e = browser.read();
  if (replicas.dead())
    return errc::disk_failed;
  if (e != errc::none)
    return e;
  return std::move(browser.res);
}

} // namespace jindou::storage
