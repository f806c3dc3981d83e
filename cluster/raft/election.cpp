#include "cluster/raft/election.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/mutant.hpp"

#include <algorithm>

namespace jindou::raft {

// -- election timer -----------------------------------------------------------

election_timer::election_timer(const config& cfg)
    : random_(cfg.seed ^ cfg.self) {
  JINDOU_ASSERT(cfg.ticks.promise <= cfg.ticks.election_min);
  JINDOU_ASSERT(cfg.ticks.election_min <= cfg.ticks.election_max);
  promise(cfg.ticks);
}

void election_timer::tick() {
  if (promise_left_ > 0)
    --promise_left_;
  if (timeout_left_ > 0)
    --timeout_left_;
}

void election_timer::restart(const timeouts& ticks) {
  // This is the linear congruential generator from Knuth's MMIX.
  random_ = random_ * 6364136223846793005U + 1442695040888963407U;
  auto choices = ticks.election_max - ticks.election_min + 1;
  timeout_left_
    = ticks.election_min + static_cast<unsigned>(random_ >> 33) % choices;
}

void election_timer::promise(const timeouts& ticks) {
  promise_left_ = ticks.promise;
  restart(ticks);
}

// -- requesting votes ---------------------------------------------------------

candidate::candidate(replica& self, ballot kind)
    : pre_voting_(kind == ballot::pre_vote), granted_{self.id()} {
  JINDOU_ASSERT(self.quorum().is_voter(self.id()));
  message request{.kind = message::what::pre_vote,
                  .term = self.term() + 1,
                  .index = self.log().last(),
                  .log_term = self.log().last_term(),
                  .transfer = kind == ballot::transfer};
  if (!pre_voting_) {
    request.kind = message::what::vote;
    self.adopt({request.term, self.id()});
  }
  // Vote requests are sent only after the new term is durable. An earlier
  // request would be unsafe: the candidate could crash, lose the entry named in
  // the request, campaign in the same term again and then receive the vote for
  // the old request.
  for (const auto& x : self.quorum().members()) {
    request.to = x.id;
    if (x.id != self.id() && x.role == member_role::voter)
      self.send_when_durable(request);
  }
}

void candidate::count(const replica& self, const message& x) {
  auto kind = pre_voting_ ? message::what::pre_voted : message::what::voted;
  auto term = pre_voting_ ? self.term() + 1 : self.term();
  JINDOU_MUTANT_POINT("pre-vote-counts", kind = x.kind);
  if (x.granted && x.kind == kind && x.term == term
      && std::count(granted_.begin(), granted_.end(), x.from) == 0)
    granted_.push_back(x.from);
}

bool candidate::won(const replica& self) const {
  return self.hard_state_durable() && self.quorum().agrees([this](auto id) {
    return std::count(granted_.begin(), granted_.end(), id) > 0;
  });
}

// -- responding to vote requests ----------------------------------------------

void answer_pre_vote(replica& self, const message& x) {
  auto granted
    = x.term > self.term() && !self.log().newer_than(x.index, x.log_term);
  self.send_when_durable({.kind = message::what::pre_voted,
                          .to = x.from,
                          .term = granted ? x.term : self.term(),
                          .granted = granted});
}

bool answer_vote(replica& self, const message& x) {
  auto granted = (self.vote() == 0 || self.vote() == x.from)
                 && !self.log().newer_than(x.index, x.log_term);
  if (granted)
    self.adopt({self.term(), x.from});
  self.send_when_durable(
    {.kind = message::what::voted, .to = x.from, .granted = granted});
  return granted;
}

} // namespace jindou::raft
