// SUB and UNSUB: the user counts, the channel decides.

#include "actors/pools/user/user.hpp"
#include "actors/sessions/frame_encoder.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/guests.hpp"

#include <caf/send.hpp>

#include <algorithm>

namespace jindou::actors {

namespace {

errc verdict_on_shape(const wire::sub_frame& f) {
  if (f.action > wire::sub_action::unsubscribe)
    return errc::unsupported;
  if (f.channel_id.empty())
    return errc::not_subscribed;
  if (f.channel_id.size() > limits::name_bytes_max)
    return errc::too_large;
  return is_nameable(f.channel_type, f.channel_id) ? errc::none
                                                   : errc::bad_name;
}

/// False for a guest whose token does not name the channel.
bool is_named_for_guest(const session& x, const channel_key& channel) {
  const auto who = x.identity();
  return !who || !is_guest(who->uid)
         || (channel.type == channel_type::group
             && std::ranges::count(who->guest_of, channel.id) != 0);
}

/// Only data channels and public groups keep sessions. Of other channels, a
/// client learns whether it gets their messages anyway. So a group has to say
/// itself whether the limit matters.
errc note_subscription(subscriptions& all, subscription& x, std::size_t most) {
  if (x.channel.type == channel_type::data)
    return all.hand_on(x, most);
  if (x.channel.type == channel_type::group)
    x.has_room = all.hand_on(x, most) == errc::none;
  return errc::none;
}

struct sub_answer {
  errc verdict = errc::none;
  std::uint32_t wait_ms = 0;
};

/// Writes the one SUBACK of a SUB that was taken up at `began_ns`. Any thread.
void answer_sub(const user_services& services, const user_delivery& from,
                const sub_request& x, std::int64_t began_ns,
                sub_answer answer) {
  const auto [verdict, wait_ms] = answer;
  auto& f = x.frame;
  auto& to = from.content.from;
  auto& kind
    = f.action == wire::sub_action::subscribe ? services.sub : services.unsub;
  kind.ended(from.arrived_ns(), began_ns, 1, is_fault(verdict) ? 1 : 0);
  auto who = to->identity();
  if (!who)
    return;
  services.stats->add(counter::frames_out);
  auto request = who->json_rpc ? to->take_request(x.number) : std::string{};
  auto ack = answer_to(f, wire::reason_of(verdict));
  ack.retry_after_ms = wait_ms;
  to->send(encoded_frame(*who, to->transport().websocket, ack, request), to);
  to->answered(1);
}

} // namespace

void user_state::subscribe(const user_delivery_ptr& from,
                           const sub_request& x) {
  auto began = steady_ns();
  auto& session = from->content.from;
  auto& f = x.frame;
  subscription what;
  what.channel
    = {f.channel_type, stored_channel_id(uid_, f.channel_id, f.channel_type)};
  what.uid = uid_;
  what.session = session->id();
  what.connection = session;
  what.wanted = f.action == wire::sub_action::subscribe;
  auto verdict = verdict_on_shape(f);
  // A SUB costs the node as much as a SEND: it may make a channel. So may an
  // UNSUB, unless it ends a subscription.
  const auto counts = what.wanted || f.channel_type != channel_type::data;
  if (verdict == errc::none && counts && admitted(ip_of(*session), 1) == 0)
    verdict = errc::rate_limited;
  if (verdict == errc::none && !is_named_for_guest(*session, what.channel))
    verdict = errc::not_subscribed;
  if (verdict == errc::none)
    verdict = note_subscription(subscriptions_, what,
                                services_->config->gateway.subscriptions_max);
  if (verdict != errc::none)
    return answer_sub(*services_, *from, x, began, {verdict});
  // The channel itself writes the SUBACK, so that it stands in front of the
  // first RECV. The batch of the socket is held until then: for the texts of
  // the SUB, and so that its place stays taken.
  auto answer = [me = user_actor{self_}, from, began, request = &x,
                 services = services_](channel_batch& content, errc outcome) {
    auto& done = std::get<subscription>(content);
    auto decided = outcome == errc::none;
    answer_sub(*services, *from, *request, began,
               {decided ? done.verdict : outcome, done.wait_ms});
    caf::anon_send(me, subscribed{done, decided});
  };
  services_->submit(std::make_shared<channel_delivery>(
    channel_batch{std::move(what)}, 1, std::move(answer)));
}

void user_state::on_subscribed(const subscribed& x) {
  if (x.what.has_room)
    subscriptions_.settle(x);
  work();
}

/// Takes no place in the queues of the channels: it cannot be refused.
void user_state::unsubscribe_all(const session_ptr& who) {
  for (auto& channel : subscriptions_.take(who->id())) {
    subscription x{std::move(channel), uid_, who->id(), false};
    services_->submit(std::make_shared<channel_delivery>(
      channel_batch{std::move(x)}, 0, nullptr));
  }
}

} // namespace jindou::actors
