#include "actors/chat/presence/service/watch_service.hpp"

#include "actors/basics/steady_ms.hpp"
#include "actors/chat/presence/service/presence_store.hpp"
#include "actors/services/notices/notice_message.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <chrono>
#include <utility>

namespace jindou::actors::watching {

namespace {

/// The pause when no notice is due. The notices of this time share one read
/// barrier.
constexpr std::chrono::milliseconds notice_pause{100};

/// The times of this interval share one proposal per Raft group.
constexpr std::chrono::seconds store_pause{2};

/// The node's stop waits so long for the last times to be stored.
constexpr std::chrono::seconds last_store_time_max{2};

/// The notices or rows of one call. Their reads take the applier about 20 ms.
constexpr std::size_t batch_max = 1'000;

/// The wait before a failed check is repeated.
constexpr std::int64_t check_retry_ms = 1'000;

presence_model new_model(const option_values& config, bool restarted) {
  const auto in_ms = [](std::chrono::nanoseconds x) {
    return std::chrono::duration_cast<std::chrono::milliseconds>(x).count();
  };
  const auto& of = config.client_api;
  const auto offline_ms = in_ms(of.offline_delay);
  return {online_tracker{{offline_ms, in_ms(of.node_loss_delay)}},
          watch_table{in_ms(of.presence_interval),
                      restarted ? steady_ms() + offline_ms : INT64_MIN}};
}

/// Appends one question for each channel. Returns false, and appends none, if
/// their barrier would wait for an election and so delay all other notices.
bool add_questions(const node_call& call, const due_notice& x,
                   std::vector<presence_question>& to) {
  const auto size_before = to.size();
  for (const auto& named : x.channels) {
    to.push_back(
      {x.uid, x.watcher, watched_channel(named, x.watcher), !x.state.online});
    if (!std::ranges::all_of(owner_of(to.back()), [&call](data_owner owner) {
          return call.has_read_lease(owner);
        })) {
      to.resize(size_before);
      return false;
    }
  }
  return true;
}

} // namespace

std::shared_ptr<watch_inlet> add_watch_service(service_host& to,
                                               const notice_ports& ports,
                                               const option_values& config,
                                               node_id self, bool restarted) {
  const auto handle = to.add<watch_service>(
    service_id::watching, ports, self,
    std::make_shared<watch_memory>(watch_memory{new_model(config, restarted)}));
  return std::make_shared<watch_inlet>(
    [handle](watch_inlet::task f) {
      return handle.tell(
        [run = std::move(f)](watch_service& x) { run(x.model()); });
    },
    [wall_ms = ports.now_ms] { return moment{steady_ms(), wall_ms() / 1'000}; },
    config.client_api.watches_max);
}

watch_service::watch_service(service_context& context, notice_ports ports,
                             node_id self, std::shared_ptr<watch_memory> memory)
    : context_(context),
      ports_(std::move(ports)),
      self_(self),
      memory_(std::move(memory)),
      model_(memory_->model) {
  const auto unsent = std::exchange(memory_->in_progress, {});
  memory_->is_repeated = !unsent.empty() && !memory_->is_repeated;
  if (memory_->is_repeated)
    for (const auto& x : unsent)
      model_.watches.resend(x, now_ms());
}

waiting<void> watch_service::run() {
  context_.start(store_times());
  while (!context_.stop_token().stop_requested()) {
    ++round_;
    auto& due = memory_->in_progress;
    due = model_.take_notices(now_ms(), batch_max);
    co_await check_and_send(due);
    memory_->is_repeated = false;
    const auto more = std::exchange(due, {}).size() == batch_max;
    if (!more)
      complete_round_ = round_;
    co_await context_.wait_for_work(
      context_.now() + (more ? std::chrono::milliseconds{0} : notice_pause));
  }
}

waiting<void> watch_service::settle(settling& wait) {
  const auto noted = round_;
  co_await wait.until("presence notices that are not sent yet",
                      [&] { return complete_round_ > noted; });
  wait.note_postponed(model_.watches.has_queued()
                        || model_.sessions.has_delays()
                        || !memory_->in_progress.empty(),
                      "the end of an interval or a delay");
}

waiting<void> watch_service::finish() {
  if (context_.call().in_cluster())
    co_return;
  model_.sessions.lose_node(self_, now());
  model_.sessions.advance(INT64_MAX);
  model_.advance(now_ms());
  model_.last_seen.end_intervals();
  co_await store_due_times(context_.now() + last_store_time_max);
}

std::int64_t watch_service::now_ms() const {
  return context_.now().time_since_epoch() / std::chrono::milliseconds{1};
}

moment watch_service::now() const {
  return {now_ms(), ports_.now_ms() / 1'000};
}

// -- notices ------------------------------------------------------------------

/// The states are older than the facts. So a change that follows a ban of the
/// watcher is never checked against the facts from before that ban.
waiting<void>
watch_service::check_and_send(const std::vector<due_notice>& all) {
  auto call = context_.call();
  std::vector<const due_notice*> asked;
  std::vector<presence_question> questions;
  for (const auto& x : all) {
    if (add_questions(call, x, questions))
      asked.push_back(&x);
    else
      model_.watches.retry(x, now_ms() + check_retry_ms);
  }
  const auto facts = co_await read_presence_facts(call, std::move(questions));
  std::map<connection_id, std::vector<allowed_notice>> by_connection;
  std::span rest{facts};
  for (const auto* x : asked) {
    auto payload = decide(*x, rest.first(x->channels.size()));
    rest = rest.subspan(x->channels.size());
    if (!payload.empty())
      by_connection[x->connection].emplace_back(x, std::move(payload));
  }
  for (auto& [connection, notices] : by_connection)
    push(notices);
}

/// Returns the payload to send, or "". `facts` has one element per channel.
std::string watch_service::decide(const due_notice& x,
                                  std::span<const presence_facts> facts) {
  const auto time = now();
  for (std::size_t i = 0; i < facts.size(); ++i) {
    if (!may_watch(facts[i]))
      continue;
    if (!model_.watches.confirm(x, time.steady_ms))
      return {};
    return online_status_payload(
      x.channels[i], x.uid, with_stored_time(x.state, facts[i], time.wall_s));
  }
  if (std::ranges::any_of(facts,
                          [](auto& one) { return one.error != errc::none; }))
    model_.watches.retry(x, time.steady_ms + check_retry_ms);
  else if (model_.watches.forbid(x)) // It says offline, and has no time.
    return online_status_payload(x.channels.front(), x.uid, {});
  return {};
}

void watch_service::push(std::span<allowed_notice> of_one_connection) {
  const auto time = static_cast<std::uint64_t>(ports_.now_ms());
  std::shared_ptr<push_content> content;
  std::vector<due_notice> sent;
  for (auto& [notice, payload] : of_one_connection) {
    auto next = notice_message(std::move(payload), ports_.next_id(), time);
    if (content)
      content->items.push_back(std::move(next->items.front()));
    else
      content = std::move(next);
    sent.push_back({notice->connection, {}, notice->uid, {}, {}});
  }
  const auto& to = *of_one_connection.front().first;
  push_batch batch{
    std::move(content),
    std::make_shared<const std::vector<std::string>>(1, to.watcher), nullptr,
    hash_of_user(to.watcher), to.connection};
  ports_.stats->add(counter::presence_notices, sent.size());
  // No catch-up repairs a lost state, so a full queue only delays the notices.
  auto retry = [this, gate = context_.gate(),
                all = std::move(sent)](push_batch&, errc e) {
    if (e != errc::none)
      gate->post([this, all] {
        for (const auto& x : all)
          model_.watches.resend(x, now_ms() + check_retry_ms);
      });
  };
  ports_.push(
    std::make_shared<push_delivery>(std::move(batch), 1, std::move(retry)));
}

// -- last seen ----------------------------------------------------------------

waiting<void> watch_service::store_times() {
  while (!context_.stop_token().stop_requested()) {
    if (co_await store_due_times(context_.now() + limits::request_deadline))
      context_.note_success();
    else
      context_.note_error("cannot store the times of \"last seen\"");
    co_await context_.sleep_for(store_pause);
  }
}

/// Returns false after a failure. The next call then has the same rows again.
waiting<bool>
watch_service::store_due_times(node_call::clock::time_point deadline) {
  const auto leads = [&slots = context_.node().slots()](std::string_view uid) {
    const auto group = slots.group_of_owner(data_owner::user(uid));
    return slots.cache_validity->leads(group)
           && slots.cache_validity->has_read_lease(group);
  };
  const auto all = model_.last_seen.due(now_ms(), leads);
  for (std::span rest{all}; !rest.empty();) {
    const auto some = rest.first(std::min(rest.size(), batch_max));
    rest = rest.subspan(some.size());
    const auto time_left = deadline - context_.now();
    if (time_left.count() <= 0)
      co_return false;
    auto call = context_.call(time_left);
    std::vector<keyed::last_seen_row> rows{some.begin(), some.end()};
    const auto done
      = co_await store_last_seen(call, std::move(rows), now().wall_s);
    if (!done)
      co_return false;
    for (const auto& x : some)
      model_.last_seen.written(x, now_ms());
  }
  co_return true;
}

} // namespace jindou::actors::watching
