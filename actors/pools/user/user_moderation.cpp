#include "actors/pools/user/user_moderation.hpp"

#include "actors/basics/moderation/payload_reading.hpp"
#include "actors/basics/moderation/send_rules.hpp"
#include "actors/basics/rate_limits/declared_rate.hpp"
#include "actors/pools/user/user.hpp"
#include "actors/sessions/rules/device_policy.hpp"
#include "messages/catalog/look_up.hpp"
#include "messages/chat/users/exempt_users.hpp"
#include "messages/metrics/counter.hpp"

#include <caf/send.hpp>

#include <algorithm>
#include <list>
#include <utility>

namespace jindou::actors {

namespace {

void reject_by_rule(const user_services& services, submit_item& item,
                    errc why) {
  item.verdict = why;
  if (why == errc::not_allowed) // Only `may_mention_all` has this error.
    item.cause = rejection_cause::observer;
  if (why == errc::forbidden_word)
    services.stats->add(counter::words_rejected);
  else if (!moderation::rejection_text(why).empty())
    services.stats->add(counter::moderation_rejected);
}

const moderation::payload_facts* known_facts(const submit_item& x) {
  return x.reading && x.reading->facts ? &*x.reading->facts : nullptr;
}

/// Returns true if it has changed a payload.
bool drop_listed_quotes(const user_services& services, sending& x) {
  const auto words = moderation::current(services.words);
  std::list<std::string> cleaned;
  for (auto& item : x.items)
    if (item.verdict == errc::none)
      if (auto text = moderation::without_listed_quotes(
            services.config->moderation, words.get(), item.payload,
            known_facts(item)))
        replace_payload(item, cleaned.emplace_back(*std::move(text)));
  if (!cleaned.empty())
    own_payloads(x);
  return !cleaned.empty();
}

/// Applies the rules that need no stored data, and fills `x.needs_role`.
void judge_sends(const user_services& services, sending& x) {
  const auto& rules = services.config->moderation;
  const auto words = moderation::current(services.words);
  x.needs_role.clear();
  for (std::size_t i = 0; i < x.items.size(); ++i) {
    if (x.items[i].verdict != errc::none)
      continue;
    const auto type = x.frames[i]->channel_type;
    const auto found = moderation::allows_channel_type(rules, type)
                         ? moderation::judge_payload(rules, words.get(), type,
                                                     x.items[i].payload,
                                                     known_facts(x.items[i]))
                         : moderation::payload_verdict{errc::forbidden_channel};
    reject_by_rule(services, x.items[i], found.error);
    x.items[i].word_line = found.word_line;
    if (found.needs_role)
      x.needs_role.push_back(i);
  }
}

} // namespace

void charge_large_sends(const user_services& services, std::string_view uid,
                        token_bucket& sends, std::vector<submit_item>& items) {
  constexpr auto deliveries = declared_rate<rate_limits::user_delivered_bytes>;
  const auto limit = services.send_rate();
  auto is_first = true;
  for (auto& item : items) {
    const auto more = item.payload.size() / rate_limits::payload_bytes_per_send;
    if (item.verdict != errc::none || !limit.limited())
      continue;
    const auto now = services.steady_ms();
    const auto is_paid
      = item.payload.size() < rate_limits::large_payload_bytes
        || services.delivered_bytes->wait_ms(deliveries, uid, now) == 0;
    if (is_paid && more == 0)
      continue;
    if (is_paid && std::exchange(is_first, false)) {
      sends.charge(limit, more, now);
    } else if (!is_paid || !sends.admit(limit, more, now)) {
      item.verdict = errc::rate_limited;
      services.stats->add(counter::sends_rate_limited);
    }
  }
}

step moderation_handler::limit_connections(login& x) {
  const auto& services = *x.self->services_;
  if (is_exempt(*services.config, x.who.uid))
    return step::next();
  // Other nodes do not tell the device id. So a session there counts, unless a
  // master device ends it by its flag.
  const auto stays_elsewhere = [&](const online_device& old) {
    return old.node() != services.node
           && device_policy::of(x.who.level, old.flag == x.who.device_flag,
                                false)
                == device_policy::fate::keep;
  };
  auto count = x.self->sessions_.count_beside(x.who);
  if (services.member)
    count += static_cast<std::size_t>(std::ranges::count_if(
      services.online.devices(x.who.uid), stays_elsewhere));
  return count < services.config->moderation.user_connections_max
           ? step::next()
           : step::stop(errc::too_many_connections);
}

step moderation_handler::limit_logins(login& x) {
  constexpr auto logins_of_user = declared_rate<rate_limits::user_logins>;
  const auto& services = *x.self->services_;
  if (is_exempt(*services.config, x.who.uid))
    return step::next();
  return services.login_rates->take(logins_of_user, x.who.uid, 1,
                                    services.steady_ms())
             == 1
           ? step::next()
           : step::stop(errc::rate_limited);
}

step moderation_handler::check_sends(sending& x) {
  const auto& services = *x.self->services_;
  if (const auto answer = std::exchange(x.role_verdict, nullptr); !answer) {
    if (drop_listed_quotes(services, x))
      user_state::check_limits(x);
    judge_sends(services, x);
  } else {
    const auto why = answer->load();
    // After a failed read, the other messages do not wait for one each.
    do {
      reject_by_rule(services, x.items[x.needs_role.back()], why);
      x.needs_role.pop_back();
    } while (why == errc::unavailable && !x.needs_role.empty());
  }
  if (x.needs_role.empty())
    return step::next();
  ask_for_role(x);
  return step::retry();
}

/// The verdict stays `unavailable` if the read fails or takes too long.
void moderation_handler::ask_for_role(sending& x) {
  auto& self = *x.self;
  const auto& frame = *x.frames[x.needs_role.back()];
  x.role_verdict = std::make_shared<std::atomic<errc>>(errc::unavailable);
  self.fetching_ = true;
  self.asked_ms_ = self.services_->steady_ms();
  self.awaited_ = ++self.last_request_;
  auto resume = [me = user_actor{self.self_}, request = self.awaited_,
                 config = self.services_->config,
                 to = x.role_verdict](const result<member_facts>& facts) {
    if (facts)
      *to = moderation::may_mention_all(config->moderation, *facts);
    caf::anon_send(me, user_fetched{request, 0, errc::none, nullptr});
  };
  self.services_->look_up(std::make_shared<look_up>(
    fetch_member_facts{{frame.channel_type, std::string{frame.channel_id}},
                       self.uid_,
                       make_reply<member_facts>(std::move(resume))}));
}

} // namespace jindou::actors
