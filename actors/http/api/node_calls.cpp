#include "actors/http/api/node_calls.hpp"

#include "actors/http/api/answers.hpp"
#include "actors/http/api/ask.hpp"
#include "messages/actors.hpp"

#include <algorithm>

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

/// Passes a failed delivery on as the answer; a good one answers otherwise.
template <class Batch, class T>
auto failed_to(answer_to<T> to) {
  return [to = std::move(to)](Batch&, errc e) {
    if (e != errc::none)
      to(e);
  };
}

void start_submit(http_call& call, submit_batch batch,
                  answer_to<submit_outcome> to) {
  call.options.traces->read_over_http(batch);
  auto answered = [to = std::move(to),
                   traces = call.options.traces](channel_batch& x, errc e) {
    auto batch_back = std::get_if<submit_batch>(&x);
    if (batch_back)
      traces->answered_over_http(*batch_back, e);
    if (e == errc::none && batch_back && !batch_back->items.empty()) {
      const auto& item = batch_back->items.front();
      to(submit_outcome{item.verdict, item.message_id, item.seq});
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
  co_return co_await ask<channel_view>(call, [&](answer_to<channel_view> to) {
    auto question = std::make_shared<fetch_channel>();
    question->channel = std::move(channel);
    question->answer = make_reply<channel_view>(std::move(to));
    question->with_lists = false;
    call.options.node.fetch_channel(std::move(question));
  });
}

waiting<http_answer> answer_order(http_call& call, channel_order order) {
  call.deadline += time_per_command * order.commands.size();
  auto done
    = co_await ask<applied_list>(call, [&](const answer_to<applied_list>& to) {
        order.answer = make_reply<applied_list>(to);
        call.options.node.deliver_channel(std::make_shared<channel_delivery>(
          channel_batch{std::move(order)}, 1, failed_to<channel_batch>(to)));
      });
  if (!done)
    co_return failure(done.error());
  for (const auto& x : *done)
    if (x.error != errc::none && x.error != errc::not_found)
      co_return failure(x.error);
  co_return ok();
}

waiting<std::vector<submit_outcome>> submit_all(http_call& call,
                                                std::vector<submit_batch> all) {
  auto answers = co_await ask_each<submit_outcome>(
    call, all.size(), [&](std::size_t i, answer_to<submit_outcome> to) {
      start_submit(call, std::move(all[i]), std::move(to));
    });
  std::vector<submit_outcome> out(answers.size());
  for (std::size_t i = 0; i < out.size(); ++i) {
    if (answers[i])
      out[i] = *answers[i];
    else
      out[i].verdict = answers[i].error();
  }
  co_return out;
}

waiting<result<history>> read_history(http_call& call, history_range range) {
  co_return co_await ask<history>(call, [&](const answer_to<history>& to) {
    history_request question;
    question.range = std::move(range);
    question.answer = make_reply<history>(to);
    call.options.node.deliver_channel(std::make_shared<channel_delivery>(
      channel_batch{std::move(question)}, 1, failed_to<channel_batch>(to)));
  });
}

waiting<result<user_view>> read_user(http_call& call, std::string uid,
                                     std::uint8_t device_flag) {
  co_return co_await ask<user_view>(call, [&](answer_to<user_view> to) {
    auto question = std::make_shared<fetch_user>();
    question->uid = std::move(uid);
    question->device_flag = device_flag;
    question->answer = make_reply<user_view>(std::move(to));
    call.options.node.fetch_user(std::move(question));
  });
}

namespace {

/// Puts an event into the queue of a user and waits for its answer.
template <class Event>
waiting<errc> tell_user(http_call& call, std::string uid, Event event) {
  auto answer = co_await ask<void>(call, [&](const answer_to<void>& to) {
    event.answer = make_reply<void>(to);
    user_batch batch;
    batch.uid = std::move(uid);
    batch.events.emplace_back(std::move(event));
    call.options.node.deliver_user(std::make_shared<user_delivery>(
      std::move(batch), 1, failed_to<user_batch>(to)));
  });
  co_return answer ? errc::none : answer.error();
}

} // namespace

waiting<errc> write_token(http_call& call, std::string uid, set_token event) {
  co_return co_await tell_user(call, std::move(uid), std::move(event));
}

waiting<errc> end_sessions_of(http_call& call, std::string uid,
                              end_sessions event) {
  co_return co_await tell_user(call, std::move(uid), std::move(event));
}

waiting<result<std::vector<channel_end>>>
read_ends(http_call& call, std::span<const conversation_view> of) {
  using ends = std::vector<channel_end>;
  ends out;
  while (out.size() < of.size()) {
    auto part = of.subspan(out.size());
    part = part.first(std::min(looked_up_max, part.size()));
    auto question = std::make_shared<fetch_ends>();
    for (const auto& x : part)
      question->channels.push_back(x.channel);
    auto found = co_await ask<ends>(call, [&](answer_to<ends> to) {
      question->answer = make_reply<ends>(std::move(to));
      call.options.node.fetch_ends(std::move(question));
    });
    if (!found)
      co_return found.error();
    out.insert(out.end(), found->begin(), found->end());
  }
  co_return out;
}

waiting<result<std::vector<list_member>>>
read_members(http_call& call, const channel_key& channel, command::list list) {
  using page = std::vector<list_member>;
  page out;
  for (auto more = true; more;) {
    auto found = co_await ask<page>(call, [&](answer_to<page> to) {
      auto question = std::make_shared<fetch_members>();
      question->channel = channel;
      question->list = list;
      question->after = out.empty() ? std::string{} : out.back().uid;
      question->limit = members_max;
      question->answer = make_reply<page>(std::move(to));
      call.options.node.fetch_members(std::move(question));
    });
    if (!found)
      co_return found.error();
    more = found->size() == members_max;
    std::ranges::move(*found, std::back_inserter(out));
  }
  co_return out;
}

waiting<std::vector<result<history>>>
read_applied_all(http_call& call, const std::vector<history_range>& ranges) {
  co_return co_await ask_each<history>(
    call, ranges.size(), [&](std::size_t i, answer_to<history> to) {
      auto question = std::make_shared<history_request>();
      question->range = ranges[i];
      question->answer = make_reply<history>(std::move(to));
      call.options.node.fetch_history(std::move(question));
    });
}

waiting<result<history>> read_applied(http_call& call, history_range range) {
  std::vector<history_range> one;
  one.push_back(std::move(range));
  auto found = co_await read_applied_all(call, one);
  co_return std::move(found.front());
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
  using page = std::vector<conversation_view>;
  co_return co_await ask<page>(call, [&](answer_to<page> to) {
    auto question = std::make_shared<fetch_conversations>();
    question->uid = std::move(uid);
    question->kind = kind;
    question->after = std::move(after);
    question->limit = limit;
    question->answer = make_reply<page>(std::move(to));
    call.options.node.fetch_conversations(std::move(question));
  });
}

waiting<errc> propose_for(http_call& call, const std::string& uid,
                          std::vector<command::any> commands) {
  auto done = co_await ask<applied_list>(call, [&](answer_to<applied_list> to) {
    call.options.node.propose_for_user(uid, std::move(commands),
                                       make_reply<applied_list>(std::move(to)));
  });
  co_return done ? errc::none : done.error();
}

waiting<errc> note_read(http_call& call, const std::string& uid,
                        const std::vector<read_mark>& marks) {
  std::span<const read_mark> left{marks};
  auto outcome = errc::none;
  while (!left.empty() && outcome == errc::none) {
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

} // namespace jindou::actors::http
