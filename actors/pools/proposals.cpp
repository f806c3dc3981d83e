#include "actors/pools/proposals.hpp"

#include "messages/catalog/command.hpp"

namespace jindou::actors {

result<propose_ptr> proposal_of(group_id group,
                                std::span<const command::any> commands,
                                std::size_t bytes_enough) {
  auto res = std::make_shared<propose>();
  res->group = group;
  res->block = std::make_shared<byte_vector>();
  for (auto& x : commands) {
    if (auto e = command::encode(x, *res->block); e != errc::none)
      return e;
    res->ends.push_back(static_cast<std::uint32_t>(res->block->size()));
    if (res->block->size() >= bytes_enough)
      break;
  }
  return res;
}

bool proposal_window::fill(const propose_fun& send) {
  auto all = true;
  for (; !left_.empty() && in_flight_.size() < in_flight_max;
       left_.pop_back()) {
    if (auto x = proposal_of(left_.back().group, left_.back().commands))
      in_flight_.emplace(send(*std::move(x)), std::move(left_.back()));
    else
      all = false;
  }
  return all;
}

} // namespace jindou::actors
