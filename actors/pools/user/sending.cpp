#include "actors/pools/user/sending.hpp"

namespace jindou::actors {

std::shared_ptr<const void> sending::holder() const {
  if (more.empty())
    return from;
  auto all = std::make_shared<std::vector<user_delivery_ptr>>(more);
  all->push_back(from);
  return all;
}

void sending::answer_all_but(const user_delivery_ptr& rest) const {
  if (from != rest)
    from->answer(errc::none);
  for (auto& x : more)
    if (x != rest)
      x->answer(errc::none);
}

} // namespace jindou::actors
