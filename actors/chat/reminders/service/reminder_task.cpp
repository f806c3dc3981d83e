#include "actors/chat/reminders/service/reminder_task.hpp"

#include "actors/chat/reminders/service/reminder_body.hpp"
#include "actors/chat/reminders/service/rows/reminder_reads.hpp"
#include "actors/chat/reminders/service/user_reminders.hpp"
#include "actors/node_api/node_call.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/search/search_payload.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/tables/feature_rows.hpp"

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

namespace jindou::actors::reminders {

namespace {

/// `now` is the history at `seq`, with deleted messages.
void apply_change(unread_chat& to, message_seq seq, const history& now) {
  using namespace device_push;
  const auto x = std::ranges::find(
    to.messages, seq, [](const unread_message& one) { return one.note.seq; });
  if (!now.messages.empty() && !now.messages.front().deleted) {
    // The text of a stream does not come from its payload.
    if (const auto& body = now.messages.front().body;
        !search::has_streams(body))
      x->take_content(body.payload, {});
    return;
  }
  const push_message gone{to.channel, seq, x->id};
  to.skipped.emplace_back(
    waiting_push{.message = std::make_shared<push_message>(gone),
                 .first_seq = seq},
    now.messages.empty() ? skip_cause::expired : skip_cause::recalled);
  to.messages.erase(x);
  --to.unread;
}

/// Applies the recalls and edits that have happened while `x` was being read,
/// and removes the chats that are then empty. Nothing may wait between its end
/// and the request.
/// Shape: `call` is new, because a call passes each read barrier only once.
/// One query covers all messages. Only those that have changed are read.
waiting<result<void>> apply_last_changes(node_call call, reminder& x) {
  fetch_readable query;
  for (const auto& chat : x.chats)
    for (const auto& one : chat.messages)
      query.messages.push_back({chat.channel, one.note.seq});
  const auto asked = query.messages;
  CO_TRY(as_sent, co_await call.read(std::move(query)));
  std::vector<history_range> changed;
  for (std::size_t i = 0; i < asked.size(); ++i)
    if (!as_sent[i]) {
      changed.push_back({asked[i].channel, asked[i].seq, asked[i].seq, 1});
      changed.back().with_deleted = true;
    }
  const auto pages = co_await read_applied_all(call, changed);
  for (std::size_t i = 0; i < pages.size(); ++i) {
    CO_TRY(pages[i]);
    const auto chat
      = std::ranges::find(x.chats, changed[i].channel, &unread_chat::channel);
    apply_change(*chat, changed[i].first, *pages[i]);
  }
  std::erase_if(x.chats, [](const auto& one) { return one.messages.empty(); });
  co_return result<void>{};
}

/// The maximum number of version conflicts for one change. The intake writes a
/// row at most once in several seconds, so conflicts are rare.
constexpr int conflicts_max = 5;

/// Runs the steps of `remind_user`.
class reminder_task {
public:
  reminder_task(const reminder_services& services, request_window& window,
                std::string uid)
      : services_(services), window_(window), uid_(std::move(uid)) {
    // nop
  }

  waiting<task_outcome> run();

private:
  using change_fun = std::function<void(user_reminders&)>;

  waiting<result<user_reminders>> load();
  waiting<result<user_reminders>> load_repaired();
  waiting<result<user_reminders>> change(change_fun how);
  waiting<std::vector<unread_chat>> check(node_call& call,
                                          std::vector<chat_reminder> all);
  waiting<result<user_reminders>> plan(std::vector<chat_reminder> chats);
  waiting<void> attempt(std::vector<chat_reminder> chats);
  waiting<result<void>> send(reminder& x);
  waiting<webhooks::response> post(std::string body);
  waiting<void> retry_later(std::int64_t since_ms);
  waiting<void> finish(const reminder& x);
  void record(const reminder& x, history_kind kind,
              std::string_view cause) const;

