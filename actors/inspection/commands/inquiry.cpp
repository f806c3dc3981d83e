#include "actors/inspection/commands/inquiry.hpp"

#include "actors/channel/channel_options.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/trace_queries/slow.hpp"
#include "actors/inspection/trace_queries/why.hpp"
#include "actors/node_api/message_search.hpp"
#include "actors/recording/hold.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/hash.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <optional>
#include <utility>

namespace jindou::actors::inspection {

namespace {

double seconds(std::int64_t ns) {
  return static_cast<double>(ns) * 1e-9;
}

/// Returns the reason why a message waits for an actor, as a word for scripts
/// and as a sentence for the operator.
/// The actor may be absent from memory, paused with the `hold` command, blocked
/// in a slow handler, or busy with other queued events.
std::pair<std::string, std::string> condition_of(const std::string& name,
                                                 const lease* x) {
  if (x == nullptr)
    return {"absent", name + " is not in memory."};
  auto now = steady_ns();
  if (is_held(*x))
    return {"held",
            fmt::format("{} is held by an operator for another {:.0f} s.", name,
                        seconds(x->held_until_ns - now))};
  auto since = x->running_since_ns.load();
  if (since != 0 && now - since > 100'000'000)
    return {
      "stuck",
      fmt::format("{} is stuck: its handler has been running for {:.1f} s.",
                  name, seconds(now - since))};
  return {"busy",
          fmt::format("{} has {} events in its queue.", name, x->depth())};
}

void explain_rejection(table& to, const message_trace& x, bool store_full) {
  const auto disk_full = store_full && x.verdict == errc::unavailable;
  const auto* by = x.end_of(stage::permission) != 0 ? "channel" : "user";
  to.facts.push_back(
    {"reason", disk_full ? "disk_full" : std::string{to_string(x.verdict)}});
  to.facts.push_back(
    {"rejected_by", x.end_of(stage::channel_queue) != 0 ? "log" : by});
  to.notes.push_back(reason_of(x, store_full));
}

/// The state of one `why` command.
class inquiry {
public:
  /// `channel` is the first argument after parsing.
  inquiry(shell_call& call, channel_key channel);

  waiting<table> run();

private:
  waiting<void> find_message();
  waiting<void> find_stored(const message_query& wanted);
  bool find_way();
  waiting<void> find_receipt();
  std::optional<bool> is_receiver(const channel_view& x) const;
  std::vector<connection_id> open_connections() const;
  void explain(table& to, cause why) const;
  std::pair<std::string, std::string> where_it_waits(cause why) const;
  void add_links(table& to) const;

