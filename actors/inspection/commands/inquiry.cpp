#include "actors/inspection/commands/inquiry.hpp"

#include "actors/basics/recording/hold.hpp"
#include "actors/chat/history/message_search.hpp"
#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/stored/receiver_reads.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "actors/inspection/trace_queries/webhook_story.hpp"
#include "actors/inspection/trace_queries/why_table.hpp"
#include "actors/node_api/reads.hpp"
#include "actors/pools/channel/channel_options.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/basics/hash.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/system/numbers.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <optional>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// The other answers must not wait for a webhook service that is stuck.
constexpr std::chrono::milliseconds webhook_wait_max{500};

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

/// Reads the steady clock and the cluster time, which stored messages have.
clock_pair read_cluster_clock(const node_parts& of) {
  auto res = clock_pair::read();
  if (const auto cluster = of.raft ? of.raft() : nullptr)
    for (const auto& x : cluster->members)
      if (x.listed.node() == of.node)
        res.wall_ms -= x.clock_offset_ms;
  return res;
}

/// The state of one `why` command.
class inquiry {
public:
  /// `channel` is the first argument after parsing.
  inquiry(shell_call& call, channel_key channel);

  waiting<table> run();

private:
  waiting<void> find_message();
  waiting<void> find_by_seq(message_seq seq);
  waiting<void> find_stored(message_id id, std::string number);
  waiting<void> find_result_of_way();
  waiting<void> check_search();
  void keep(const stored_message& x);
  void find_way();
  void find_receipt();
  std::int64_t steady_us_of(std::uint64_t cluster_ms) const;
  std::vector<connection_id> open_connections() const;
  void explain(table& to) const;
  waiting<void> explain_webhook(table& to) const;
  std::pair<std::string, std::string> where_it_waits(cause why) const;

  shell_call& call_;
  const node_parts& of_;
  const channel_key channel_;
  const std::string message_;
  const std::string uid_;
  const clock_pair now_;
  /// The command's message argument as a number, which may be a sequence number
  /// or a message id. It is 0 if the argument is not a number.
  const std::uint64_t number_;
  /// The cluster time at which a noPersist message was accepted, or 0.
  std::int64_t accepted_ms_;
  std::uint64_t deleted_ms_ = 0;
  why_facts facts_;
};

inquiry::inquiry(shell_call& call, channel_key channel)
    : call_(call),
      of_(call.of),
      channel_(std::move(channel)),
      message_(call.asked.arguments.at(1)),
      uid_(read_uid(call.asked.arguments.at(2))),
      now_(read_cluster_clock(of_)),
      number_(parse_number<std::uint64_t>(message_).value_or(0)),
      accepted_ms_(call.asked.relayed ? call.asked.number("accepted", 0) : 0) {
  facts_.command_channel = is_command_channel(channel_.id);
  facts_.now_us = now_.steady_us;
  facts_.retry_interval
    = std::chrono::milliseconds{whole_ms(of_.config->message_retry.interval)};
  facts_.retry_max = of_.config->message_retry.max_count;
}

waiting<table> inquiry::run() {
  if (accepted_ms_ != 0)
    find_way();
  else
    co_await find_message();
  facts_.no_persist = accepted_ms_ != 0;
  if (facts_.no_persist || (facts_.kept && facts_.kept->id != 0)) {
    // The traces are read last, so that they have every change in the store.
    facts_.user = co_await read_receiver(call_, channel_, uid_);
    facts_.stale = facts_.stale || !facts_.user;
    find_receipt();
  } else if (!facts_.kept && !facts_.way) {
    co_await check_search();
  }
  facts_.stale = facts_.stale || call_.stale();
  auto res = why_table(facts_, uid_, channel_, now_);
  explain(res);
  co_await explain_webhook(res);
  co_return res;
}

// -- finding the message ------------------------------------------------------

/// A number is first taken as a sequence number. The traces come before the
/// other searches, because they also know the messages that are not stored.
waiting<void> inquiry::find_message() {
  co_await find_by_seq(number_);
  find_way();
  if (facts_.kept)
    co_return;
  if (facts_.way)
    co_return co_await find_result_of_way();
  co_await find_stored(number_, "");
  co_await find_stored(0, message_);
  if (facts_.kept)
    find_way();
}

