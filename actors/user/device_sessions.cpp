#include "actors/user/device_sessions.hpp"

#include "actors/presence/kick_rules.hpp"
#include "actors/push/recv_writer.hpp"
#include "actors/user/device_policy.hpp"
#include "actors/user/user_options.hpp"
#include "messages/basics/hash.hpp"
#include "messages/log/look_up.hpp"
#include "messages/log/sent_id.hpp"
#include "messages/metrics/counter.hpp"

#include <utility>

namespace jindou::actors {

namespace {

/// Limits the history reads that one round of retries causes for one session.
constexpr std::size_t revised_retries_max = 32;

/// Sends RECVs to one session again.
struct recv_resender {
  session_ptr to;
  metrics_ptr stats;
  traces_ptr trace;

  void send(const unacked_recv& x, shared_bytes frame) const {
    stats->add(counter::recvs_resent);
    trace->resent(to->id(), x.id, x.attempts);
    to->send(std::move(frame), to, {.recvs = true});
  }

  /// Sends the current state of `x`, if the history still has that message.
  void send_latest(const unacked_recv& x, const result<history>& found) const {
    auto who = to->identity();
    if (!who || !found || found->messages.empty()
        || found->messages[0].body.message_id != x.id)
      return;
    const auto& message = found->messages[0];
    auto content = std::make_shared<push_content>();
    content->channel = {x.channel_type, std::string{x.channel_id}};
    content->channel_id = sent_id_of(content->channel, message.body);
    content->items.push_back({message, 0, std::string{message.body.stream_no}});
    recv_writer writer;
    writer.begin(std::move(content));
    send(x, writer.write(who->uid, *to, *who).bytes);
  }

  history_request query_for(const unacked_recv& x) const {
    return {{{x.channel_type, std::string{x.channel_id}}, x.seq, x.seq, 1},
            make_reply<history>([*this, x](const result<history>& found) {
              send_latest(x, found);
            })};
  }
};

/// Sends the RECVs of `due` again whose messages are still readable. It sends
/// them from the applier's thread, so that no purge can come between the check
/// and the retry. The other messages may be edited, so it reads them.
void resend_readable(const user_services& services, const session_ptr& to,
                     std::vector<unacked_recv> due) {
  // Without a read lease, this node may have missed a purge.
  std::erase_if(due, [&slots = *services.slots](const unacked_recv& x) {
    return !slots.cache_validity->has_read_lease(
      slots.group_of_hash(hash_of_channel(x.channel_type, x.channel_id)));
  });
  if (due.empty())
    return;
  fetch_readable query;
  query.messages.reserve(due.size());
  for (const auto& x : due)
    query.messages.push_back(
      {{x.channel_type, std::string{x.channel_id}}, x.seq});
  query.answer = make_reply<std::vector<bool>>(
    [by = recv_resender{to, services.stats, services.traces},
     due = std::move(due),
     read = services.read_history](const result<std::vector<bool>>& readable) {
      std::size_t reads = 0;
      for (std::size_t i = 0; readable && i < due.size(); ++i)
        if ((*readable)[i])
          by.send(due[i], due[i].frame);
        else if (reads++ < revised_retries_max)
          read(by.query_for(due[i]));
    });
  services.look_up(std::make_shared<look_up>(look_up{std::move(query)}));
}

} // namespace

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
