#include "actors/pools/channel/members/channel_lists.hpp"

#include "messages/basics/channel_flags.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/groups/tables/barred_row.hpp"
#include "messages/chat/groups/tables/sanction_tables.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "messages/policy/audience.hpp"
#include "messages/policy/policy.hpp"
#include "messages/wire/json/json_text.hpp"
#include "messages/wire/update_events.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <optional>
#include <utility>

namespace jindou::actors {

namespace {

subscriber_set::part one_part(std::vector<std::string> uids) {
  return std::make_shared<const std::vector<std::string>>(std::move(uids));
}

void replace_list(subscriber_set& list, std::vector<std::string> uids,
                  bool may_move) {
  if (may_move)
    list.assign(std::move(uids));
  else
    list.assign_in_place(std::move(uids));
}

/// Removes `uids` from a sorted list, and returns those that it had.
std::vector<std::string> take_listed(std::vector<std::string>& from,
                                     const std::vector<std::string>& uids) {
  std::vector<std::string> res;
  for (const auto& uid : uids)
    if (const auto i = std::ranges::lower_bound(from, uid);
        i != from.end() && *i == uid) {
      res.push_back(uid);
      from.erase(i);
    }
  return res;
}

bool only_adds_members(const command::any& x) {
  const auto* add = std::get_if<command::members_add>(&x);
  return add != nullptr && add->list == command::list::subscriber
         && !add->reset;
}

/// A data channel has no events, because the SDKs of WuKongIM listen to it.
std::shared_ptr<push_content> end_of_watching(const channel_key& x, errc why) {
  if (x.type != channel_type::group)
    return nullptr;
  auto json = wire::json_object{}
                .text("channel_id", x.id)
                .number("channel_type", x.type)
                .number("reason", static_cast<unsigned>(wire::reason_of(why)))
                .end();
  return opt_in_push(x, wire::update_events::watch_ended, std::move(json));
}

} // namespace

void channel_lists::assign(const channel_view& x, bool may_move) {
  flags_ = x.flags;
  has_roles_ = x.has_roles;
  slow_seconds_ = x.slow_seconds;
  assigned_version_ = x.list_version;
  observers_ = x.observers;
  auto readers = x.subscribers;
  readers.insert(readers.end(), observers_.begin(), observers_.end());
  replace_list(readers_, std::move(readers), may_move);
  denied_.assign(x.denied);
  allowed_.assign(x.allowed);
  assign_rows(x.rows);
}

void channel_lists::assign_rows(const keyed::channel_rows& x) {
  rows = x;
  barred_.clear();
  for (auto& one : rows.all<keyed::barred_row>())
    barred_.push_back(std::move(one.uid));
  std::ranges::sort(barred_);
  kept_bars_.clear();
  for (auto& one : rows.all<keyed::kept_bar_row>())
    kept_bars_.push_back(std::move(one.user_hash));
  std::ranges::sort(kept_bars_);
  review_listeners();
}

bool channel_lists::is_crowd() const {
  return key.type == channel_type::group
         && jindou::is_crowd(key, flags_, readers_.size() - observers_.size());
}

subscriber_set& channel_lists::list_of(command::list which) {
  using command::list;
  if (which == list::subscriber)
    return readers_;
  return which == list::deny ? denied_ : allowed_;
}

void channel_lists::clear(command::list which, bool may_move) {
  replace_list(list_of(which),
               which == command::list::subscriber ? observers_
                                                  : std::vector<std::string>{},
               may_move);
}

void channel_lists::edit_observers(const command::any& x) {
  using namespace command;
  if (const auto* more = std::get_if<observers_add>(&x)) {
    readers_.add(more->uids);
    observers_.insert(observers_.end(), more->uids.begin(), more->uids.end());
    std::ranges::sort(observers_);
    observers_.erase(std::ranges::unique(observers_).begin(), observers_.end());
  } else if (const auto* fewer = std::get_if<observers_remove>(&x)) {
    readers_.remove(take_listed(observers_, fewer->uids));
  } else if (const auto* add = std::get_if<members_add>(&x);
             add != nullptr && add->list == list::subscriber) {
    take_listed(observers_, add->uids);
  } else if (const auto* remove = std::get_if<members_remove>(&x);
             remove != nullptr && remove->list == list::subscriber) {
    take_listed(observers_, remove->uids);
  }
}

/// Consecutive add commands for the same list are merged into one change,
/// because each change copies a part of the list.
void channel_lists::edit(std::span<const command::any> commands,
                         std::span<const command::applied> results,
                         bool may_move) {
  std::vector<std::string> fresh;
  auto list = command::list::subscriber;
  auto add_fresh = [&] {
    if (!fresh.empty())
      list_of(list).add(std::exchange(fresh, {}));
  };
  for (std::size_t i = 0; i < commands.size(); ++i) {
    if (results[i].error != errc::none)
      continue;
    auto* add = std::get_if<command::members_add>(&commands[i]);
    if (add == nullptr || add->reset || add->list != list)
      add_fresh();
    edit_observers(commands[i]);
    if (const auto* drop = std::get_if<command::allowed_drop>(&commands[i]);
        drop != nullptr && results[i].changed != 0)
      allowed_.remove(std::vector{drop->uid});
    if (add == nullptr) {
      edit_one(commands[i], may_move);
      continue;
    }
    list = add->list;
    if (add->reset)
      clear(list, may_move);
    fresh.insert(fresh.end(), add->uids.begin(), add->uids.end());
  }
  add_fresh();
  review_listeners(!std::ranges::all_of(commands, only_adds_members));
}

void channel_lists::edit_one(const command::any& x, bool may_move) {
  using namespace command;
  auto exists = (flags_ & channel_flags::exists) != 0;
  if (auto* put = std::get_if<channel_put>(&x);
      put && !(put->only_if_missing && exists))
    flags_ = channel_flags::after_put(flags_, put->flags);
  else if (const auto* one = std::get_if<flag_put>(&x))
    flags_ = channel_flags::after_put(flags_, one->applied_to(flags_).flags);
  else if (const auto* settings = std::get_if<group_settings>(&x))
    flags_ = settings->applied_to(flags_);
  else if (const auto* freeze = std::get_if<group_freeze>(&x))
    flags_ = freeze->applied_to(flags_);
  else if (const auto* finality = std::get_if<finality_put>(&x))
    flags_ = finality->applied_to(flags_);
  else if (const auto* ban = std::get_if<send_ban_put>(&x))
    flags_ = ban->applied_to(flags_);
  else if (const auto* some = std::get_if<flags_put>(&x))
    edit_settings(*some);
  else if (std::holds_alternative<channel_disband>(x) && exists)
    flags_ |= channel_flags::disband;
  else if (auto* remove = std::get_if<members_remove>(&x))
    list_of(remove->list).remove(remove->uids);
  else if (auto* all = std::get_if<members_clear>(&x))
    clear(all->list, may_move);
  else if (std::holds_alternative<group_erase>(x))
    start_empty(channel_flags::was_erased | channel_flags::erasing, may_move);
  else if (std::holds_alternative<group_erase_end>(x))
    start_empty(channel_flags::was_erased, may_move);
}

void channel_lists::edit_settings(const command::flags_put& x) {
  flags_ = x.applied_to(flags_);
  slow_seconds_ = x.slow_seconds.value_or(slow_seconds_);
}

void channel_lists::start_empty(std::uint32_t flags, bool may_move) {
  channel_view empty;
  empty.flags = flags;
  empty.list_version = assigned_version_;
  assign(empty, may_move);
}

void channel_lists::note_record() {
  flags_ |= command::channel_flags::exists;
  has_roles_ = true;
}

member_facts channel_lists::facts_of(std::string_view uid) const {
  const auto observer = std::ranges::binary_search(observers_, uid);
  const auto reads = readers_.contains(uid);
  const auto has_bar = [this, uid] {
    return std::ranges::binary_search(barred_, uid)
           || (!kept_bars_.empty()
               && std::ranges::binary_search(kept_bars_, erasure_key(uid)));
  };
  return {.flags = flags_,
          .subscribed = !observer && reads,
          .denied = denied_.contains(uid),
          .rules
          = has_roles_ ? std::optional{keyed::chosen_rules{}} : std::nullopt,
          .observer = observer,
          .allowed = allowed_.contains(uid),
          .allows_some = !allowed_.empty(),
          .slow_seconds = slow_seconds_,
          .barred = !reads && has_bar()};
}

errc channel_lists::ask_as_listener(std::string_view uid) const {
  static const option_values defaults;
  const policy::chat_facts facts{policy::fact::member, facts_of(uid)};
  return policy::decide(policy::action::listen, key, uid, facts,
                        config == nullptr ? defaults : **config)
    .why.error;
}

/// Of other channels, a SUB only says whether the user gets the messages.
bool channel_lists::keeps_listeners() const {
  return key.type == channel_type::data || is_public_group(key, flags_);
}

errc channel_lists::subscribe(subscription& x) {
  const auto verdict = ask_as_listener(x.uid);
  if (verdict != errc::none || !keeps_listeners())
    return verdict;
  if (!x.has_room)
    return errc::busy;
  if (!listeners_)
    listeners_ = std::make_unique<listener_set>();
  listeners_->add(x.connection, readers_.contains(x.uid));
  has_watcher_news_ = true;
  x.kept = true;
  return errc::none;
}

bool channel_lists::remove_listener(connection_id session) {
  if (!listeners_ || !listeners_->remove(session))
    return false;
  has_watcher_news_ = true;
  return true;
}

errc channel_lists::unsubscribe(const subscription& x) {
  return remove_listener(x.session)
             || (key.type != channel_type::data && is_receiver(x.uid))
           ? errc::none
           : errc::not_subscribed;
}

/// Call this after any change of the flags or lists. With `may_end`, it ends
/// the subscriptions of the users who may no longer listen to the channel.
void channel_lists::review_listeners(bool may_end) {
  if (!listeners_)
    return;
  listeners_->review_members(readers_);
  if (!may_end)
    return;
  const auto before = listeners_->size();
  for (const auto why : listeners_->objections(
         [this](std::string_view uid) { return ask_as_listener(uid); }))
    listeners_->remove_users(
      [this, why](std::string_view uid) { return ask_as_listener(uid) == why; },
      end_of_watching(key, why));
  if (!keeps_listeners())
    listeners_->remove_users([](std::string_view) { return true; });
  has_watcher_news_ = has_watcher_news_ || listeners_->size() != before;
}

bool channel_lists::is_receiver(std::string_view uid) const {
  const auto x = facts_of(uid);
  return may_read(key, uid,
                  {.subscribed = x.subscribed, .observer = x.observer});
}

std::vector<std::string> channel_lists::muted_readers() const {
  std::vector<std::string> res;
  for (const auto& part : denied_.parts())
    for (const auto& uid : *part)
      if (is_receiver(uid))
        res.push_back(uid);
  return res;
}

std::vector<subscriber_set::part> channel_lists::receivers(bool may_move) {
  if (has_two_ends(key)) {
    auto ends = split_channel_id(key.id);
    if (!ends)
      return {};
    if (ends->first == ends->second)
      return {one_part({std::string{ends->first}})};
    return {one_part({std::string{ends->first}, std::string{ends->second}})};
  }
  if (may_move)
    readers_.rebalance();
  auto parts = readers_.parts();
  if (auto extra = visitor_in(key.type, key.id);
      !extra.empty() && !readers_.contains(extra))
    parts.push_back(one_part({std::string{extra}}));
  return parts;
}

std::vector<subscriber_set::part> channel_lists::participants() {
  if (observers_.empty())
    return receivers(false);
  auto members = readers_;
  members.remove(observers_);
  return members.parts();
}

std::string channel_lists::describe() const {
  auto res = fmt::format("members {}\ndenied {}\nallowed {}\nlisteners {}\n",
                         readers_.size() - observers_.size(), denied_.size(),
                         allowed_.size(), listeners_ ? listeners_->size() : 0);
  if (!observers_.empty())
    res += fmt::format("observers {}\n", observers_.size());
  if (!rows.values.empty())
    res += fmt::format("cached_rows {}\n", rows.values.size());
  return res;
}

} // namespace jindou::actors
