// The step of the Distribute chain that applies `rates.new-contacts-per-day`.

#include "actors/pools/channel/channel.hpp"
#include "messages/catalog/command.hpp"
#include "messages/chat/users/exempt_users.hpp"
#include "messages/metrics/counter.hpp"
#include "messages/policy/policy.hpp"

#include <vector>

namespace jindou::actors {

/// Counts the first stored message of a one-to-one chat in the Raft group of
/// its sender, before the peer gets a conversation.
step channel_state::count_contact(distribution& x) {
  auto& self = *x.self;
  const auto& services = *self.services_;
  if (x.contact_verdict == errc::too_many_contacts)
    services.stats->add(counter::new_contacts_rejected);
  if (x.contact_verdict)
    return *x.contact_verdict == errc::none ? step::next()
                                            : step::stop(*x.contact_verdict);
  if (x.contact_request != 0)
    return step::retry();
  const auto& key = self.follower_.key();
  if (key.type != channel_type::person || self.follower_.last_seq() != 0)
    return step::next();
  const auto most = services.config->rates.new_contacts_per_day;
  if (most == 0 || !x.batch().from || !x.has_stored_items()
      || is_exempt(*services.config, x.from_uid))
    return step::next();
  const std::string peer{policy::peer_of(key, x.from_uid)};
  if (peer.empty() || peer == x.from_uid || services.is_system(peer)
      || services.is_system(x.from_uid))
    return step::next();
  if (auto known = self.follower_.need_last_seq(x.from->arrived_ns());
      known.what != step::kind::next)
    return known;
  const std::vector<command::any> charge{
    command::contacts_charge{x.from_uid, {peer}, most}};
  auto proposal = proposal_of(services.groups()(x.from_uid), charge);
  if (!proposal)
    return step::stop(proposal.error());
  x.contact_request = self.proposer()(*std::move(proposal));
  return step::retry();
}

bool distribution::settle_contact(const applied_batch& x) {
  if (x.request == 0 || contact_request != x.request)
    return false;
  // The message itself has not been proposed, so its result is not unknown.
  if (x.error == errc::none && !x.results.empty())
    contact_verdict = x.results.front().error;
  else
    contact_verdict = x.error == errc::disk_full ? x.error : errc::unavailable;
  return true;
}

} // namespace jindou::actors