  const reminder_services& services_;
  request_window& window_;
  std::string uid_;
  std::uint64_t erasures_before_ = services_.history->erasures();
  task_outcome res_;
};

waiting<task_outcome> reminder_task::run() {
  auto now = co_await load_repaired();
  if (auto due = now ? now->to_check() : std::vector<chat_reminder>{};
      !due.empty()) {
    res_.due_ms = due.front().due_ms();
    if (now->request() == nullptr)
      now = co_await plan(std::move(due));
  }
  res_.store_failed = !now;
  if (!now || now->request() == nullptr)
    co_return res_;
  if (const auto at_ms = now->request()->due_ms();
      at_ms > services_.feeds.now_ms()) {
    res_.waits_since_ms = now->request()->request_ms();
    const change_fun wait = [at_ms](user_reminders& x) { x.postpone(at_ms); };
    res_.store_failed = !co_await change(wait);
    co_return res_;
  }
  // The attempt has only what is stored, so the next leader would send the
  // same.
  now = co_await load();
  res_.store_failed = !now;
  if (now && now->request() != nullptr && !now->to_check().empty())
    co_await attempt(now->to_check());
  co_return res_;
}

waiting<result<user_reminders>> reminder_task::load() {
  using keyed::reminder_row;
  auto call = services_.call();
  CO_TRY(rows, co_await call.list(keyed::rows_with<reminder_row>(uid_)));
  co_return user_reminders{uid_, std::move(rows), services_.time()};
}

/// One command cannot repair all rows that a user can have.
waiting<result<user_reminders>> reminder_task::load_repaired() {
  constexpr auto rounds_max = keyed::reminder_row::declared.rows_per_owner_max
                              / user_reminders::chats_max;
  const change_fun repair = [](user_reminders& x) { x.repair(); };
  for (std::size_t n = 0; n <= rounds_max; ++n) {
    auto res = co_await load();
    if (!res || !res->repair())
      co_return res;
    if (res = co_await change(repair); !res)
      co_return res;
  }
  co_return errc::version_conflict;
}

/// Applies `how` to the current rows, and stores the result.
waiting<result<user_reminders>> reminder_task::change(change_fun how) {
  for (int n = 0; n < conflicts_max; ++n) {
    auto res = co_await load();
    if (!res)
      co_return res;
    how(*res);
    auto put = res->changes();
    if (put.rows.empty())
      co_return res;
    const std::vector<command::any> commands{std::move(put)};
    auto call = services_.call();
    const auto done
      = first_error(co_await call.propose(data_owner::user(uid_), commands));
    if (done)
      co_return res;
    if (done.error() != errc::version_conflict)
      co_return done.error();
  }
  co_return errc::version_conflict;
}

/// The result lacks the chats that cannot be read.
waiting<std::vector<unread_chat>>
reminder_task::check(node_call& call, std::vector<chat_reminder> all) {
  std::vector<unread_chat> res;
  for (auto& x : all) {
    const check_terms terms{services_.feeds.now_ms(),
                            services_.feeds.config->push.members_max,
                            services_.replies.get()};
    const auto read = x.request_id().empty() ? check_with_report : check_chat;
    if (auto found = co_await read(call, std::move(x), terms))
      res.push_back(*std::move(found));
  }
  co_return res;
}

waiting<result<user_reminders>>
reminder_task::plan(std::vector<chat_reminder> chats) {
  auto call = services_.call();
  const auto all = co_await check(call, std::move(chats));
  const change_fun how = [&all](user_reminders& x) { x.plan(all); };
  auto res = co_await change(how);
  if (res)
    for (const auto& x : all)
      services_.note_skipped(uid_, x.skipped, erasures_before_);
  co_return res;
}

waiting<void> reminder_task::attempt(std::vector<chat_reminder> chats) {
  const auto since_ms = chats.front().request_ms();
  const auto count = chats.size();
  reminder x{chats.front().request_id(), uid_};
  auto call = services_.call();
  x.chats = co_await check(call, std::move(chats));
  if (x.chats.size() < count)
    co_return co_await retry_later(since_ms);
  std::erase_if(x.chats, [](const auto& one) { return one.messages.empty(); });
  if (x.chats.empty())
    co_return co_await finish(x);
  if (!co_await add_names(call, x))
    co_return co_await retry_later(since_ms);
  if (!co_await send(x))
    co_return co_await retry_later(since_ms);
  if (!res_.response)
    co_return co_await finish(x);
  const auto is_taken = res_.response->taken();
  res_.caused_by = co_await suspects_of(services_.call(), x);
  auto& stats = *services_.feeds.stats;
  if (is_taken) {
    stats.add(counter::webhook_unread_sent);
    record(x, history_kind::reminder_sent, "sent");
  } else if (services_.feeds.now_ms() - since_ms >= request_life_ms) {
    stats.add(counter::webhook_unread_dropped, x.chats.size());
    res_.dropped_chats = x.chats.size();
    res_.waits_since_ms = since_ms;
    record(x, history_kind::reminder_failed, "dropped");
  } else {
    record(x, history_kind::reminder_failed, "retried");
    co_return co_await retry_later(since_ms);
  }
  for (const auto& one : x.chats)
    services_.note_skipped(uid_, one.skipped, erasures_before_);
  co_await finish(x);
}

/// Sets the response, unless all messages are gone.
waiting<result<void>> reminder_task::send(reminder& x) {
  for (const auto full_bytes : std::array<std::size_t, 2>{full_body_bytes, 0}) {
    res_.response.reset();
    if (const auto done = co_await apply_last_changes(services_.call(), x);
        !done || x.chats.empty())
      co_return done;
    auto got = co_await post(body_of(x, full_bytes));
    if (!res_.response.emplace(std::move(got)).too_large())
      break;
  }
  co_return result<void>{};
}

/// The HTTP client responds within `webhook.timeout`.
waiting<webhooks::response> reminder_task::post(std::string body) {
  const auto replies = services_.feeds.call().expect<webhooks::response>();
  const auto ticket = window_.begin(services_.feeds.steady_ms());
  services_.feeds.post(webhooks::hook::unread, std::move(body),
                       replies.receiver());
  auto got = co_await replies.one();
  auto res = got ? *std::move(got) : webhooks::response{};
  window_.end(ticket, res, services_.feeds.steady_ms(),
              whole_ms(services_.feeds.config->webhook.timeout));
  co_return res;
}

waiting<void> reminder_task::retry_later(std::int64_t since_ms) {
  const auto now_ms = services_.feeds.now_ms();
  const auto at_ms = now_ms + retry_pause_ms(now_ms - since_ms);
  res_.waits_since_ms = since_ms;
  const change_fun wait = [at_ms](user_reminders& x) { x.postpone(at_ms); };
  res_.store_failed = !co_await change(wait);
}

/// While the store fails, for example with a full disk, the task must not end.
/// The next one would repeat the request.
waiting<void> reminder_task::finish(const reminder& x) {
  const change_fun how = [&x](user_reminders& to) { to.finish(x.id, x.chats); };
  auto call = services_.call();
  const auto group = call.group_of(data_owner::user(uid_));
  while (!co_await change(how) && services_.feeds.leads(group))
    co_await call.pause(std::chrono::milliseconds{500});
}

void reminder_task::record(const reminder& x, history_kind kind,
                           std::string_view cause) const {
  const auto got = res_.response.value_or(webhooks::response{});
  const auto reason = got.taken() ? "" : got.summary();
  history_event event;
  event.kind = kind;
  event.cause = cause;
  event.code = static_cast<std::uint16_t>(got.status);
  event.label = reason;
  event.erasures_before = erasures_before_;
  for (const auto& one : x.chats)
    services_.record(uid_, one.channel,
                     {one.messages.front().note.seq,
                      one.messages.back().note.seq, one.messages.back().id},
                     event);
}

} // namespace

waiting<task_outcome> remind_user(const reminder_services& services,
                                  request_window& window, std::string uid) {
  reminder_task task{services, window, std::move(uid)};
  co_return co_await task.run();
}

} // namespace jindou::actors::reminders
