// Builds the chains of a user, and has the handlers of the OnSend chain.

#include "actors/basics/moderation/back_end_types.hpp"
#include "actors/basics/moderation/payload_reading.hpp"
#include "actors/basics/moderation/send_rules.hpp"
#include "actors/basics/recording/traces.hpp"
#include "actors/pools/user/logins/user_jwt.hpp"
#include "actors/pools/user/user.hpp"
#include "actors/pools/user/user_marks.hpp"
#include "actors/pools/user/user_moderation.hpp"
#include "actors/pools/user/user_watch.hpp"
#include "actors/sessions/rules/device_policy.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/users/exempt_users.hpp"
#include "messages/limits.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/closed_chat.hpp"
#include "messages/policy/guests.hpp"
#include "messages/policy/policy.hpp"
#include "messages/policy/read_rule.hpp"
#include "messages/wire/json/json_text.hpp"

namespace jindou::actors {

bool user_services::is_visitor(std::string_view uid) const {
  return config->auth.visitors_on
         && device_policy::is_visitor(uid, config->auth.visitors_suffix);
}

void user_services::report(const session& x, bool is_online) const {
  const auto who = on_online ? x.identity() : nullptr;
  if (!who || is_guest(who->uid))
    return;
  const auto end = is_online ? session_end{} : x.ending();
  on_online({who->uid, online_device_of(x), is_online, x.silent_s(),
             who->device_id, is_online ? nullptr : &end});
}

void user_services::build_send_chain() {
  auto chain = std::make_shared<handler_chain<sending>>(
    handler_chain<sending>{event_type::on_send, *stats,
                           config->scheduler.handler_time}
      .add("permission", &user_state::check_send_ban));
  if (marks)
    chain->add("marks", &mark_handler::run);
  chain->add("rates", &user_state::check_rates)
    .add("decrypt", &user_state::decrypt)
    .add("limits", &user_state::check_limits);
  if (watch)
    chain->add("presence", &watch_handler::run);
  if (moderation::restricts_sends(config->moderation))
    chain->add("moderation", &moderation_handler::check_sends);
  if (veto)
    chain->add("webhook", &user_state::ask_back_end);
  if (before_send)
    chain->add("before_send", &user_state::ask_back_end);
  chain->add("submit", &user_state::submit);
  on_send = std::move(chain);
}

void user_services::build_chains() {
  auto steps = std::make_shared<handler_chain<login>>(
    handler_chain<login>{event_type::connect, *stats,
                         config->scheduler.handler_time}
      .add("view", &user_state::fetch_login_view)
      .add("authenticate", &user_state::authenticate_login));
  if (jwt)
    steps->add("jwt", &jwt_handler::run);
  if (config->moderation.on)
    steps->add("logins", &moderation_handler::limit_logins);
  if (config->moderation.user_connections_max != 0)
    steps->add("connections", &moderation_handler::limit_connections);
  steps->add("keys", &user_state::agree_on_keys)
    .add("conflicts", &user_state::settle_conflicts)
    .add("establish", &user_state::establish);
  connect = std::move(steps);
  build_send_chain();
  logins = {*stats, event_type::connect};
  sends = {*stats, event_type::on_send};
  on_connect = {*stats, event_type::on_connect, "bookkeeping"};
  send_ack = {*stats, event_type::send_ack, "acknowledge"};
  recv_ack = {*stats, event_type::recv_ack, "forget"};
  ping = {*stats, event_type::ping, "answer"};
  conn_close = {*stats, event_type::conn_close, "remove"};
  sub = {*stats, event_type::sub, "subscribe"};
  unsub = {*stats, event_type::unsub, "unsubscribe"};
  set_token = {*stats, event_type::set_token, "replicate"};
}

namespace {

submit_item item_of(const wire::send_frame& f) {
  submit_item res;
  res.flags = f.flags;
  res.setting = f.setting;
  res.client_seq = f.client_seq;
  res.expire = f.expire;
  res.client_msg_no = f.client_msg_no;
  res.topic = f.topic;
  res.stream_no = f.stream_no;
  res.payload = f.payload;
  res.trace_no = trace_no_of(f);
  return res;
}

errc verdict_on_size(const wire::send_frame& f, const submit_item& item,
                     std::string_view from_uid) {
  auto names = 2 * from_uid.size(); // it may be the channel's name, too
  for (auto name : {f.channel_id, f.client_msg_no, f.topic, f.stream_no}) {
    if (name.size() > limits::name_bytes_max)
      return errc::too_large;
    names += name.size();
  }
  return item.payload.size() > limits::payload_bytes_beside(names)
           ? errc::too_large
           : errc::none;
}

/// Other texts would reach the receivers, but no call of the HTTP API could
/// repeat them. The Flutter SDK stops at a text that is not UTF-8.
errc verdict_on_names(const wire::send_frame& f, bool is_strict) {
  if (!is_nameable(f.channel_type, f.channel_id)
      || !wire::is_valid_utf8(f.client_msg_no) || !wire::is_valid_utf8(f.topic)
      || !wire::is_valid_utf8(f.stream_no))
    return errc::bad_name;
  return is_guest(f.channel_id)
             || (is_strict && is_command_channel(f.channel_id))
           ? errc::forbidden_channel
           : errc::none;
}

/// Anybody can take the uid of a visitor who has no token. So such a client
/// reaches only the staff of its own channels.
bool may_send_without_token(const wire::send_frame& f, std::string_view uid) {
  return visitor_in(f.channel_type, f.channel_id) == uid;
}

/// Parses the payloads that are not rejected yet, if a rule needs that, and
/// applies `auth.strict-payloads`. The later steps use the same reading.
void read_payloads(const user_services& services,
                   std::vector<submit_item>& items) {
  const auto& auth = services.config->auth;
  const std::string_view commands = auth.client_commands;
  for (auto& item : items) {
    moderation::wanted_parts wanted;
    if (auth.strict_payloads)
      wanted.strict_commands = item.flags.no_persist ? commands : "";
    wanted.facts = moderation::needs_facts(services.config->moderation,
                                           item.payload.size());
    if (item.verdict != errc::none
        || (!wanted.strict_commands && !wanted.facts))
      continue;
    item.reading = std::make_shared<const moderation::payload_reading>(
      moderation::read_payload(item.payload, wanted));
    if (item.reading->check == wire::payload_check::good)
      continue;
    item.verdict = errc::forbidden_payload;
    services.stats->add(counter::payloads_rejected);
  }
}

void reject_back_end_types(const user_services& services,
                           std::vector<submit_item>& items) {
  for (auto& item : items) {
    if (item.verdict != errc::none)
      continue;
    item.verdict = moderation::check_back_end_types(
      *services.config, item.payload, services.config->auth.client_commands);
    if (item.verdict != errc::none)
      services.stats->add(item.verdict == errc::reserved_type
                            ? counter::moderation_rejected
                            : counter::payloads_rejected);
  }
}

/// One cipher per thread: its contexts are dear, its keys are set per use.
wire::cipher& cipher_of_this_thread() {
  thread_local wire::cipher one;
  return one;
}

} // namespace

errc decrypt_payload(const wire::send_frame& f, const session_identity& from,
                     byte_vector& to) {
  auto& cipher = cipher_of_this_thread();
  cipher.use(from.keys);
  const auto key = cipher.sign(f);
  if (f.msg_key != std::string_view{key.data(), key.size()})
    return errc::bad_payload;
  return cipher.decrypt(as_bytes(f.payload), to);
}

step user_state::check_send_ban(sending& x) {
  auto& self = *x.self;
  auto failed = self.fetch_error_ != errc::none || x.late;
  const auto& slots = *self.services_->slots;
  auto stale = x.asked
                 ? failed
                 : !self.have_flags_
                     || !self.slots_.has_same_flags(slots, self.flags_version_);
  if (stale && !failed) {
    x.asked = true;
    self.fetch_view(-1);
    return step::retry();
  }
  // After a ban, the end of the session is on its way.
  auto found = stale || x.late ? ruling{errc::unavailable}
                               : policy::of_bans(self.channel_flags_);
  // A SEND can wait here or for the veto until after a logout.
  if (found.error == errc::none && x.from->content.from->is_cut_off())
    found = {errc::auth_failed};
  if (is_guest(self.uid_))
    found = {errc::forbidden_channel};
  if (!x.verdicts) { // After the veto, the items exist and are checked again.
    x.items.clear(); // may run once more after a fault
    x.items.reserve(x.frames.size());
    for (auto* f : x.frames)
      x.items.push_back(item_of(*f));
  }
  if (found.error != errc::none)
    for (auto& item : x.items)
      if (item.verdict == errc::none) {
        item.verdict = found.error;
        item.cause = found.cause;
      }
  return step::next();
}

/// How many of `n` messages the limits let pass; that of the address first: who
/// shares it shares what is left.
std::size_t user_state::admitted(std::string_view ip, std::size_t n) {
  auto limit = services_->send_rate();
  auto& rates = services_->config->rates;
  rate by_address{rates.ip_per_second, rates.ip_burst};
  if ((!limit.limited() && !by_address.limited())
      || is_exempt(*services_->config, uid_))
    return n;
  auto now = services_->steady_ms();
  auto allowed = n;
  if (by_address.limited())
    allowed = services_->address_rates->take(by_address, ip, allowed, now);
  allowed = bucket_.take(limit, allowed, now);
  services_->stats->add(counter::sends_rate_limited, n - allowed);
  return allowed;
}

step user_state::check_rates(sending& x) {
  if (x.alone)
    return step::next(); // has paid before
  auto good = [](auto& item) { return item.verdict == errc::none; };
  auto wanted = static_cast<std::size_t>(
    std::count_if(x.items.begin(), x.items.end(), good));
  auto allowed = x.self->admitted(ip_of(*x.from->content.from), wanted);
  const auto& services = *x.self->services_;
  if (allowed == wanted && !services.config->moderation.on)
    return step::next();
  for (auto& item : x.items) {
    if (good(item) && allowed == 0)
      item.verdict = errc::rate_limited;
    else if (good(item))
      --allowed;
  }
  if (services.config->moderation.on
      && !is_exempt(*services.config, x.self->uid_))
    charge_large_sends(services, x.self->uid_, x.self->bucket_, x.items);
  return step::next();
}

step user_state::decrypt(sending& x) {
  if (!x.who || !x.who->encrypted)
    return step::next();
  std::size_t bytes = 0;
  for (auto* f : x.frames)
    bytes += f->payload.size();
  x.plain = std::make_shared<byte_vector>();
  x.plain->reserve(bytes); // views into it must stay
  for (std::size_t i = 0; i < x.items.size(); ++i) {
    auto& item = x.items[i];
    if (item.verdict != errc::none)
      continue;
    auto begin = x.plain->size();
    item.verdict = decrypt_payload(*x.frames[i], *x.who, *x.plain);
    item.payload = as_text(byte_span{*x.plain}.subspan(begin));
  }
  return step::next();
}

step user_state::check_limits(sending& x) {
  auto& self = *x.self;
  const auto is_strict = self.services_->config->auth.strict_payloads;
  for (std::size_t i = 0; i < x.items.size(); ++i) {
    auto& verdict = x.items[i].verdict;
    if (verdict == errc::none)
      verdict = verdict_on_size(*x.frames[i], x.items[i], self.uid_);
    if (verdict == errc::none)
      verdict = verdict_on_names(*x.frames[i], is_strict);
    if (const auto why = policy::of_channel_type(x.frames[i]->channel_type,
                                                 *self.services_->config);
        verdict == errc::none && why != errc::none) {
      verdict = why.error;
      x.items[i].cause = why.cause;
    }
    if (verdict == errc::none && x.who && x.who->without_token
        && !may_send_without_token(*x.frames[i], self.uid_))
      verdict = errc::forbidden_channel;
  }
  read_payloads(*self.services_, x.items);
  reject_back_end_types(*self.services_, x.items);
  return step::next();
}

} // namespace jindou::actors
