#include "actors/pools/channel/change_router.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/pools/channel/delivery/revision_events.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/hash.hpp"
#include "messages/catalog/command.hpp"
#include "messages/log/changes/apply_observer.hpp"
#include "messages/metrics/counter.hpp"

#include <utility>

namespace jindou::actors {

namespace {

/// Returns false if `x` has nothing to announce.
bool note_revisions(const channel_news& x, recent_revisions& to) {
  auto all = revised_by(x);
  for (auto& one : all)
    if (one.id != 0)
      to.note(one.id, std::move(one.record), steady_ms());
  return !all.empty();
}

} // namespace

change_router::change_router(traces_ptr traces)
    : recorder_(std::make_unique<change_recorder>(std::move(traces))) {
  // nop
}

void change_router::open(std::shared_ptr<channel_directory> channels,
                         std::shared_ptr<const session_table> sessions,
                         slot_map_ptr slots, metrics_ptr stats) {
  std::lock_guard guard{mx_};
  pools_ = std::make_shared<const pools>(
    pools{std::move(channels), std::move(sessions), std::move(slots),
          std::move(stats)});
}

void change_router::watch(watcher x) {
  std::lock_guard guard{mx_};
  watchers_.push_back(std::move(x));
}

void change_router::watch_replacements(replacement_watcher x) {
  std::lock_guard guard{mx_};
  replacement_watchers_.push_back(std::move(x));
}

void change_router::observe(std::shared_ptr<apply_observer> x) {
  recorder_->forward_to(std::move(x));
}

void change_router::make_notices(std::shared_ptr<chat_change_listener> x) {
  std::lock_guard guard{mx_};
  owned_notices_ = std::move(x);
  notices_ = static_cast<chat_change_listener*>(this);
}

void change_router::watch_chats(chat_watcher x) {
  std::lock_guard guard{mx_};
  chat_watchers_.push_back(std::move(x));
  notices_ = static_cast<chat_change_listener*>(this);
}

void change_router::on_changes(std::vector<chat_change> all) {
  std::unique_lock guard{mx_};
  for (auto& one : chat_watchers_)
    one(all);
  auto* last = owned_notices_.get();
  guard.unlock();
  if (last != nullptr)
    last->on_changes(std::move(all));
}

void change_router::close() {
  std::lock_guard guard{mx_};
  pools_ = nullptr;
  watchers_.clear();
  chat_watchers_.clear();
  replacement_watchers_.clear();
}

std::shared_ptr<const change_router::pools> change_router::opened() {
  std::lock_guard guard{mx_};
  return pools_;
}

void change_router::on_command(const command::any& x, bool replayed) {
  recorder_->on_command(x);
  // The channel's actor may remember that this conversation exists.
  if (const auto* drop = std::get_if<command::conversation_drop>(&x)) {
    channel_news forget;
    forget.channel = drop->channel;
    on_channel_change(std::move(forget), nullptr);
  }
  std::lock_guard guard{mx_};
  for (auto& one : watchers_)
    one(x, replayed);
}

void change_router::on_replaced(group_id group) {
  recorder_->on_replaced(group);
  std::unique_lock guard{mx_};
  for (auto& one : replacement_watchers_)
    one(group);
  auto to = pools_;
  guard.unlock();
  if (!to)
    return;
  const auto& slots = *to->slots;
  for (slot_id slot = 0; slot < limits::slots; ++slot)
    if (slots.group_of[slot] == group)
      oldest_marks_[slot]
        = lists_mark_of(slots.cache_validity->version_of(slot));
  std::vector<channel_key> cached;
  to->channels->look([&](const std::string& key, const lease&) {
    auto x = channel_key_of(key);
    if (slots.group_of_hash(hash_of_channel(x.type, x.id)) == group)
      cached.push_back(std::move(x));
  });
  for (auto& key : cached) {
    channel_news x;
    x.channel = std::move(key);
    x.changes = true;
    on_channel_change(std::move(x), nullptr);
  }
}

void change_router::on_channel_change(channel_news x, const read_fun& read) {
  auto to = opened();
  if (!to)
    return;
  auto revises = revises_messages(x);
  if (revises && !note_revisions(x, *revisions_))
    return;
  // The node where a message was sent always pushes it, because the push also
  // counts the receivers that are offline.
  auto sent_here = !revises && (x.request != 0 || !to->slots->barrier);
  x.pushed = x.pushed && (sent_here || to->may_have_receiver(x.channel));
  auto key = directory_key(x.channel);
  if (!x.pushed && !to->channels->find(key).lease)
    return;
  // The notification does not count toward the queue limit of the channel
  // actor, so a full queue cannot reject it.
  auto notification = std::make_shared<channel_delivery>(
    channel_batch{std::move(x)}, 0, nullptr);
  to->channels->deliver(key, notification, [&](lease& where) {
    add_lists(*to, std::get<channel_news>(notification->content), where, read);
  });
}

void change_router::on_push(const channel_delivery_ptr& x) {
  auto to = opened();
  auto& what = std::get<remote_push>(x->content);
  auto key = directory_key(what.channel);
  auto wanted
    = to
      && (what.content ? what.receivers || to->may_have_receiver(what.channel)
                       : to->channels->find(key).lease != nullptr);
  if (wanted)
    to->channels->deliver(key, x);
  else
    x->answer(errc::none);
}

bool change_router::pools::may_have_receiver(const channel_key& x) const {
  if (!has_two_ends(x))
    return sessions->session_count() > 0;
  auto ends = split_channel_id(without_command_suffix(x.id));
  return ends
         && (sessions->contains(ends->first)
             || sessions->contains(ends->second));
}

/// Attaches the channel's member lists to the notification `x` if the channel
/// actor has no valid copy. The lists are read now, at the log index of the
/// messages. If the actor read them itself, it would get a later state. A
/// member who was removed just after a message would then miss that message.
void change_router::add_lists(const pools& of, channel_news& x, lease& to,
                              const read_fun& read) const {
  if (!x.pushed)
    return;
  auto mark = to.lists_mark.load();
  auto id = without_command_suffix(x.channel.id);
  auto slot = slot_of(hash_of_channel(x.channel.type, id));
  if (mark != 0 && !is_command_channel(x.channel.id)
      && mark >= oldest_marks_[slot])
    return;
  x.version = of.slots->cache_validity->version_of(slot);
  if (mark == lists_mark_of(x.version))
    return;
  x.lists = read({x.channel.type, std::string{id}});
  if (x.lists) {
    to.lists_mark = lists_mark_of(x.version);
    return;
  }
  // The replica is quarantined or the node stops, so no client could sync here.
  // A cluster node closes all sessions when it has rebuilt the replica.
  x.pushed = false;
  of.stats->add(counter::deliveries_lost);
}

} // namespace jindou::actors
