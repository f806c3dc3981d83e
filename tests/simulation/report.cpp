#include "tests/simulation/report.hpp"

#include <array>
#include <csignal>
#include <cstddef>
#include <cstdio>
#include <cstdlib>
#include <sstream>
#include <utility>

namespace jindou::sim {

namespace {

std::function<std::string()> innermost;

/// Handles SIGABRT by printing the failure context. The signal comes only from
/// `std::abort`, so the handler does not interrupt other code.
void on_abort(int) {
  if (auto where = std::exchange(innermost, {}))
    std::fprintf(stderr, "[where] %s\n", where().c_str());
  std::fflush(stdout);
  std::_Exit(1);
}

void print(std::ostream& out, const raft::message& x) {
  using what = raft::message::what;
  constexpr std::array kinds{"append",   "append_ok",  "append_no",
                             "pre_vote", "pre_voted",  "vote",
                             "voted",    "timeout_now"};
  out << kinds.at(static_cast<std::size_t>(x.kind)) << " t" << x.term;
  if (x.kind == what::append)
    out << " after " << x.index << "/t" << x.log_term << " +"
        << x.entries.size() << " commit " << x.commit;
  if (x.kind == what::append_ok)
    out << " up to " << x.index;
  if (x.kind == what::append_no && x.index != 0)
    out << " at " << x.index << " try " << x.hint << "/t" << x.log_term;
  if (x.kind == what::pre_vote || x.kind == what::vote)
    out << " last " << x.index << "/t" << x.log_term;
  if (x.kind == what::pre_voted || x.kind == what::voted)
    out << (x.granted ? " yes" : " no");
}

} // namespace

void violated(const char* rule) {
  std::fprintf(stderr, "[violated] %s\n", rule);
  std::abort();
}

failure_context::failure_context(std::function<std::string()> where)
    : outer_(std::exchange(innermost, std::move(where))) {
  std::signal(SIGABRT, on_abort);
}

failure_context::~failure_context() {
  innermost = std::move(outer_);
}

std::string text_of(const packet& x) {
  std::ostringstream out;
  out << x.message.from << '>' << x.message.to << ' ';
  if (x.heartbeat)
    out << "beat t" << x.heartbeat->term << " leader " << x.heartbeat->leader
        << " match " << x.heartbeat->match << " commit " << x.heartbeat->commit;
  else if (x.snapshot)
    out << "snapshot t" << x.message.term << " up to " << x.snapshot->index;
  else if (x.applied != 0)
    out << "applied " << x.applied;
  else
    print(out, x.message);
  return out.str();
}

std::string text_of(const node& x) {
  constexpr std::array roles{"follower", "pre-candidate", "candidate",
                             "leader"};
  auto v = x.core().inspect();
  std::ostringstream out;
  out << x.id() << ' ' << roles.at(static_cast<std::size_t>(v.role)) << " t"
      << v.term << " log";
  constexpr log_index shown = 16;
  const auto& log = x.written();
  auto hidden = log.last() > shown ? log.last() - shown : 0;
  if (hidden > 0)
    out << " (" << hidden << " more)";
  for (auto i = hidden + 1; i <= log.last(); ++i)
    out << ' ' << log.at(i).term
        << (log.at(i).kind == raft::entry_kind::membership ? "M" : "");
  out << " commit " << v.commit;
  if (v.durable != v.last)
    out << " durable " << v.durable;
  if (v.applied != v.commit)
    out << " applied " << v.applied;
  if (x.snapshot_index() > 1)
    out << " snapshot " << x.snapshot_index();
  return out.str();
}

std::string members_of(const node& x) {
  auto res = std::to_string(x.id()) + " members";
  for (const auto& m : x.core().shared().quorum().members())
    res += m.role == raft::member_role::voter
             ? ' ' + std::to_string(m.id)
             : " (" + std::to_string(m.id) + ')';
  return res;
}

} // namespace jindou::sim
