#include "actors/http/api/node_calls.hpp"

#include "actors/http/api/answer_slots.hpp"
#include "actors/http/api/call_barriers.hpp"
#include "messages/actors.hpp"

#include <algorithm>
#include <memory>

namespace jindou::actors::http {

namespace {

using applied_list = std::vector<command::applied>;

/// Channels, and members of a list, that are looked up at once: all that is to
/// be applied waits for it, some 2 ms.
constexpr std::size_t looked_up_max = 256;
constexpr std::size_t members_max = 1'000;

/// What the names of one command add to the time of a request. They take a few
/// milliseconds; where nothing goes on any more, the channel says so.
constexpr std::chrono::milliseconds time_per_command{250};

/// Asks whoever applies, by one of the `node_functions`.
template <class Question>
auto fetch(http_call& call,
           const std::function<void(std::shared_ptr<Question>)>& by,
           Question question) {
  auto ask = [to = &by](const http_call& from, Question x) {
    auto slots = expect_answer(from, x.answer);
    (*to)(std::make_shared<Question>(std::move(x)));
    return only_answer(std::move(slots));
  };
  return query_store(call, std::move(question), ask);
}

/// Passes a failed delivery on as the answer; a good one answers otherwise.
template <class T>
auto failure_to(const slots_ptr<T>& slots) {
  return [to = answer_to(slots)](auto&, errc e) {
    if (e != errc::none)
      to(e);
  };
}

/// Puts an event into the queue of its channel.
template <class Event>
auto ask_channel(const http_call& call, Event event) {
  auto slots = expect_answer(call, event.answer);
  call.options.node.deliver_channel(std::make_shared<channel_delivery>(
    channel_batch{std::move(event)}, 1, failure_to(slots)));
  return only_answer(std::move(slots));
}

/// Puts an event into the queue of a user.
template <class Event>
auto ask_user(const http_call& call, std::string uid, Event event) {
  auto slots = expect_answer(call, event.answer);
  user_batch batch;
  batch.uid = std::move(uid);
  batch.events.emplace_back(std::move(event));
  call.options.node.deliver_user(
    std::make_shared<user_delivery>(std::move(batch), 1, failure_to(slots)));
  return only_answer(std::move(slots));
}

void start_submit(const http_call& call, submit_batch batch,
                  const slots_ptr<submit_outcome>& slots, std::size_t i) {
  call.options.traces->read_over_http(batch);
  auto answered = [to = answer_to(slots, i),
                   traces = call.options.traces](channel_batch& x, errc e) {
    auto batch_back = std::get_if<submit_batch>(&x);
    if (batch_back)
      traces->answered_over_http(*batch_back, e);
    if (e == errc::none && batch_back && !batch_back->items.empty()) {
      const auto& item = batch_back->items.front();
      to(submit_outcome{item.verdict, item.message_id});
    } else {
      to(e == errc::none ? errc::lost : e);
    }
  };
  call.options.node.deliver_channel(std::make_shared<channel_delivery>(
    channel_batch{std::move(batch)}, 1, std::move(answered)));
}

} // namespace

bool is_down(errc e) {
  return e == errc::corrupt || e == errc::unavailable || e == errc::not_leader;
}

waiting<result<channel_view>> fetch_view(http_call& call, channel_key channel) {
  return fetch(
    call, call.options.node.fetch_channel,
    {.channel = std::move(channel), .answer = {}, .with_lists = false});
}

waiting<result<void>> carry_out(http_call& call, channel_order order) {
  if (order.commands.empty())
    co_return result<void>{};
  note_change(call, hash_of_key(order.channel));
  // The channel actor reads the last sequence number for new subscribers.
  auto ask = [](http_call& from, channel_order x) {
    from.deadline += time_per_command * x.commands.size();
    return ask_channel(from, std::move(x));
  };
  auto done = co_await query_store(call, std::move(order), ask);
  co_return first_error(done);
}

waiting<std::vector<submit_outcome>> submit_all(http_call& call,
                                                std::vector<submit_batch> all) {
  auto slots = make_slots<submit_outcome>(call, all.size());
  for (std::size_t i = 0; i < all.size(); ++i)
    start_submit(call, std::move(all[i]), slots, i);
  co_await slots->wait();
  std::vector<submit_outcome> out(all.size());
  for (std::size_t i = 0; i < out.size(); ++i) {
    auto x = slots->take(i);
    out[i] = x ? *x : submit_outcome{x.error()};
  }
  co_return out;
}

waiting<void> announce_event(http_call& call, channel_key channel,
                             std::string from_uid) {
  if (!in_cluster(call))
    co_return;
  submit_batch batch;
  batch.channel = std::move(channel);
  batch.from_uid = std::move(from_uid);
  auto slots = make_slots<void>(call);
  // A failure affects only the order of pushes, so the event is still proposed.
  auto answered = [to = answer_to(slots)](channel_batch&, errc) { to({}); };
  call.options.node.deliver_channel(std::make_shared<channel_delivery>(
    channel_batch{std::move(batch)}, 1, std::move(answered)));
  co_await slots->wait();
}

waiting<result<history>> read_history(http_call& call, history_range range) {
  return query_store(call, history_request{std::move(range), {}},
                     ask_channel<history_request>);
}

waiting<result<user_view>> read_user(http_call& call, std::string uid,
                                     std::uint8_t device_flag) {
  return fetch(call, call.options.node.fetch_user,
               {std::move(uid), device_flag, {}});
}

waiting<result<void>> write_token(http_call& call, std::string uid,
                                  set_token event) {
  note_change(call, hash_of_user(uid));
  return ask_user(call, std::move(uid), std::move(event));
}

waiting<result<void>> end_sessions_of(http_call& call, std::string uid,
                                      end_sessions event) {
  return ask_user(call, std::move(uid), std::move(event));
}

waiting<result<std::vector<channel_end>>>
read_ends(http_call& call, std::span<const conversation_view> of) {
  std::vector<channel_end> out;
  while (out.size() < of.size()) {
    auto left = of.subspan(out.size());
    fetch_ends question;
    for (const auto& x : left.first(std::min(looked_up_max, left.size())))
      question.channels.push_back(x.channel);
    auto found
      = co_await fetch(call, call.options.node.fetch_ends, std::move(question));
    if (!found)
      co_return found.error();
    out.insert(out.end(), found->begin(), found->end());
  }
  co_return out;
}

waiting<result<std::vector<list_member>>>
read_members(http_call& call, channel_key channel, command::list list) {
  std::vector<list_member> out;
  fetch_members question{std::move(channel), list, {}, members_max, {}};
  for (;; question.after = out.back().uid) {
    auto found
      = co_await fetch(call, call.options.node.fetch_members, question);
    if (!found)
      co_return found.error();
    std::ranges::move(*found, std::back_inserter(out));
    if (found->size() != members_max)
      co_return out;
  }
}

waiting<result<std::vector<list_member>>> read_subscribers(http_call& call,
                                                           channel_key channel,
                                                           std::string after,
                                                           std::size_t limit) {
  return fetch(call, call.options.node.fetch_members,
               {std::move(channel),
                command::list::subscriber,
                std::move(after),
                limit,
                {}});
}

waiting<std::vector<result<history>>>
read_applied_all(http_call& call, const std::vector<history_range>& ranges) {
  if (in_cluster(call)) {
    key_hashes keys;
    keys.reserve(ranges.size());
    for (const auto& x : ranges)
      keys.push_back(hash_of_key(x.channel));
    if (auto here = co_await catch_up(call, std::move(keys)); !here)
      co_return std::vector<result<history>>(ranges.size(), here.error());
  }
  auto slots = make_slots<history>(call, ranges.size());
  for (std::size_t i = 0; i < ranges.size(); ++i)
    call.options.node.fetch_history(std::make_shared<history_request>(
      history_request{ranges[i], make_reply<history>(answer_to(slots, i))}));
  co_await slots->wait();
  std::vector<result<history>> out;
  out.reserve(ranges.size());
  for (std::size_t i = 0; i < ranges.size(); ++i)
    out.push_back(slots->take(i));
  co_return out;
}

waiting<result<history>> read_applied(http_call& call, history_range range) {
  return fetch(call, call.options.node.fetch_history, {std::move(range), {}});
}

waiting<result<history>>
read_what_fits(http_call& call, history_range& range,
               waiting<result<history>> (*read)(http_call&, history_range)) {
  auto found = co_await read(call, range);
  while (!found && found.error() == errc::too_large && range.limit > 1) {
    range.limit /= 2;
    found = co_await read(call, range);
  }
  co_return found;
}

waiting<result<std::vector<conversation_view>>>
read_conversations(http_call& call, std::string uid, std::uint8_t kind,
                   channel_key after, std::size_t limit) {
  catch_up_ahead(call); // The caller reads the channels next.
  return fetch(call, call.options.node.fetch_conversations,
               {std::move(uid), kind, std::move(after), limit, {}});
}

waiting<result<void>> propose_for(http_call& call, const std::string& uid,
                                  std::vector<command::any> commands) {
  auto slots = make_slots<applied_list>(call);
  call.options.node.propose_for_user(
    uid, std::move(commands), make_reply<applied_list>(answer_to(slots)));
  co_await slots->wait();
  co_return first_error(slots->take(0));
}

waiting<result<void>> note_read(http_call& call, const std::string& uid,
                                const std::vector<read_mark>& marks) {
  std::span<const read_mark> left{marks};
  result<void> outcome;
  while (!left.empty() && outcome) {
    auto part
      = left.first(std::min(limits::proposal_batch_entries_max, left.size()));
    left = left.subspan(part.size());
    std::vector<command::any> commands;
    for (const auto& x : part)
      commands.emplace_back(
        command::conversation_read{uid, x.channel, 1, x.seq});
    outcome = co_await propose_for(call, uid, std::move(commands));
  }
  co_return outcome;
}

waiting<result<void>> put_control(http_call& call, command::any x) {
  reply_ptr<std::vector<command::applied>> answer;
  auto slots = expect_answer(call, answer);
  call.options.node.propose_control(std::move(x), std::move(answer));
  co_await slots->wait();
  if (auto done = first_error(slots->take(0)); !done)
    co_return done;
  co_return co_await pass_control_barrier(call, true);
}

} // namespace jindou::actors::http