  shell_call& call_;
  const node_parts& of_;
  const channel_key channel_;
  const std::string message_;
  const std::string uid_;
  const trace_memory::view traces_;
  const clock_pair now_ = clock_pair::read();
  /// The command's message argument as a number, which may be a sequence number
  /// or a message id. It is 0 if the argument is not a number.
  std::uint64_t number_ = 0;
  why_facts facts_;
};

inquiry::inquiry(shell_call& call, channel_key channel)
    : call_(call),
      of_(call.of),
      channel_(std::move(channel)),
      message_(call.asked.arguments.at(1)),
      uid_(read_uid(call.asked.arguments.at(2))),
      traces_(of_.traces->look()),
      number_(decimal_in(message_).value_or(0)) {
  facts_.now_us = now_.steady_us;
  facts_.retry_interval
    = std::chrono::milliseconds{whole_ms(of_.config->message_retry.interval)};
  facts_.retry_max = of_.config->message_retry.max_count;
}

waiting<table> inquiry::run() {
  co_await find_message();
  // A message that still waits or was rejected has no receivers.
  const auto& way = facts_.way;
  if (facts_.kept || (way && way->is_answered() && way->verdict == errc::none))
    co_await find_receipt();
  auto why = cause_of(facts_);
  table res;
  res.facts = {{"answer", std::string{to_string(why)}},
               {"user", uid_},
               {"channel", spell(channel_)}};
  explain(res, why);
  if (facts_.at)
    add_links(res);
  co_return res;
}

// -- finding the message ------------------------------------------------------

/// A number is first taken as a sequence number. The traces come before the
/// other searches, because they also know the messages that are not stored.
waiting<void> inquiry::find_message() {
  message_query by_seq{channel_};
  auto by_id = by_seq;
  auto by_number = by_seq;
  if (number_ != 0) {
    by_seq.seqs.push_back(number_);
    by_id.ids.push_back(number_);
  }
  by_number.client_msg_nos.push_back(message_);
  co_await find_stored(by_seq);
  if (find_way())
    co_return;
  co_await find_stored(by_id);
  co_await find_stored(by_number);
}

/// Does nothing if the message is already found.
waiting<void> inquiry::find_stored(const message_query& wanted) {
  if (facts_.kept)
    co_return;
  const auto found = co_await find_messages(call_, wanted);
  if (!found || found->empty())
    co_return;
  const auto& x = found->front();
  facts_.kept = {x.body.message_id,
                 x.seq,
                 std::string{x.body.from_uid},
                 std::string{x.body.client_msg_no},
                 x.time,
                 (x.body.flags & command::append_flags::sync_once) != 0};
}

/// Searches the traces for the message, and returns true if it is found. If
/// several traces match, the newest one is used.
bool inquiry::find_way() {
  message_traces all{traces_, channel_};
  auto number = std::string_view{message_}.substr(0, traced_name_bytes);
  for (auto& x : facts_.kept ? all.with_id(facts_.kept->id) : all.all()) {
    auto same
      = facts_.kept || x.client_msg_no == number
        || (number_ != 0 && (x.id == number_ || x.reported_id == number_));
    if (same && (!facts_.way || x.began_us > facts_.way->began_us))
      facts_.way = x;
  }
  return facts_.way.has_value();
}

// -- finding the receivers ----------------------------------------------------

waiting<void> inquiry::find_receipt() {
  auto base = without_command_suffix(channel_.id);
  const fetch_channel query{{channel_.type, std::string{base}}, {}};
  if (const auto lists = co_await call_.read_local(query))
    facts_.member = is_receiver(*lists);
  receipt_question what;
  what.uid = uid_;
  what.channel_hash = hash_of_channel(channel_.type, base);
  what.open = open_connections();
  if (facts_.way) {
    what.id = facts_.way->id;
    what.sent_us = facts_.way->began_us;
  } else {
    what.id = facts_.kept->id;
    auto age_ms
      = now_.wall_ms - static_cast<std::int64_t>(facts_.kept->sent_ms);
    what.sent_us = now_.steady_us - age_ms * 1'000;
  }
  facts_.remembered = what.sent_us >= traces_.exact_since_us;
  facts_.at.emplace(traces_, what);
  if (of_.relay)
    facts_.push_expected
      = std::ranges::any_of(facts_.at->links, [&](auto& link) {
          return link.opened_us <= what.sent_us && link.closed_us == 0;
        });
}

std::optional<bool> inquiry::is_receiver(const channel_view& x) const {
  auto base = without_command_suffix(channel_.id);
  if (channel_.type == channel_type::temp)
    // In a temporary channel, each message has its own receivers.
    return std::nullopt;
  if (auto ends = split_channel_id(base);
      ends
      && (channel_.type == channel_type::person
          || channel_.type == channel_type::agent))
    return ends->first == uid_ || ends->second == uid_;
  auto visitor = channel_.type == channel_type::customer_service
                   ? visitor_of(base)
                 : channel_.type == channel_type::visitors ? base
                                                           : std::string_view{};
  return uid_ == visitor
         || std::binary_search(x.subscribers.begin(), x.subscribers.end(),
                               uid_);
}

std::vector<connection_id> inquiry::open_connections() const {
  std::vector<session_ptr> sessions;
  of_.sessions->append_sessions(uid_, sessions);
  std::vector<connection_id> res;
  res.reserve(sessions.size());
  for (auto& x : sessions)
    res.push_back(x->id());
  return res;
}

// -- building the response ----------------------------------------------------

void inquiry::explain(table& to, cause why) const {
  auto fact = [&](const char* name, std::string text, kind is = kind::text) {
    if (!text.empty() && text != "0")
      to.facts.push_back({name, std::move(text), is});
  };
  auto& kept = facts_.kept;
  auto& way = facts_.way;
  auto name = [&](const auto& message) {
    fact("from", message.from_uid);
    fact("seq", std::to_string(message.seq));
    fact("message_id", std::to_string(message.id));
    fact("number", message.client_msg_no);
  };
  if (kept)
    name(*kept);
  else if (way)
    name(*way);
  if (way)
    fact("sent", std::to_string(now_.wall_ms_of(way->began_us)), kind::time);
  else if (kept)
    fact("sent", std::to_string(kept->sent_ms), kind::time);
  if (why == cause::refused)
    explain_rejection(to, *way, of_.store().full);
  if (why == cause::not_kept && of_.relay)
    to.notes.emplace_back(
      "This result covers only the node where the message was sent. A "
      "noPersist message is not traced on the other nodes.");
  if (auto [word, sentence] = where_it_waits(why); !word.empty()) {
    fact("waits_because", word);
    to.notes.push_back(std::move(sentence));
  }
  to.notes.push_back(
    fmt::format("Message traces are available for the last {:.0f} s.",
                seconds((now_.steady_us - traces_.exact_since_us) * 1'000)));
}

std::pair<std::string, std::string> inquiry::where_it_waits(cause why) const {
  auto lease_of = [](auto&& ref) { return ref.lease.get(); };
  if (why == cause::in_user_queue) {
    auto& uid = facts_.way->from_uid;
    return condition_of("user:" + uid, lease_of(of_.users->find(uid)));
  }
  if (why == cause::in_channel_queue)
    return condition_of("channel:" + spell(channel_),
                        lease_of(of_.channels->find(directory_key(channel_))));
  if (why == cause::in_log && of_.store().full)
    return {"disk_full", "The disk of the store is full."};
  if (why == cause::in_log)
    return {"not_committed", "The Raft log has not confirmed the message yet."};
  return {};
}

void inquiry::add_links(table& to) const {
  to.columns = {{"connection"},
                {"answer"},
                {"at", kind::time},
                {"tries", kind::number},
                {"open"}};
  for (auto& x : facts_.at->links) {
    auto why = cause_at(x, facts_);
    if (!why)
      continue;
    auto at_us = std::max({x.pushed_us, x.written_us, x.resent_us});
    if (x.acked_us != 0 || x.closed_us != 0)
      at_us = x.acked_us != 0 ? x.acked_us : x.closed_us;
    to.rows.push_back(
      {std::to_string(x.to), std::string{to_string(*why)},
       at_us == 0 ? std::string{} : std::to_string(now_.wall_ms_of(at_us)),
       x.pushed ? std::to_string(1 + x.resent) : std::string{},
       x.closed_us == 0 ? "yes" : "no"});
  }
}

} // namespace

waiting<table> run_why(shell_call& call) {
  const auto& words = call.asked.arguments;
  auto channel = read_channel_name(words[0], read_uid(words[2]));
  if (!channel)
    co_return ended(outcome::usage, channel.error());
  // Each node explains what it knows itself, so no read waits for a barrier.
  call.tolerate_lag({});
  inquiry x{call, *std::move(channel)};
  co_return co_await x.run();
}

} // namespace jindou::actors::inspection