waiting<void> inquiry::find_by_seq(message_seq seq) {
  if (seq == 0 || seq > INT64_MAX)
    co_return;
  history_range range{channel_, seq, seq, 1};
  range.with_deleted = true;
  const auto found = co_await read_applied(call_, range);
  if (!found || !found->missing.empty()) {
    facts_.stale = true;
  } else if (!found->messages.empty()) {
    keep(found->messages.front());
  } else if (seq <= found->last_seq) {
    facts_.kept.emplace().seq = seq;
    facts_.gone = cause::no_longer_stored;
  }
}

/// Searches by `id`, or by `number` if that is 0. Does nothing if the message
/// is already found.
waiting<void> inquiry::find_stored(message_id id, std::string number) {
  if (facts_.kept || (id == 0 && number.empty()))
    co_return;
  message_query wanted{channel_};
  wanted.with_deleted = true;
  if (id != 0)
    wanted.ids.push_back(id);
  else
    wanted.client_msg_nos.push_back(std::move(number));
  const auto found = co_await find_messages(call_, wanted);
  facts_.stale = facts_.stale || !found;
  if (!found || found->empty())
    co_return;
  const auto& x = found->front();
  // Another sender can have used the same client message number.
  if (id != 0 || !facts_.way
      || x.body.from_uid.starts_with(facts_.way->from_uid))
    keep(x);
}

/// The store can have a message although its sender got an error: the log has
/// committed it late, or an earlier attempt has succeeded.
waiting<void> inquiry::find_result_of_way() {
  const auto way = *facts_.way;
  if (!way.is_answered())
    co_return;
  if (way.verdict == errc::none && way.no_persist)
    accepted_ms_ = now_.wall_ms_of(way.end_of(stage::apply));
  else if (way.verdict == errc::none)
    co_await find_by_seq(way.seq);
  else if (way.reported_id != 0)
    co_await find_stored(way.id, "");
  else if (way.client_msg_no == message_
           || cause_of(facts_) == cause::outcome_unknown)
    co_await find_stored(0, way.client_msg_no);
  // Of several attempts, the first one that was stored has caused the push.
  if (facts_.kept)
    find_way();
}

/// A rejected, deleted or noPersist message leaves its name only in the traces.
/// So they must be as old as the channel to prove that a name was never used.
waiting<void> inquiry::check_search() {
  if (number_ != 0 && number_ <= UINT32_MAX) {
    facts_.search_complete = true; // The channel has not reached this number.
    co_return;
  }
  const browse query{browse::subject::channel, channel_};
  const auto found = co_await call_.read(query);
  facts_.search_complete
    = found && !found->channels.empty() && of_.traces->is_on()
      && std::max(message_.size(), channel_.id.size()) < traced_name_bytes
      && found->channels[0].messages == found->channels[0].last_seq
      && steady_us_of(found->channels[0].created)
           >= of_.traces->look().exact_since_us;
}

void inquiry::keep(const stored_message& x) {
  facts_.kept = {x.body.message_id,
                 x.seq,
                 std::string{x.body.from_uid},
                 std::string{x.body.client_msg_no},
                 x.time,
                 x.body.flags,
                 record::peek(x.record.span()).index};
  if (x.deleted) {
    facts_.gone = cause::deleted;
    deleted_ms_ = x.updated;
  }
}

/// Searches the traces for the first SEND of a stored message, or else for the
/// newest SEND with the given name.
void inquiry::find_way() {
  const auto& kept = facts_.kept;
  auto& way = facts_.way;
  way.reset();
  if (kept && kept->id == 0)
    return;
  const auto seen = of_.traces->look();
  const message_traces all{seen, channel_};
  for (auto& x : kept ? all.with_id(kept->id) : all.all()) {
    const auto same
      = kept
        || (x.client_msg_no == message_ && message_.size() < traced_name_bytes)
        || (number_ != 0 && (x.id == number_ || x.reported_id == number_));
    // A trace that has lost its later records would seem to wait for ever.
    if (same && x.began_us >= seen.exact_since_us
        && (!way || (x.began_us < way->began_us) == kept.has_value()))
      way = std::move(x);
  }
}

