#include "actors/pools/channel/channel_follower.hpp"

#include "actors/pools/channel/delivery/event_push.hpp"
#include "actors/pools/channel/delivery/push_items.hpp"
#include "actors/pools/channel/delivery/revision_events.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/hash.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/history/sent_id.hpp"
#include "messages/dialects.hpp"
#include "messages/limits.hpp"
#include "messages/policy/attention.hpp"
#include "messages/policy/audience.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors {

namespace {

bool is_group_put(const command::any& x) {
  return std::holds_alternative<command::group_put>(x);
}

struct commands_with_results {
  std::vector<command::any> commands;
  std::vector<command::applied> results;
};

/// Replaces each `group_put` by those of its steps that were applied.
commands_with_results applied_steps(std::span<const command::any> commands,
                                    std::span<const command::applied> results) {
  commands_with_results res;
  for (std::size_t i = 0; i < commands.size(); ++i) {
    if (const auto* put = std::get_if<command::group_put>(&commands[i])) {
      auto steps = command::steps_of(*put);
      steps.resize(std::min<std::size_t>(steps.size(), results[i].changed));
      res.commands.insert(res.commands.end(), steps.begin(), steps.end());
    } else {
      res.commands.push_back(commands[i]);
    }
    res.results.resize(res.commands.size(), results[i]);
  }
  return res;
}

} // namespace

void channel_follower::start(channel_actor::pointer self,
                             const channel_services_ptr& services,
                             channel_key key, lease& of) {
  services_ = services.get();
  key_ = std::move(key);
  lists.key = {key_.type, std::string{without_command_suffix(key_.id)}};
  lists.config = &services->config;
  hash_ = hash_of_channel(key_.type, key_.id);
  owns_lists_ = key_ == lists.key;
  reader.start(self, *services->slots, owns_lists_);
  pushes.start(self, services, hash_, of);
}

// -- applied state ------------------------------------------------------------

void channel_follower::take(const channel_fetched& x) {
  reader.settle(x);
  if (x.view && (x.last_seq_only || owns_lists_)) {
    last_seq_ = std::max(last_seq_, x.view->last_seq);
    knows_last_seq_ = true;
  }
  if (x.view && !x.last_seq_only)
    assign(*x.view);
}

void channel_follower::take(const channel_news& x,
                            const origin_fun& origin_of) {
  if (x.changes)
    return x.entries.empty() ? forget_state() : edit_by(x);
  if (x.rows && owns_lists_) {
    pushes.flush(lists);
    lists.assign_rows(*x.rows);
  }
  if (x.lists) {
    reader.given_lists(x.version);
    assign(*x.lists);
  }
  if (x.pushed && revises_messages(x))
    push_revisions(x);
  else if (x.pushed)
    push_entries(x, origin_of);
  count(x.results);
}

/// Drops everything that was read from a replica that a snapshot has replaced.
/// The numbers can even decrease, because the old replica may have diverged.
void channel_follower::forget_state() {
  reader.forget_lists();
  knows_last_seq_ = false;
  last_seq_ = 0;
  chan_no_ = 0;
}

void channel_follower::assign(const channel_view& x) {
  // Push the pending messages before the channel's lists change, so that they
  // go to the previous receivers.
  pushes.flush(lists);
  lists.assign(x, pushes.quiet());
  if (owns_lists_)
    chan_no_ = x.chan_no;
}

void channel_follower::count(std::span<const command::applied> results) {
  if (!results.empty() && chan_no_ == 0)
    chan_no_ = results.front().chan_no;
  for (auto& one : results)
    last_seq_ = std::max(last_seq_, one.seq);
}

void channel_follower::edit_by(const channel_news& x) {
  std::vector<command::any> commands;
  commands.reserve(x.entries.size());
  // Entries that cannot be decoded are skipped. The applier has rejected them
  // too.
  for (auto& entry : x.entries)
    if (auto one = command::decode(entry.record.span()))
      commands.push_back(*std::move(one));
  edit(commands, x.results);
}

void channel_follower::edit(std::span<const command::any> commands,
                            std::span<const command::applied> results) {
  // Push the pending messages before the channel's lists change, so that they
  // go to the previous receivers.
  pushes.flush(lists);
  if (std::ranges::any_of(commands, is_group_put)) {
    const auto steps = applied_steps(commands, results);
    return edit(steps.commands, steps.results);
  }
  auto loaded = reader.has_lists();
  for (std::size_t i = 0; i < commands.size() && loaded; ++i) {
    if (results[i].error != errc::none)
      continue;
    if (std::holds_alternative<command::group_create>(commands[i]))
      lists.note_record();
    else if (std::holds_alternative<command::group_silence>(commands[i]))
      lists.note_silence();
  }
  std::vector<command::any> copy;
  commands = command::as_list_commands(commands, copy);
  if (loaded && owns_lists_)
    lists.edit(commands, results, pushes.quiet());
}

// -- pushes -------------------------------------------------------------------

