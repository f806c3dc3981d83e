// Runs one shell command on all cluster members and merges their responses.

#include "actors/inspection/commands/cluster_commands.hpp"
#include "actors/inspection/port/envelope.hpp"
#include "actors/inspection/port/merged_table.hpp"
#include "actors/inspection/port/shell_relay.hpp"
#include "messages/peers/peer_address.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace jindou::actors::inspection {

namespace {

using namespace std::chrono_literals;

/// Sends one shell command to several nodes and waits at most 2 s for their
/// responses. The thread that executes shell commands polls for the responses,
/// so that it does all the parsing and merging itself.
class survey : public std::enable_shared_from_this<survey> {
public:
  survey(std::shared_ptr<shell_relay> relay, request asked,
         reply_ptr<table> answer)
      : relay_(std::move(relay)),
        asked_(std::move(asked)),
        answer_(std::move(answer)) {
    // nop
  }

  void begin(const std::vector<node_id>& nodes) {
    open_.reserve(nodes.size());
    for (auto node : nodes) {
      auto line = asked_.line;
      if (!asked_.options.contains("node"))
        line += " --node " + std::to_string(node);
      open_.emplace_back(node, relay_->ask(node, line));
    }
    asked_.later(2s, [self = shared_from_this()] { self->finish(); });
    look();
  }

private:
  void look() {
    if (std::ranges::all_of(
          open_, [this](auto& x) { return relay_->is_answered(x.second); }))
      return finish();
    asked_.later(5ms, [self = shared_from_this()] { self->look(); });
  }

  void finish() {
    std::vector<node_answer> all;
    all.reserve(open_.size());
    for (auto [node, number] : std::exchange(open_, {})) {
      auto x = decode_table(
        relay_->take(number).value_or(encode_failure("no answer within 2 s")));
      all.push_back(
        {node, x ? *std::move(x) : ended(outcome::failed, x.error())});
    }
    if (!all.empty())
      answer_->answer(merged(std::move(all), asked_));
  }

  std::shared_ptr<shell_relay> relay_;
  request asked_;
  reply_ptr<table> answer_;
  std::vector<std::pair<node_id, std::uint64_t>> open_;
};

reply_ptr<table> with_node_column(node_id node,
                                  const reply_ptr<table>& answer) {
  return make_reply<table>([node, answer](result<table> x) {
    if (x && !x->facts.empty())
      x->facts.push_back({"node", std::to_string(node), kind::number});
    if (x && !x->columns.empty() && x->columns[0].name != "node") {
      x->columns.insert(x->columns.begin(), {"node", kind::number});
      for (auto& row : x->rows)
        row.insert(row.begin(), std::to_string(node));
    }
    answer->answer(std::move(x));
  });
}

void spread(shell_command& x, const node_parts& of) {
  x.options.push_back({"node", option::type::number, 1, 1'023,
                       "Query only the cluster member with this id"});
  x.run = [here = std::move(x.run), self = of.node, relay = of.relay,
           members = peer::configured_ids(*of.config)](
            const request& asked, const reply_ptr<table>& answer) {
    auto one = static_cast<node_id>(asked.number("node", relay ? 0 : self));
    if (one == self)
      return here(asked, relay ? with_node_column(self, answer) : answer);
    if (one != 0 && std::ranges::count(members, one) == 0)
      return answer->answer(ended(outcome::usage, "there is no such node"));
    std::make_shared<survey>(relay, asked, answer)
      ->begin(one == 0 ? members : std::vector{one});
  };
}

} // namespace

void spread_over_nodes(registry& all, const node_parts& of) {
  constexpr std::array<std::string_view, 6> names{"nodes", "links", "ps",
                                                  "top",   "slow",  "why"};
  for (auto& x : all.all())
    if (std::ranges::count(names, x.name) != 0)
      spread(x, of);
}

} // namespace jindou::actors::inspection
