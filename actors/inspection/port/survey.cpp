#include "actors/inspection/port/survey.hpp"

#include "actors/inspection/port/envelope.hpp"
#include "actors/inspection/port/shell_relay.hpp"
#include "messages/system/numbers.hpp"

#include <algorithm>
#include <set>
#include <utility>

namespace jindou::actors::inspection {

namespace {

using namespace std::chrono_literals;

/// A member that is linked but sends no heartbeats gets only this time. It may
/// be frozen, or only its Raft host may be stuck.
constexpr auto suspect_wait = 300ms;

/// The requests of one survey. The thread that executes shell commands polls
/// for the responses, so that it does all the parsing and merging itself.
struct open_survey : std::enable_shared_from_this<open_survey> {
  void poll() {
    if (std::ranges::all_of(open, [this](auto& x) {
          return given_up.contains(x.first) || relay->is_answered(x.second);
        }))
      return finish();
    later(5ms, [self = shared_from_this()] { self->poll(); });
  }

  void finish() {
    std::vector<node_answer> all;
    all.reserve(open.size());
    for (auto [node, number] : std::exchange(open, {})) {
      auto text = relay->take(number);
      auto silent = !text || *text == encode_failure(shell_relay::not_linked);
      const auto* why = given_up.contains(node) ? "no answer and no heartbeat"
                                                : "no answer within 2 s";
      auto x = decode_table(text ? *text : encode_failure(why));
      all.push_back(
        {node, x ? *std::move(x) : ended(outcome::failed, x.error()), silent});
    }
    if (auto f = std::exchange(done, nullptr))
      f(std::move(all));
  }

  std::shared_ptr<shell_relay> relay;
  later_fun later;
  std::function<void(std::vector<node_answer>)> done;
  std::map<node_id, std::uint64_t> open;
  std::set<node_id> given_up;
};

std::set<node_id> members_without_heartbeat(const node_parts& of) {
  std::set<node_id> res;
  if (const auto cluster = of.raft ? of.raft() : nullptr)
    for (const auto& x : cluster->members)
      if (!x.alive)
        res.insert(x.listed.node());
  return res;
}

} // namespace

void survey(const node_parts& of, const later_fun& later,
            const node_lines& lines,
            std::function<void(std::vector<node_answer>)> done,
            const std::optional<std::string>& admin) {
  auto x = std::make_shared<open_survey>();
  x->relay = of.relay;
  x->later = later;
  x->done = std::move(done);
  for (auto& [node, line] : lines)
    x->open[node] = of.relay->ask(node, line, admin);
  if (auto nodes = members_without_heartbeat(of); !nodes.empty())
    later(suspect_wait, [x, nodes = std::move(nodes)] { x->given_up = nodes; });
  later(2s, [x] { x->finish(); });
  x->poll();
}

std::vector<node_id> current_members(const node_parts& of) {
  auto links = of.links().links;
  std::vector<node_id> res{of.node};
  res.reserve(links.size() + 1);
  for (auto& x : links)
    res.push_back(x.node);
  return res;
}

node_id node_of_session(const node_parts& of, std::string_view name) {
  constexpr std::string_view word = "session:";
  online_device x;
  if (name.starts_with(word))
    x.connection
      = parse_number<connection_id>(name.substr(word.size())).value_or(0);
  return std::ranges::count(current_members(of), x.node()) != 0 ? x.node()
                                                                : of.node;
}

node_lines same_line(const std::vector<node_id>& nodes,
                     const std::string& line) {
  node_lines res;
  for (auto node : nodes)
    res[node] = line;
  return res;
}

} // namespace jindou::actors::inspection