void channel_follower::push_entries(const channel_news& x,
                                    const origin_fun& origin_of) {
  auto own = x.request != 0;
  auto foreign = !own && static_cast<bool>(services_->slots->barrier);
  for (std::size_t i = 0; i < x.entries.size(); ++i) {
    // Keep the message order: first push the waiting messages that other nodes
    // forwarded and that were sent before this log entry.
    release_held();
    last_seq_ = std::max(last_seq_, x.results[i].seq);
    auto& bytes = x.entries[i].record;
    auto body = command::decode_append(bytes.span());
    if (!body) {
      if (auto event = event_push(bytes.span(), x.results[i],
                                  dialect_of(*services_->config)))
        pushes.push_alone(std::move(event), lists);
      continue;
    }
    auto& to = pushes.place_for(
      {key_, sent_id_of(key_, *body), foreign, bytes.size()}, lists);
    add_item(to, {bytes, *body, x.results[i].seq, x.results[i].time},
             own ? origin_of(x.first + i) : 0, x.results[i]);
    complete(to.items.back());
  }
}

/// A group that is not public can hide its roles from its members.
void channel_follower::complete(push_item& to) const {
  if (const auto& x = to.stored; x.seq != 0 && x.body.expire != 0)
    to.expires_at
      = x.body.end_of_life(x.time, services_->config->retention.expire_on);
  if (!lists.is_crowd())
    return;
  const auto& sender = names.of(to.stored.body.from_uid);
  to.from_name = sender.name;
  if (is_public_group(lists.key, lists.flags()))
    to.from_role = sender.role;
}

/// The EVENTs take the same lanes as the messages, so they cannot overtake a
/// RECV.
void channel_follower::push_revisions(const channel_news& x) {
  flush();
  auto changes = revised_by(x);
  if (key_.type != channel_type::person) {
    // Every receiver must be allowed to read every message.
    const auto with_payloads = is_since_join(*services_->config)
                                 ? is_public_group(key_, lists.flags())
                                 : lists.is_crowd();
    for (auto& one : revision_pushes(x, changes, {}, with_payloads))
      pushes.push_alone(std::move(one), lists);
    return;
  }
  for (const auto& both : lists.receivers(false))
    for (const auto& uid : *both)
      for (const auto& one : revision_pushes(x, changes, uid))
        pushes.push_to(
          one, {std::make_shared<const std::vector<std::string>>(1, uid)});
}

void channel_follower::push(std::shared_ptr<push_content> content,
                            const subscriber_set::part& receivers) {
  for (auto& item : content->items)
    complete(item);
  if (content->event)
    return pushes.push_alone(std::move(content), lists);
  if (!receivers)
    return pushes.gather(std::move(content), lists);
  pushes.flush(lists);
  // Split every explicit receiver list into the same number of parts. A uid is
  // then always served by the same pusher actor, so its messages stay in order.
  subscriber_set given{limits::lanes_of_given_receivers};
  given.assign_in_place(*receivers);
  pushes.push_to(content, given.parts());
}

void channel_follower::pass_on(const push_content& content,
                               const subscriber_set::part& receivers) {
  if (!services_->relay && !services_->report_unlogged)
    return;
  auto logged = [&](auto& x) { return !receivers && x.stored.seq != 0; };
  if (std::ranges::all_of(content.items, logged))
    return;
  auto rest = std::make_shared<push_content>(content);
  std::erase_if(rest->items, logged);
  if (services_->relay)
    services_->relay({key_, rest, receivers, receivers ? 0 : last_seq_});
  if (services_->report_unlogged)
    services_->report_unlogged(rest, receivers ? std::vector{receivers}
                                               : lists.participants());
}

void channel_follower::flush() {
  release_held();
  pushes.flush(lists);
  pushes.push_round(lists);
  announce_watchers();
}

void channel_follower::announce_watchers() {
  if (!lists.take_watcher_news() || key_.type != channel_type::group)
    return;
  services_->count_watchers(
    key_.id, static_cast<std::uint32_t>(lists.listeners()->size()));
}

// -- pushes from other nodes --------------------------------------------------

void channel_follower::hold(channel_delivery_ptr x) {
  held_.push_back({std::move(x), services_->steady_ms()});
}

step channel_follower::turn_of(const channel_delivery& x) {
  auto& what = std::get<remote_push>(x.content);
  if (!what.content)
    return step::next();
  auto res = what.receivers ? step::next() : need_lists(x.arrived_ns());
  if (res.what != step::kind::next || what.after <= last_seq_)
    return res;
  return knows_last_seq_ ? step::retry() : need_last_seq(x.arrived_ns());
}

void channel_follower::release_held() {
  while (!held_.empty()) {
    auto turn = turn_of(*held_.front().x);
    if (turn.what == step::kind::pending)
      return;
    auto x = held_.pop_front().x;
    auto& what = std::get<remote_push>(x->content);
    if (turn.what == step::kind::next && what.content)
      push(std::move(what.content), what.receivers);
    x->answer(turn.error);
  }
}

void channel_follower::drop_late(std::int64_t limit_ms) {
  while (!held_.empty() && held_.front().since_ms < limit_ms)
    held_.pop_front().x->answer(errc::unavailable);
}

} // namespace jindou::actors
