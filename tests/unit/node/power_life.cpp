#include "tests/unit/node/power_life.hpp"

#include "tests/support/appliers.hpp"

#include <chrono>

namespace jindou::test {

namespace {

channel_key channel_of(std::size_t i) {
  return {channel_type::group, "room" + std::to_string(i)};
}

std::size_t fill_of(const std::string& id) {
  return std::hash<std::string>{}(id) % 300;
}

} // namespace

power_life::power_life(std::uint64_t seed) : random_(seed), disk_(seed) {
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    lines_[i].channel = i / senders;
    lines_[i].from = "u" + std::to_string(i % senders);
  }
}

void power_life::run(int cuts) {
  for (int i = 0; i < cuts && ledger_.faults() == 0; ++i)
    live(false);
  live(true);
}

/// One process: starts on what the last one left, and ends with the power.
void power_life::live(bool to_the_end) {
  if (!to_the_end && random_() % 2 == 0) // in the start or right behind it
    disk_.cut_after(1 + random_() % 60);
  {
    small_node node{folder_.path(),
                    cluster::wall_clock_ms,
                    {disk_.vfs(), true},
                    appliers_for(random_())};
    if (!start_fails(node)) {
      read_back(node);
      send_again(node);
      send_until_cut(node);
    }
    cut_power();
    node.kill();
  }
  for (; !under_way_.empty(); under_way_.pop_front())
    take(std::move(under_way_.front()));
  disk_.power_on();
}

void power_life::cut_power() {
  std::lock_guard held{disk_.mutex()};
  disk_.cut_power();
}

/// What only a power cut excuses.
void power_life::complain_if_on(const std::string& what) {
  std::lock_guard held{disk_.mutex()};
  if (!disk_.off())
    ledger_.complain(what);
}

bool power_life::start_fails(const small_node& node) {
  if (!node.failed())
    return false;
  complain_if_on("the node does not start: " + node.failure());
  return true;
}

void power_life::read_back(small_node& node) {
  for (std::size_t i = 0; i < channels; ++i) {
    auto key = channel_of(i);
    auto got = node.read(key);
    if (!got)
      return complain_if_on(key.id + " cannot be read");
    std::vector<crash::stored_message> found;
    for (const auto& x : got->messages)
      found.push_back({x.seq, static_cast<std::int64_t>(x.body.message_id),
                       crash::id_of_payload(x.body.payload),
                       std::string{x.body.from_uid},
                       std::string{x.body.client_msg_no},
                       crash::hash_of_payload(x.body.payload)});
    ledger_.read_back(key.id, 1, found);
  }
}

/// As clients do: in their order, and before anything new.
void power_life::send_again(small_node& node) {
  for (auto& to : lines_)
    if (!to.open.empty())
      send(node, to, {to.open.begin(), to.open.end()});
}

void power_life::send_until_cut(small_node& node) {
  {
    std::lock_guard held{disk_.mutex()};
    disk_.cut_after(1 + random_() % 150);
  }
  for (int i = 0; i < 300 && !node.failed(); ++i) {
    send_new(node);
    for (; under_way_.size() > under_way_max; under_way_.pop_front()) {
      await(node, under_way_.front());
      if (node.failed())
        return;
      take(std::move(under_way_.front()));
    }
  }
}

void power_life::send_new(small_node& node) {
  auto& to = lines_[random_() % lines_.size()];
  std::vector<std::string> ids(1 + random_() % 8);
  for (auto& id : ids) {
    id = "m" + std::to_string(++sent_);
    ledger_.sent(
      {id, channel_of(to.channel).id, to.from, "n-" + id,
       crash::hash_of_payload(crash::make_payload(id, fill_of(id)))});
    to.open.push_back(id);
    owners_[id] = &to;
  }
  send(node, to, ids);
}

void power_life::send(small_node& node, line& to,
                      const std::vector<std::string>& ids) {
  auto key = channel_of(to.channel);
  std::deque<std::string> texts; // views point into it
  std::vector<command::any> all;
  for (auto& id : ids) {
    auto& number = texts.emplace_back("n-" + id);
    auto& payload = texts.emplace_back(crash::make_payload(id, fill_of(id)));
    all.push_back(message(++last_id_, key, to.from, number, payload));
  }
  under_way_.push_back({ids, node.propose(key, all)});
}

/// Until there is an answer or there will be none.
void power_life::await(const small_node& node, const batch& x) const {
  while (!node.failed()
         && x.answer.wait_for(std::chrono::milliseconds{1})
              != std::future_status::ready) {
    // nop
  }
}

/// Notes what a batch came to; none is left unanswered by a node that lives.
void power_life::take(batch x) {
  result<outcomes> got = errc::lost;
  try {
    got = x.answer.get();
  } catch (const std::future_error&) {
    return; // it ended with the node
  }
  for (std::size_t i = 0; i < x.ids.size(); ++i) {
    auto& id = x.ids[i];
    if (!got || (*got)[i].error != errc::none) {
      ledger_.excused(id);
      continue;
    }
    ledger_.acknowledged(
      id, {static_cast<std::int64_t>((*got)[i].message_id), (*got)[i].seq});
    std::erase(owners_.at(id)->open, id);
  }
}

} // namespace jindou::test
