#include "tests/whole_cluster/device.hpp"

#include <utility>

namespace jindou::whole {

device::device(timeline& time, ledger& book, site& nodes, std::string user,
               node_id home)
    : uid(std::move(user)),
      time_(time),
      book_(book),
      nodes_(nodes),
      home_(home),
      name_(std::to_string(time.below(UINT64_MAX))) {
  // nop
}

void device::act() {
  if (!socket_ || socket_->is_over()) {
    if (!socket_ || !socket_->record.kicked || time_.one_in(4))
      come_back();
    return;
  }
  talk();
  if (home_ == 0 && time_.one_in(15))
    socket_->hang_up();
}

void device::come_back() {
  auto& at = home_ == 0 ? nodes_.any_node() : nodes_.node(home_);
  if ((socket_ && !socket_->is_over()) || !at.listens())
    return;
  auto& x = book_.visits.emplace_back();
  x.uid = uid;
  x.master = home_ == 0;
  x.token = uid == "cat" ? book_.writes[rule::token].back().value : 0;
  if (x.token > 0 && time_.one_in(3))
    --x.token;
  socket_ = std::make_shared<client_socket>(time_, book_, at, x);
  socket_->connect(name_);
}

void device::talk() {
  if (!socket_ || socket_->is_over() || !socket_->record.is_open())
    return;
  auto numbers = take_retries();
  std::uint64_t chats = uid == "bob" || uid == "dan" ? 3 : 2;
  for (auto n = time_.one_in(4) ? 4 : 1; n > 0; --n) {
    numbers.push_back(book_.messages.size());
    book_.messages.push_back({all_chats[time_.below(chats)], time_.one_in(10)});
    if (!book_.messages.back().no_persist)
      open_.push_back(numbers.back());
  }
  socket_->send_all(numbers);
}

std::vector<std::size_t> device::take_retries() {
  std::vector<std::size_t> res;
  std::erase_if(open_, [&](std::size_t number) {
    auto& last = book_.messages[number].attempts.back();
    if (last.outcome_unknown()
        && (last.time.end != never || !last.over->is_open()))
      res.push_back(number);
    return !last.outcome_unknown();
  });
  return res;
}

} // namespace jindou::whole