// -- finding the receivers ----------------------------------------------------

std::int64_t inquiry::steady_us_of(std::uint64_t cluster_ms) const {
  const auto ms = static_cast<std::int64_t>(
    std::min(cluster_ms, static_cast<std::uint64_t>(now_.wall_ms)));
  return now_.steady_us - ((now_.wall_ms - ms) * 1'000);
}

void inquiry::find_receipt() {
  const auto& kept = facts_.kept;
  const auto& way = facts_.way;
  receipt_question what;
  what.uid = uid_;
  what.channel_hash
    = hash_of_channel(channel_.type, without_command_suffix(channel_.id));
  what.open = open_connections();
  what.id = way ? way->id : number_;
  what.sent_ms = static_cast<std::uint64_t>(accepted_ms_);
  if (kept) {
    what.id = kept->id;
    what.seq = facts_.command_channel ? 0 : kept->seq;
    what.sent_ms = kept->sent_ms;
  }
  // The trace alone is not enough, because it can be that of a late retry.
  what.sent_us = steady_us_of(what.sent_ms);
  if (way)
    what.sent_us = std::min(what.sent_us, way->end_of(stage::channel_queue));
  facts_.sent_us = what.sent_us;
  auto& at = facts_.at.emplace(of_.traces->look(), what);
  // A single node has a trace of each message that it remembers. Under a long
  // name, no node finds the trace that shows which connection has sent it.
  const auto needs_way = !of_.relay
                         || (kept && kept->from_uid == uid_
                             && channel_.id.size() >= traced_name_bytes);
  const auto imported
    = kept && (kept->flags & command::append_flags::imported) != 0;
  if (!of_.traces->is_on() || imported || (!way && needs_way))
    at.complete = false;
  if (is_for_listed_receivers(channel_) && facts_.user && !facts_.user->fixed)
    facts_.user.reset(); // The receivers were named only in the request.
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

void inquiry::explain(table& to) const {
  if (deleted_ms_ != 0)
    to.facts.push_back({"deleted", std::to_string(deleted_ms_), kind::time});
  if (facts_.no_persist && !facts_.way)
    to.facts.push_back({"message_id", message_});
  if (facts_.no_persist)
    to.facts.push_back({"accepted", std::to_string(accepted_ms_), kind::time});
  if (auto [word, sentence] = where_it_waits(cause_of(facts_)); !word.empty()) {
    to.facts.push_back({"waits_because", word});
    to.notes.push_back(std::move(sentence));
  }
  add_stale_fact(to, facts_.stale);
  const auto traced_us = now_.steady_us - of_.traces->look().exact_since_us;
  to.notes.push_back(
    of_.traces->is_on()
      ? fmt::format("Message traces are available for the last {:.0f} s.",
                    seconds(traced_us * 1'000))
      : "This node keeps no traces. See inspection.trace-bytes-max.");
}

waiting<void> inquiry::explain_webhook(table& to) const {
  const auto& kept = facts_.kept;
  if (!of_.skipped || !kept || kept->id == 0)
    co_return;
  const auto& loop = call_.asked.loop;
  const pending_replies<skipped_report> replies{
    loop, loop->now() + webhook_wait_max, 1};
  of_.skipped({.id = kept->id, .answer = replies.reply(), .channel = channel_});
  if (const auto report = co_await replies.one())
    add_webhook_story(to, *report, kept->seq);
  else
    to.notes.emplace_back("Webhook: Its service has not responded in time.");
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

} // namespace

waiting<table> run_why(shell_call& call) {
  const auto& words = call.asked.arguments;
  auto channel = read_channel_name(words[0], read_uid(words[2]));
  if (!channel)
    co_return ended(outcome::usage, channel.error());
  inquiry x{call, *std::move(channel)};
  co_return co_await x.run();
}

} // namespace jindou::actors::inspection
