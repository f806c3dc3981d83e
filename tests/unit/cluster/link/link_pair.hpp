#pragma once

#include "cluster/link/frame.hpp"
#include "cluster/link/peer_transport.hpp"
#include "cluster/node_name.hpp"

#include <gtest/gtest.h>

#include <deque>
#include <optional>

namespace jindou::cluster::link {

using peer::lane;

/// One end of a link under test. Its receiver keeps all received batches, so
/// they continue to count against the sender's flow-control window.
struct side {
  explicit side(node_id id) {
    self.cluster_id = "east";
    self.data_uuid = "store of " + name_of(id);
    self.boot = 5;
    self.groups = {{.replica = id * 10UL}, {.replica = id * 10UL + 1}};
    options.self = id;
    options.members = {1, 2, 3};
    options.make_handshake = [this](node_id) { return self; };
    options.receivers[1] = {[this](auto& x) { states.push_back(x); },
                            [this](auto x) { kept.push_back(std::move(x)); }};
    options.write = [this](auto on, const auto& x) { out[on].push_back(x); };
    options.close = [this](connection on) { ended.push_back(on); };
    options.note = [this](auto& x) { notices.push_back(x); };
    options.on_list = [this](auto& x) { learned.push_back(x); };
    options.wake = [this] { ++wakes; };
    options.bounds = {{4'000, 400, 400, 100}, 100, 1'000, 2'000};
    start();
  }

  void start() {
    it.emplace(options);
  }

  void send(lane in, const std::string& text,
            peer::service to = peer::service::raft) {
    it->send(
      {{states.back().node, states.back().epoch, to, {{7, in, share(text)}}}});
  }

  std::vector<std::string> texts() const {
    std::vector<std::string> res;
    for (auto& batch : kept)
      for (auto& x : batch.records)
        res.emplace_back(as_text(x.body.span()));
    return res;
  }

  bool up() const {
    return !states.empty() && states.back().up;
  }

  bool open(lane x) const {
    return states.back().open[static_cast<std::size_t>(x)];
  }

  int wakes = 0;
  handshake self;
  transport_options options;
  std::optional<peer_transport> it;
  std::map<connection, std::deque<std::string>> out;
  std::vector<connection> ended;
  std::vector<notice> notices;
  std::vector<member_list_ptr> learned;
  std::vector<peer::link_state> states;
  std::vector<peer::batch> kept;
};

class peer_transport_test : public testing::Test {
protected:
  bool carry(side& from, side& to) const {
    from.it->flush();
    auto frames = std::exchange(from.out[on], {});
    for (auto& x : frames)
      to.it->received(on, share(x));
    return !frames.empty();
  }

  void settle() {
    while (carry(*caller, a) || carry(a, *caller)) {
    }
  }

  void dial(node_id whom = 1) {
    a.it->accepted(++on);
    caller->it->dialled(on, whom);
    settle();
  }

  void disconnect() {
    a.it->closed(on, "disconnected");
    b.it->closed(on, "disconnected");
  }

  void pass(int ticks) {
    for (int i = 0; i < ticks; ++i) {
      a.it->tick();
      b.it->tick();
      settle();
    }
  }

  void expect_refusal(const std::string& words, node_id whom = 1) {
    dial(whom);
    expect_both_to_say(words);
  }

  void expect_both_to_say(const std::string& words) {
    ASSERT_FALSE(caller->up());
    EXPECT_NE(a.notices.back().why.find(words), words.npos)
      << a.notices.back().why;
    EXPECT_EQ(a.notices.back().why, caller->notices.back().why);
    EXPECT_EQ(a.ended.back(), on);
    EXPECT_EQ(caller->ended.back(), on);
  }

  /// Sends `records` records from `b` to `a`. Each uses 100 bytes of the
  /// flow-control window.
  void fill(lane in, int records) {
    for (int i = 0; i < records; ++i)
      b.send(in, std::string(100 - piece_head_bytes, 'x'));
    settle();
  }

  void forge(const std::vector<piece>& records) {
    for (auto& x : encode_records({}, records, 100))
      a.it->received(on, share(x));
  }

  side a{1}, b{2};
  side* caller = &b;
  connection on = 0;
};

} // namespace jindou::cluster::link
