#include "actors/pools/user/logins/device_sessions.hpp"

#include "actors/pools/pusher/recv_writer.hpp"
#include "actors/pools/user/user_options.hpp"
#include "actors/sessions/presence/kick_rules.hpp"
#include "actors/sessions/rules/device_policy.hpp"
#include "messages/basics/hash.hpp"
#include "messages/catalog/look_up.hpp"
#include "messages/chat/history/sent_id.hpp"
#include "messages/metrics/counter.hpp"

#include <algorithm>
#include <functional>
#include <utility>

namespace jindou::actors {

namespace {

/// Limits the history reads that one round of retries causes for one session.
constexpr std::size_t revised_retries_max = 32;

using retry_verdicts = std::vector<retry_verdict>;

/// Sends RECVs to one session again.
struct recv_resender {
  session_ptr to;
  metrics_ptr stats;
  traces_ptr trace;
  std::function<void(look_up_ptr)> ask;

  void send(const unacked_recv& x, shared_bytes frame) const {
    stats->add(counter::recvs_resent);
    trace->resent(to->id(), x.id, x.attempts);
    to->send(std::move(frame), to, {.recvs = true});
  }

  /// Sends `message`, which is the current state of `x`.
  void send_latest(const unacked_recv& x, const stored_message& message) const {
    auto who = to->identity();
    if (!who)
      return;
    auto content = std::make_shared<push_content>();
    content->channel = {x.channel_type, std::string{x.channel_id}};
    content->channel_id = sent_id_of(content->channel, message.body);
    content->items.push_back({message, 0, std::string{message.body.stream_no}});
    recv_writer writer;
    writer.begin(std::move(content));
    send(x, writer.write(who->uid, *to, *who).bytes);
  }

  /// Checks the membership again, because `message` may have an edit from after
  /// a removal.
  void send_if_member(const unacked_recv& x,
                      const fetch_retries::message& asked,
                      const stored_message& message) const {
    auto then = [*this, x, message](const result<retry_verdicts>& found) {
      if (found && found->front() != retry_verdict::skip)
        send_latest(x, message);
    };
    ask(std::make_shared<look_up>(
      fetch_retries{{asked}, make_reply<retry_verdicts>(std::move(then))}));
  }

  history_request query_for(const unacked_recv& x,
                            const fetch_retries::message& asked) const {
    return {
      {asked.channel, x.seq, x.seq, 1},
      make_reply<history>([*this, x, asked](const result<history>& found) {
        if (found && !found->messages.empty()
            && found->messages[0].body.message_id == x.id)
          send_if_member(x, asked, found->messages[0]);
      })};
  }
};

/// Sends the RECVs of `due` again whose messages are still readable. It sends
/// them from the applier's thread, so that no purge can come between the check
/// and the retry. The other messages may be edited, so it reads them.
void resend_readable(const user_services& services, const session_ptr& to,
                     std::vector<unacked_recv> due) {
  // Without a read lease, this node may have missed a purge or a removal.
  std::erase_if(due, [&slots = *services.slots](const unacked_recv& x) {
    return !slots.cache_validity->has_read_lease(
      slots.group_of_hash(hash_of_channel(x.channel_type, x.channel_id)));
  });
  const auto who = due.empty() ? nullptr : to->identity();
  if (!who)
    return;
  fetch_retries query;
  query.messages.reserve(due.size());
  for (const auto& x : due) {
    const channel_key channel{x.channel_type, std::string{x.channel_id}};
    query.messages.push_back({channel, x.seq, who->uid});
  }
  query.answer = make_reply<retry_verdicts>(
    [by = recv_resender{to, services.stats, services.traces, services.look_up},
     due = std::move(due), asked = query.messages,
     read = services.read_history](const result<retry_verdicts>& found) {
      std::size_t reads = 0;
      for (std::size_t i = 0; found && i < due.size(); ++i)
        if ((*found)[i] == retry_verdict::as_sent)
          by.send(due[i], due[i].frame);
        else if ((*found)[i] == retry_verdict::changed
                 && reads++ < revised_retries_max)
          read(by.query_for(due[i], asked[i]));
    });
  services.look_up(std::make_shared<look_up>(look_up{std::move(query)}));
}

} // namespace

std::size_t device_sessions::count_beside(const session_identity& fresh) const {
  return static_cast<std::size_t>(
    std::ranges::count_if(all_, [&fresh](const session_ptr& old) {
      const auto who = old->identity();
      return who && device_policy::of(fresh, *who) == device_policy::fate::keep;
    }));
}

void device_sessions::make_way_for(const session_identity& fresh) {
  for (auto& old : all_) {
    auto who = old->identity();
    if (!who)
      continue;
    auto fate = device_policy::of(fresh, *who);
    if (fate != device_policy::fate::keep)
      kick_for_login(fresh.uid, old->id(), fate).apply_to(*old);
  }
}

void device_sessions::end(const kick_request& which) {
  for (auto& one : all_)
    which.apply_to(*one);
}

void device_sessions::push_again(const user_services& services) {
  auto now = services.steady_ms();
  const auto& retry = services.config->message_retry;
  for (auto& to : all_)
    resend_readable(
      services, to,
      to->take_due(now - whole_ms(retry.interval), now, retry.max_count));
}

} // namespace jindou::actors
