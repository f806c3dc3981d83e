#include "storage/state/applier/change_notifier.hpp"

#include "messages/catalog/command_traits.hpp"
#include "messages/log/entries/record.hpp"
#include "messages/policy/read_rule.hpp"

#include <algorithm>
#include <utility>

namespace jindou::storage {

namespace {

/// Describes whether and how a channel actor is notified of a log entry.
struct notification_kind {
  bool notified = false;
  bool changes = false;
  bool pushed = false;
  /// True if only channel actors propose entries of this kind.
  bool by_channel = false;
  /// True for an edit, and for the end of messages.
  bool revises = false;

  bool operator==(const notification_kind&) const = default;
};

/// Returns the op code of an entry. If the entry is not a command, returns 0,
/// which is no valid op code.
command::op op_in(const apply_item& x) {
  auto head = record::peek(x.record.span());
  return static_cast<command::op>(head.kind == record::kind::command ? head.op
                                                                     : 0);
}

using command::notifies;

notifies notified_by(command::op x) {
  return command::traits_of(x).notifies;
}

bool changes_channel(command::op x) {
  return notified_by(x) == notifies::channel;
}

notification_kind notification_kind_of(const apply_item& x) {
  using namespace command::append_flags;
  if (auto message = command::decode_append(x.record.span()))
    return {.notified = true,
            .pushed = (message->flags & (imported | no_fan_out)) == 0,
            .by_channel = (message->flags & imported) == 0};
  if (notified_by(op_in(x)) == notifies::stream)
    return {.notified = true, .pushed = true};
  if (notified_by(op_in(x)) == notifies::revision)
    return {.notified = true, .pushed = true, .revises = true};
  if (changes_channel(op_in(x)))
    return {.notified = true, .changes = true, .by_channel = true};
  return {};
}

/// Classifies an entry after it has been applied. A rejected or duplicate entry
/// causes no notification. An entry that was in the log before this process
/// started is not pushed to clients.
notification_kind notification_kind_of(const apply_item& x,
                                       const command::applied& result,
                                       position first_fresh) {
  if (result.error != errc::none || result.duplicate || result.chan_no == 0)
    return {};
  auto res = notification_kind_of(x);
  res.pushed = res.pushed && x.pos >= first_fresh;
  if (res.revises && (!res.pushed || result.changed == 0))
    return {};
  return res;
}

} // namespace

change_notifier::change_notifier(notifier_options options)
    : options_(std::move(options)) {
  // nop
}

bool change_notifier::makes_notices(const apply_item& x) const {
  return options_.listener && options_.listener->notices() != nullptr
         && x.pos >= options_.first_fresh;
}

void change_notifier::add_changes(std::vector<chat_change>& all) {
  // The first message of a one-to-one chat announces it.
  for (auto& x : all)
    if (x.what != chat_change::kind::listing || !has_two_ends(x.channel))
      changes_.push_back(std::move(x));
}

void change_notifier::pass_on_changes() {
  if (!changes_.empty())
    options_.listener->notices()->on_changes(std::exchange(changes_, {}));
}

bool change_notifier::due_before_next(const apply_progress& x) {
  auto& items = x.order()->items;
  if (x.next() == 0)
    return false;
  if (keyed::channel_of_cached_rows(items[x.next()].record.span()))
    return true;
  if (!changes_channel(op_in(items[x.next()])))
    return false;
  // Only an erasure names notes. `send_lists` must not overtake it.
  const auto last = op_in(items[x.next() - 1]);
  return !changes_channel(last) || last == command::group_erase::declared.code
         || last == command::group_erase_end::declared.code;
}

void change_notifier::send_lists(channel_key to,
                                 std::shared_ptr<const channel_view> lists,
                                 std::uint64_t version) {
  if (!options_.listener)
    return;
  channel_news x;
  x.channel = std::move(to);
  x.lists = std::move(lists);
  x.version = version;
  send(std::move(x));
}

void change_notifier::send_rows(channel_key to, keyed::channel_rows rows) {
  if (!options_.listener)
    return;
  channel_news x;
  x.channel = std::move(to);
  x.rows = std::make_shared<const keyed::channel_rows>(std::move(rows));
  send(std::move(x));
}

void change_notifier::note(const apply_progress& x) const {
  auto& result = x.results().back();
  if (result.seq != 0 || result.error != errc::none || !options_.listener)
    return;
  auto& item = x.order()->items[x.next() - 1];
  auto op = op_in(item);
  const auto reacts
    = op == command::reaction_put::declared.code && !result.duplicate;
  if (x.order()->group != 0 && !changes_channel(op) && !reacts
      && notified_by(op) != notifies::user)
    return;
  if (auto what = command::decode(item.record.span()))
    options_.listener->on_command(*what, item.pos < options_.first_fresh);
}

const apply_order::origin* change_notifier::notify(const apply_progress& x,
                                                   cursor& at) {
  auto& order = *x.order();
  if (at.origin == order.origins.size()) {
    notify_items(x, at, x.next(), nullptr);
    return nullptr;
  }
  auto& own = order.origins[at.origin];
  std::size_t end = own.first + own.count;
  notify_items(x, at, std::min<std::size_t>(own.first, x.next()), nullptr);
  auto by_channel = own.from && own.count > 0
                    && notification_kind_of(order.items[own.first]).by_channel;
  if (!by_channel || own.before != 0 || own.behind != 0)
    notify_items(x, at, std::min(end, x.next()), by_channel ? &own : nullptr);
  if (end > x.next())
    return nullptr;
  at = {end, at.origin + 1};
  return &own;
}

/// Notifies the channel actors of the applied log entries from `at` up to
/// `end`. Consecutive entries of the same channel and kind share one
/// notification.
void change_notifier::notify_items(const apply_progress& x, cursor& at,
                                   std::size_t end,
                                   const apply_order::origin* own) {
  auto* items = x.order()->items.data();
  auto* results = x.results().data();
  auto kind_at = [&](std::size_t i) {
    return notification_kind_of(items[i], results[i], options_.first_fresh);
  };
  while (options_.listener && at.item < end) {
    auto first = at.item++;
    auto kind = kind_at(first);
    if (!kind.notified)
      continue;
    while (at.item < end && results[at.item].chan_no == results[first].chan_no
           && kind_at(at.item) == kind)
      ++at.item;
    channel_news notification;
    notification.entries.assign(items + first, items + at.item);
    notification.results.assign(results + first, results + at.item);
    notification.changes = kind.changes;
    notification.pushed = kind.pushed;
    if (own != nullptr) {
      notification.request = own->request;
      notification.first = own->before + first - own->first;
    }
    if (auto key = options_.key_of(x.order()->group, results[first].chan_no)) {
      notification.channel = *std::move(key);
      send(std::move(notification));
    }
  }
}

void change_notifier::send(channel_news x) {
  auto weight = weight_of_one;
  for (auto& entry : x.entries)
    weight += entry.record.size();
  options_.load->weight += weight;
  auto give_back = [all = options_.load, weight](const void*) {
    auto before = all->weight.fetch_sub(weight);
    if (before > weight_max / 2 && before - weight <= weight_max / 2)
      all->wake();
  };
  x.credit = std::shared_ptr<const void>(nullptr, std::move(give_back));
  options_.listener->on_channel_change(std::move(x), options_.read);
}

} // namespace jindou::storage
