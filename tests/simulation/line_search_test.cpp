#include "cluster/member/proposals/proposal_line.hpp"
#include "tests/simulation/explore.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

// An exhaustive search over one real `proposal_line` (the proposal queue of a
// node) and the leader's filter for forwarded proposals. Raft is replaced by a
// model of its guarantees: committed entries stay, and a new leader either
// commits or truncates the other entries.

namespace jindou::sim::lines {

namespace {

enum step {
  // These steps can happen at any time.
  heartbeat,
  send,
  arrive,
  commit,
  apply,
  tick,
  // These steps happen only as often as the test lists them.
  offer,
  offer_elsewhere,
  expire,
  drop,
  relink,
  elect,
  restart
};

std::string text_of(step x) {
  constexpr const char* names[]{"beat",   "send", "arrive", "commit",
                                "apply",  "tick", "offer",  "offer elsewhere",
                                "expire", "drop", "relink", "elect",
                                "restart"};
  return names[x];
}

/// Identifies a log record in this test by a pair of its proposal number and a
/// number that stands for its content. The two records of proposal p have the
/// contents 2p + 1 and 2p + 2. A no-op has the content 0.
using content = std::pair<std::uint64_t, std::uint16_t>;

class world {
public:
  explicit world(std::vector<step> events) : events_(std::move(events)) {
    // nop
  }

  std::vector<step> steps() const {
    auto res = events_;
    res.insert(res.end(), {heartbeat, send, arrive, commit, apply, tick});
    return res;
  }

  void take(step x) {
    if (auto i = std::ranges::find(events_, x); i != events_.end())
      events_.erase(i);
    if (x < offer)
      work(x);
    else
      happen(x);
  }

  /// Checks liveness. If no more failures happen after this state, the queue
  /// must become empty and every proposal must get a response.
  void check() const {
    auto rest = *this;
    for (int i = 0; i < 20 && rest.line_.entries() > 0; ++i)
      for (auto x : {heartbeat, send, arrive, commit, apply, tick})
        rest.work(x);
    require(rest.line_.entries() + rest.line_.bytes() == 0
              && rest.answered_ == offered_,
            "L2: no line stands still");
  }

  auto state() const {
    return std::tie(line_, events_, route_.term, route_.epoch, wire_, log_,
                    appended_.last, committed_, applied_, answered_, has_left_,
                    forbidden_);
  }

private:
  void work(step x) {
    if (x == heartbeat) {
      line_.aim(route_);
      line_.taken(appended_.of(1).packed());
    } else if (x == send && line_.has_unsent() && wire_.size() < 2) {
      send_next();
    } else if (x == arrive && !wire_.empty()) {
      append(wire_.front());
      wire_.erase(wire_.begin());
    } else if (x == commit && committed_ < log_.size()) {
      ++committed_;
    } else if (x == apply && applied_ < committed_) {
      apply_next();
    } else if (x == tick) {
      line_.tick();
    }
  }

  void happen(step x) {
    if (x == offer) {
      offer_next();
    } else if (x == offer_elsewhere) {
      append({{proposal_number{2, 1, 1}.packed(), 0}});
    } else if (x == expire) {
      expire_first();
    } else if (x == drop && !wire_.empty()) {
      wire_.erase(wire_.begin());
    } else if (x == relink) {
      wire_.clear();
      ++route_.epoch;
    } else if (x == elect) { // Records in flight may reach the new leader.
      ++route_.term;
      log_.resize(committed_);
      appended_ = {};
      for (auto [number, what] : log_)
        appended_.take(number);
    } else if (x == restart) {
      line_ = {1, 2, 1};
      answered_ = offered_;
    }
  }

  void offer_next() {
    constexpr std::uint32_t size = record::head_bytes;
    auto x = std::make_shared<propose>(
      propose{0,
              offered_,
              {},
              std::make_shared<byte_vector>(size + size),
              {size, size + size}});
    for (std::size_t i = 0; i < 2; ++i)
      record::stamp(
        std::span{*x->block}.subspan(i * size, size),
        {.flags = static_cast<std::uint16_t>(2 * offered_ + 1 + i)});
    ++offered_;
    line_.add(std::move(x), 0);
  }

  void expire_first() {
    if (auto late = line_.expire(0)) {
      require(late->request == answered_++, "L2: one answer, in order");
      forbidden_ |= 3U << (2 * late->request + 1) & ~has_left_;
    }
  }

  void send_next() {
    std::vector<byte_span> records;
    // Each proposal has two records, so a limit of three splits a proposal.
    line_.peek(3, SIZE_MAX, records);
    line_.sent(records.size());
    auto& batch = wire_.emplace_back();
    for (auto rec : records) {
      batch.emplace_back(record::peek(rec).proposal, record::peek(rec).flags);
      has_left_ |= 1U << batch.back().second;
    }
  }

  void append(const std::vector<content>& batch) {
    for (auto x : batch) {
      byte_vector rec(record::head_bytes);
      record::stamp(rec, {.proposal = x.first});
      std::vector<byte_span> kept{rec};
      cluster::keep_next(appended_, kept);
      if (!kept.empty())
        log_.push_back(x);
    }
  }

  void apply_next() {
    auto [number, what] = log_[applied_++];
    if (!carried_out_.take(number))
      return;
    require(what == 0 || std::exchange(last_, what) < what,
            "V3: records are carried out once, and in order");
    require((forbidden_ >> what & 1) == 0,
            "V6: what had not left by its deadline never shows up");
    apply_order order;
    line_.committed(number, order, 0);
    for (const auto& who : order.origins) {
      require(what == 2 * who.request + 1 + who.before,
              "V1: a proposal is answered by its own records");
      require(who.request == answered_, "L2: one answer, in order");
      answered_ += who.behind == 0 ? 1 : 0;
    }
  }

  cluster::proposal_line line_{1, 1, 1};
  std::vector<step> events_; // Each listed event happens once.
  cluster::proposal_line::route route_;
  std::vector<std::vector<content>> wire_;
  std::vector<content> log_;
  proposal_marks appended_, carried_out_;
  std::size_t committed_ = 0, applied_ = 0;
  std::uint64_t offered_ = 0, answered_ = 0;
  // Two sets of records, with one bit per record. `has_left_` has the records
  // that were sent. `forbidden_` has the records that expired before they were
  // sent, and so must never be applied.
  unsigned has_left_ = 0, forbidden_ = 0;
  std::uint16_t last_ = 0;
};

TEST(line_search_test, continues_after_elections_and_lost_links) {
  EXPECT_GT(explore(world{{offer, offer, elect, elect, relink}}), 1'000U);
}

TEST(line_search_test, answers_once_whenever_the_deadline_comes) {
  EXPECT_GT(explore(world{{offer, offer, expire, drop, elect}}), 1'000U);
}

TEST(line_search_test, takes_no_entry_of_another_boot_or_node_for_its_own) {
  EXPECT_GT(explore(world{{offer, offer, offer_elsewhere, restart}}), 1'000U);
}

} // namespace

} // namespace jindou::sim::lines
