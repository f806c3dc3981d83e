#include "storage/state/applier/applier_requests.hpp"

#include "messages/basics/try.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/scheduling/run_progress.hpp"
#include "storage/state/applier/applier_team.hpp"
#include "storage/state/applier/entry_preview.hpp"
#include "storage/state/reads/state_views.hpp"
#include "storage/state/rules/apply.hpp"

#include <caf/send.hpp>
#include <caf/typed_event_based_actor.hpp>

#include <algorithm>
#include <chrono>
#include <memory>
#include <span>
#include <utility>

namespace jindou::storage {

namespace {

unsigned stored_messages_in(const command::applied& x) {
  return x.seq != 0 && !x.duplicate ? 1U : 0U;
}

void publish_progress(const replica_store& of, store_health& to) {
  constexpr auto order = std::memory_order_release;
  to.awaited[of.group()].store(of.last_awaited(), order);
  to.trimmed[of.group()].store(of.mark().keep_from, order);
  to.applied[of.group()].store(of.mark().applied, order);
}

} // namespace

void applier_requests::start() {
  queues_.resize(replicas_.groups());
  notifier_options x;
  x.listener = options_.listener;
  x.key_of = [this](auto group, auto no) { return key_of(group, no); };
  x.read = [this](const channel_key& key) { return lists_of(key); };
  x.load = options_.team->load;
  x.first_fresh = options_.report->next_position;
  notifier_ = change_notifier{std::move(x)};
}

void applier_requests::on_request(const apply_order_ptr& order) {
  using namespace std::chrono;
  if (replicas_.dead())
    return; // After a fatal error, the applier sends no responses.
  const auto i = order->group;
  if (!replicas_.has(i))
    return refuse(*order, errc::unavailable);
  auto now
    = duration_cast<microseconds>(steady_clock::now().time_since_epoch());
  ++options_.team->waiting_requests;
  queues_[i].requests.push_back(
    {apply_progress{order, now.count()},
     caf::actor_cast<raft_host_actor>(self_->current_sender())});
  apply_queued(i);
  checkpoints_.plan_tick();
}

void applier_requests::apply_queued(std::size_t i) {
  auto& requests = queues_[i].requests;
  while (!requests.empty()) {
    if (!replicas_.broken(i)
        && (notifier_.crowded() || !replicas_.is_free(i))) {
      paused_at_ = paused_at_.value_or(i);
      return;
    }
    auto& x = requests.front();
    auto done = replicas_.usable(i) && apply_items(i, x);
    // Report the applied entries even if the request now has to wait, because
    // reads can already see them.
    if (replicas_.usable(i))
      answer(x, queues_[i].parts);
    if (replicas_.broken(i))
      return refuse_all(i);
    if (!done)
      return;
    if (x.host && x.progress.next() > 0)
      self_->send(x.host, x.progress.reached());
    requests.pop_front();
    --options_.team->waiting_requests;
  }
}

/// Continues applying the queued requests of all replicas after a pause. It
/// starts with the replica after the one that was paused first, so that all
/// replicas get a fair share.
void applier_requests::resume() {
  auto last = std::exchange(paused_at_, std::nullopt);
  if (!last)
    return;
  for (std::size_t n = 1; n <= queues_.size(); ++n)
    apply_queued((*last + n) % queues_.size());
  checkpoints_.plan_tick();
}

/// Applies the remaining entries of a request. Returns false if it had to stop
/// early, to wait for a state checkpoint or because of an error.
bool applier_requests::apply_items(std::size_t i, pending_request& order) {
  auto& x = order.progress;
  std::uint64_t stored = 0;
  std::size_t bytes = 0;
  auto before = x.next();
  while (!x.done()) {
    if (change_notifier::due_before_next(x))
      answer(order, queues_[i].parts);
    const auto& item = x.order()->items[x.next()];
    const auto done = apply_next(i, x);
    if (!done)
      break;
    scheduling::note_progress();
    bytes += item.record.size();
    stored += stored_messages_in(*done);
    notifier_.note(x);
    if (!report_cached_rows(i, item, *done)
        || (done->changes_notes && !report_notes()))
      return false;
  }
  if (replicas_.dead() || replicas_.broken(i))
    return false;
  options_.counters->add(counter::entries_applied, x.next() - before);
  options_.counters->add(counter::messages_stored, stored);
  const auto to = replicas_.change(i);
  if (x.next() != before)
    checkpoints_.changed(*to, bytes);
  publish_progress(*to, *options_.health);
  return x.done();
}

/// Returns no value if it has applied nothing, or after an error.
/// The lock also covers the observer and the versions of the slots. So a query
/// that follows one of these signals always sees the entry.
std::optional<command::applied>
applier_requests::apply_next(std::size_t i, apply_progress& x) {
  const auto& item = x.order()->items[x.next()];
  const auto to = replicas_.change(i);
  if (replicas_.dead() || replicas_.broken(i)
      || !checkpoints_.state_checkpoint_if_due(*to))
    return std::nullopt;
  auto* observer = options_.listener ? options_.listener->observer() : nullptr;
  if (observer != nullptr)
    preview_entry(*to, to->group(), item.record.span(), *observer);
  changed_slots_.clear();
  changed_chats_.clear();
  const auto makes_notices = notifier_.makes_notices(item);
  to->reported_changes = makes_notices ? &changed_chats_ : nullptr;
  auto done = apply(*to, item.record.span(), item.pos, changed_slots_);
  if (!done) {
    replicas_.failed(*to, done.error());
    return std::nullopt;
  }
  if (makes_notices)
    notifier_.add_changes(changed_chats_);
  if (done->changes_notes) {
    auto change = std::exchange(to->changed_notes, {});
    changed_notes_ = change.channel;
    if (observer != nullptr
        && !(change.joining.empty() && change.leaving.empty()))
      observer->before_change(std::move(change));
  }
  to->note_applied(record::peek(item.record.span()));
  for (const auto slot : changed_slots_)
    options_.cache_validity->raise(slot);
  x.note(*done, to->mark().digest);
  return *std::move(done);
}

/// If the applied entry has changed rows that a channel actor caches, sends
/// them. A command channel sees the new version of the slot, and reads them.
/// Returns false if the replica cannot be read.
bool applier_requests::report_cached_rows(std::size_t i, const apply_item& x,
                                          const command::applied& done) {
  if (done.changed == 0)
    return true;
  auto key = keyed::channel_of_cached_rows(x.record.span());
  if (!key)
    return true;
  options_.cache_validity->raise(slot_of(hash_of_channel(key->type, key->id)));
  auto rows
    = replicas_.read(data_owner::group(static_cast<group_id>(i)),
                     [&](state& in) { return cached_rows_of(*key, in); });
  if (!rows)
    return false;
  notifier_.send_rows(*std::move(key), *std::move(rows));
  return true;
}

/// Sends the actor of `changed_notes_` its lists, before anybody gets a
/// response to the entry. Returns false if the replica cannot be read.
bool applier_requests::report_notes() {
  auto key = std::exchange(changed_notes_, {});
  const auto version = options_.cache_validity->version_of(
    slot_of(hash_of_channel(key.type, key.id)));
  auto lists = lists_of(key);
  if (!lists)
    return false;
  notifier_.send_lists(std::move(key), std::move(lists), version);
  return true;
}

/// Sends change notifications to the channel actors and responses to the
/// proposers for the entries applied so far.
void applier_requests::answer(pending_request& x, proposal_parts& parts) {
  while (const auto* origin = notifier_.notify(x.progress, x.notified))
    if (auto batch = parts.add(x.progress, *origin); batch && origin->from)
      self_->send(origin->from, std::move(batch));
  notifier_.pass_on_changes();
}

std::optional<channel_key> applier_requests::key_of(group_id group,
                                                    std::uint32_t chan_no) {
  std::optional<channel_key> res;
  replicas_.try_read(data_owner::group(group), [&](state& in) -> result<void> {
    TRY(found, in.channels().find(chan_no));
    if (found != nullptr)
      res = found->row.key;
    return {};
  });
  return res;
}

/// A command channel has the lists of its base channel, which can belong to
/// another applier.
std::shared_ptr<const channel_view>
applier_requests::lists_of(const channel_key& key) {
  auto view = replicas_.read(data_owner::channel(key), [&](state& in) {
    return view_of(fetch_channel{key, nullptr}, in);
  });
  return view ? std::make_shared<const channel_view>(*std::move(view))
              : nullptr;
}

void applier_requests::refuse(const apply_order& x, errc why,
                              std::size_t answered) {
  for (const auto& origin : std::span{x.origins}.subspan(answered)) {
    if (!origin.from || origin.behind != 0)
      continue;
    auto batch = std::make_shared<applied_batch>();
    batch->request = origin.request;
    batch->error = why;
    self_->send(origin.from, applied_ptr{std::move(batch)});
  }
}

void applier_requests::refuse_all(std::size_t i) {
  for (const auto& x : queues_[i].requests)
    refuse(*x.progress.order(), errc::unknown, x.notified.origin);
  options_.team->waiting_requests -= queues_[i].requests.size();
  queues_[i] = {};
}

} // namespace jindou::storage
