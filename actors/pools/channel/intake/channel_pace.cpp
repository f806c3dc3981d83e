#include "actors/pools/channel/intake/channel_pace.hpp"

#include "actors/basics/salted_hash.hpp"
#include "actors/pools/channel/channel.hpp"
#include "messages/catalog/command.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/audience.hpp"
#include "messages/wire/strict_payload.hpp"

#include <algorithm>

namespace jindou::actors {

namespace {

bool is_typing_notice(const submit_item& x) {
  using wire::payload_check;
  return x.flags.no_persist
         && wire::check_payload(x.payload, "")
              == payload_check::forbidden_command
         && wire::check_payload(x.payload, "typing") == payload_check::good;
}

/// It has what the replicas compare to find a duplicate. The salt keeps a
/// sender from making two messages with one digest.
std::uint64_t retry_digest_of(const command::append_message& x) {
  static const salted_hash hash;
  const auto is_replaced = (x.flags & command::append_flags::replaced) != 0;
  if (x.client_msg_no.empty())
    return 0;
  return (31 * hash(x.client_msg_no))
         + (is_replaced ? x.sent_checksum : hash(x.payload));
}

slow_mode::message paced_message_of(const distribution& x,
                                    const submit_item& item) {
  command::append_message stored;
  stored.flags = item.replaced ? command::append_flags::replaced : 0;
  stored.client_msg_no = item.client_msg_no;
  stored.payload = item.payload;
  stored.sent_checksum = item.sent_checksum;
  return {x.from_uid, item.flags.no_persist ? 0 : retry_digest_of(stored)};
}

void reject_as_too_soon(submit_item& item, const slow_mode::verdict& why) {
  // A sender who met the cap must not try again with each free token.
  constexpr std::int64_t cap_wait_ms = 1'000;
  item.verdict = errc::slow_mode;
  auto wait_ms = why.wait_ms;
  if (why.what == slow_mode::verdict::kind::over_cap) {
    item.cause = rejection_cause::channel_rate_limited;
    wait_ms = std::max(wait_ms, cap_wait_ms);
  }
  item.wait_ms = static_cast<std::uint32_t>(wait_ms);
}

} // namespace

slow_mode::rules pace_handler::pace_rules(const channel_state& self) {
  const auto& lists = self.follower_.lists;
  return {std::int64_t{lists.slow_seconds()} * 1'000,
          is_public_group(lists.key, lists.flags())};
}

/// The chain runs this step again after the read of the sender's role.
step pace_handler::check_pace(distribution& x) {
  auto& self = *x.self;
  auto& of = self.follower_;
  // The chain ends here for an edit, which has one item.
  const auto done = [&batch = x.batch()] {
    return batch.charge_only ? step::stop(batch.items.front().verdict)
                             : step::next();
  };
  if (x.batch().system_device || x.failed)
    return done();
  if (of.lists.is_crowd())
    for (auto& item : x.batch().items)
      item.is_dropped = is_typing_notice(item);
  if (!pace_rules(self).apply() || self.services_->is_system(x.from_uid))
    return done();
  const auto came = x.from->arrived_ns();
  const auto& group = of.lists.key;
  const auto* view = of.reader.person(group.id, x.from_uid, came, group.type);
  if (view == nullptr)
    return of.reader.ask_person(group.id, x.from_uid, came, group.type);
  if (view->role == keyed::member_role::member)
    apply_pace(self, x);
  return done();
}

void pace_handler::apply_pace(channel_state& self, distribution& x) {
  using kind = slow_mode::verdict::kind;
  if (!self.pace_)
    self.pace_ = std::make_unique<slow_mode>();
  auto& items = x.batch().items;
  for (std::size_t i = 0; i < items.size(); ++i) {
    if (is_typing_notice(items[i]) || items[i].verdict != errc::none)
      continue;
    const auto res
      = self.pace_->admit(paced_message_of(x, items[i]), pace_rules(self),
                          self.services_->steady_ms());
    if (res.what == kind::counted) {
      x.make_rare().paced = i;
    } else if (res.what != kind::retry) {
      reject_as_too_soon(items[i], res);
      self.services_->stats->add(counter::sends_rate_limited);
    }
  }
}

/// A sender does not wait after a failure, or after an older message that was
/// sent again.
void pace_handler::settle_pace(channel_state& self, distribution& x) {
  if (!x.rare || !x.rare->paced || x.from->answered())
    return;
  const auto& item = x.batch().items[*x.rare->paced];
  const auto is_duplicate = x.results.size() == 1 && x.results[0].duplicate;
  const auto has_failed
    = item.verdict != errc::none && item.verdict != errc::unknown;
  if (has_failed || (is_duplicate && x.size == 1))
    self.pace_->take_back(paced_message_of(x, item));
}

/// Every node applies every message, so a sender gains nothing by connecting to
/// several nodes.
void pace_handler::count_foreign(channel_state& self, const channel_news& x) {
  const auto rules = pace_rules(self);
  if (x.changes || x.request != 0 || !rules.apply())
    return;
  if (!self.pace_)
    self.pace_ = std::make_unique<slow_mode>();
  for (const auto& entry : x.entries) {
    const auto body = command::decode_append(entry.record.span());
    if (!body || (body->flags & command::append_flags::of_back_end) != 0)
      continue;
    self.pace_->count({body->from_uid, retry_digest_of(*body)}, rules,
                      self.services_->steady_ms());
  }
}

} // namespace jindou::actors
