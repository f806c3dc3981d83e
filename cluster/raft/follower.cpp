#include "cluster/raft/follower.hpp"

#include "messages/mutant.hpp"
#include "messages/record.hpp"

#include <algorithm>
#include <utility>

namespace jindou::raft {

namespace {

/// What is committed is in the log of every leader, so its term, which may be
/// unknown here, needs no look.
bool has_entry(const replica& self, log_index index, term_t term) {
  return index <= self.commit()
         || (index <= self.log().last() && self.log().term_at(index) == term);
}

void refuse_append(replica& self, const message& x) {
  auto hint = std::max(self.log().last_possible_match(x.index, x.log_term),
                       self.commit());
  self.send({.kind = message::what::append_no,
             .to = x.from,
             .index = x.index,
             .hint = hint,
             .log_term = self.log().term_at(hint),
             .commit = self.commit()});
}

} // namespace

void follower::on_append(replica& self, message x) {
  if (!has_entry(self, x.index, x.log_term))
    return refuse_append(self, x);
  auto last = x.index + x.entries.size();
  for (auto& e : x.entries) {
    auto present = has_entry(self, e.index, e.term);
    JINDOU_MUTANT_POINT("overlap-cuts", present = e.index <= self.commit());
    if (present)
      continue; // a late append must not cut what a later one has brought
    if (e.index <= self.log().last())
      self.cut(e.index);
    auto log_time = record::peek(e.bytes.span()).log_time;
    self.append(std::move(e), log_time);
  }
  verified_ = std::max(verified_, last);
  self.commit_to(std::min(x.commit, last));
  self.send_when_durable(
    {.kind = message::what::append_ok, .to = x.from, .index = last}, last);
}

void follower::on_beat(replica& self, log_index commit) const {
  JINDOU_MUTANT_POINT("commit-unverified",
                      self.commit_to(std::min(commit, self.log().last())));
  self.commit_to(std::min(commit, verified_));
}

log_index follower::match(const replica& self) const {
  auto res = std::min(verified_, self.log().durable());
  JINDOU_MUTANT_POINT("match-unverified", res = self.log().durable());
  JINDOU_MUTANT_POINT("match-before-term", return res);
  // Until the term is durable a crash lets an earlier leader cut these entries.
  return self.hard_state_durable() ? res : 0;
}

} // namespace jindou::raft
